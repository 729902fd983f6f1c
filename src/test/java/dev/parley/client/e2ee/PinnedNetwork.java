package dev.parley.client.e2ee;

import dev.parley.protocol.Hash;

/// Pins a network on a device that has never been online.
public final class PinnedNetwork {
  private PinnedNetwork() {}

  public static void set(GroupCache groups, Hash network) {
    groups.setNetwork(network);
  }
}

package dev.parley.node.peers;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.node.gossip.RecordGossip;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.sync.Sync;

/// Gossip and sync without their verticles, for hosts that run in virtual time.
public final class SimulatedPeers {

  /// The usual interval of sync.
  public static final long TICK_MILLIS = 5_000;

  private SimulatedPeers() {}

  public static Peers prepare(
      Host host, RecordVerifier verifier, GossipOptions gossiping, long tickMillis) {
    Sync sync = new Sync(host, verifier, tickMillis);
    return new Peers(
        host, new RecordGossip(host, verifier, gossiping, sync::score), sync, verifier);
  }
}

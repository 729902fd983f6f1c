package dev.parley.node.peers;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.node.gossip.RecordGossip;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.sync.Sync;
import dev.parley.node.sync.SyncOptions;

/** Gossip and sync without their verticles, for hosts that run in virtual time. */
public final class SimulatedPeers {

  private SimulatedPeers() {}

  public static Peers prepare(
      Host host, RecordVerifier verifier, GossipOptions gossiping, SyncOptions syncing) {
    Sync sync = new Sync(host, verifier, syncing);
    return new Peers(
        host, new RecordGossip(host, verifier, gossiping, sync::score), sync, verifier);
  }
}

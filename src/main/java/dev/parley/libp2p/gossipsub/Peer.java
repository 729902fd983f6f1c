package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.keys.PeerId;
import java.util.BitSet;

/// A connected peer with pubsub.
final class Peer {

  /// The maximum number of a peer's tracked subscriptions to topics that this host has not joined.
  static final int MAX_OTHER_TOPICS = 256;

  final PeerId id;

  /// Whether this host dialled the peer. An attacker cannot choose outbound peers.
  final boolean outbound;

  /// Whether this is a direct peer, which stays outside the meshes and is trusted whatever its
  /// score.
  final boolean direct;

  final PeerLink link;
  final PeerOutbox outbox;
  final PeerStats stats;
  final UnwantedIds unwanted = new UnwantedIds();
  final LongSet otherTopics = new LongSet();
  final MeshCheck.State check = new MeshCheck.State();

  /// The indexes of the topics with a PRUNE in either direction since the peer opened its stream.
  final BitSet parted = new BitSet();

  Protocol protocol = Protocol.MESHSUB_1_0;

  /// The IHAVEs received and the ids requested in this heartbeat.
  int announcements;

  int asked;

  /// The time until which the peer's IHAVEs are ignored.
  long askedAgainAt = Long.MIN_VALUE;

  /// The peer's last protocol violation, for the log.
  String fault = "its gossip breaks the rules";

  /// The number of the peer's messages that await validation.
  int pending;

  /// The total size of the peer's messages that await validation.
  int pendingBytes;

  /// When this host last dropped an RPC of the peer, or an IWANT for it, for lack of memory.
  long excusedAt = Long.MIN_VALUE;

  boolean gone;
  final int number;
  private int holds;

  Peer(
      int number,
      PeerId id,
      boolean outbound,
      boolean direct,
      PeerLink link,
      PeerStats stats,
      PeerOutbox outbox) {
    this.number = number;
    this.id = id;
    this.outbound = outbound;
    this.direct = direct;
    this.link = link;
    this.stats = stats;
    this.outbox = outbox;
  }

  /// Pauses reading from the peer. Calls nest: each needs a matching [#release].
  void hold() {
    if (holds++ == 0) {
      link.pause(true);
    }
  }

  void release() {
    if (--holds == 0 && !gone) {
      link.pause(false);
    }
  }

  /// Whether the peer receives all messages without being in a mesh, as direct and FloodSub peers
  /// do.
  boolean isBesideMeshes() {
    return direct || !protocol.hasMesh();
  }

  /// Whether the peer has priority under memory pressure, as direct and mesh peers do.
  boolean isPreferredIn(JoinedTopic topic) {
    return direct || topic.mesh().peers().contains(this);
  }

  /// Returns a deterministic hash code, so that simulations are reproducible.
  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public String toString() {
    return id.toString();
  }
}

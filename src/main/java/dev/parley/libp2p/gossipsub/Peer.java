package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.keys.PeerId;
import java.util.BitSet;

/** A connected peer with pubsub. */
final class Peer {

  /** The most stored subscriptions to topics that this host hasn't joined. */
  static final int MAX_OTHER_TOPICS = 256;

  final PeerId id;

  /** Whether this host dialled: an attacker cannot choose such peers. */
  final boolean outbound;

  /** A direct peer: outside of meshes, and trusted whatever its score. */
  final boolean direct;

  final PeerLink link;
  final PeerOutbox outbox;
  final PeerStats stats;
  final UnwantedIds unwanted = new UnwantedIds();
  final LongSet otherTopics = new LongSet();
  final MeshCheck.State check = new MeshCheck.State();

  /** The topics (by index) with a PRUNE in either direction since it connected. */
  final BitSet parted = new BitSet();

  Protocol protocol = Protocol.MESHSUB_1_0;

  /** The IHAVEs received and the ids requested in this heartbeat. */
  int announcements;

  int asked;

  /** Until then its announcements are ignored. */
  long askedAgainAt = Long.MIN_VALUE;

  /** Its last violation, for the log. */
  String fault = "its gossip breaks the rules";

  /** The number of its pending validations. */
  int pending;

  /** The bytes of these messages. */
  int pendingBytes;

  /** When this host last dropped an RPC of the peer, or an IWANT for it, for lack of memory. */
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

  /** Pauses reading until {@link #release} was called as often as this. */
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

  /** Whether it gets all messages outside of the mesh. */
  boolean isBesideMeshes() {
    return direct || !protocol.hasMesh();
  }

  /** Whether it comes first when memory is short. */
  boolean isPreferredIn(JoinedTopic topic) {
    return direct || topic.mesh().peers().contains(this);
  }

  /** Deterministic, unlike the identity hash, so that simulations are reproducible. */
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

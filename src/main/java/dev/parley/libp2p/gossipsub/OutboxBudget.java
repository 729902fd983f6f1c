package dev.parley.libp2p.gossipsub;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// The memory budget of all outboxes. A message counts once, however many peers wait for it. Above
/// the budget, the longest queues outside of the meshes are shortened first: an attacker can have
/// many peers, but only few in a mesh.
final class OutboxBudget {

  /// The memory overhead of a queued message, including its id.
  private static final int MESSAGE_OVERHEAD = 256;

  private final long limit;
  private final TopicTable topics;
  private final Collection<Peer> peers;
  private final PubSubCounters counters;
  private long bytes;

  OutboxBudget(long limit, TopicTable topics, Collection<Peer> peers, PubSubCounters counters) {
    this.limit = limit;
    this.topics = topics;
    this.peers = peers;
    this.counters = counters;
  }

  /// Counts memory that only one outbox holds; a negative number releases it.
  void add(int more) {
    bytes += more;
  }

  void retain(EncodedMessage message) {
    if (message.outboxes++ == 0) {
      bytes += message.field().length + MESSAGE_OVERHEAD;
    }
  }

  void release(EncodedMessage message) {
    if (--message.outboxes == 0) {
      bytes -= message.field().length + MESSAGE_OVERHEAD;
    }
  }

  long bytes() {
    return bytes;
  }

  boolean isExceeded() {
    return bytes > limit;
  }

  /// Drops queued data until the budget is met. No peer is penalized, since others may have
  /// exhausted the budget.
  void enforce(long now) {
    if (!isExceeded()) {
      return;
    }
    List<Peer> holders = new ArrayList<>(peers);
    holders.removeIf(peer -> peer.outbox.memory() == 0);
    holders.sort(
        Comparator.comparing(this::isPreferred).thenComparingInt(peer -> -peer.outbox.memory()));
    for (Peer peer : holders) {
      while (isExceeded() && peer.outbox.dropNewest()) {
        counters.dropped++;
      }
      if (isExceeded() && peer.outbox.dropIds()) {
        peer.excusedAt = now;
      }
    }
  }

  private boolean isPreferred(Peer peer) {
    return topics.all().stream().anyMatch(peer::isPreferredIn);
  }
}

package dev.parley.libp2p.gossipsub;

import dev.parley.base.BoundedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Tracks which peers delivered recent messages, for topics that score mesh deliveries (P3).
final class RecentDeliveries {

  /// The maximum number of tracked messages. Duplicates of an evicted one earn no delivery credit.
  static final int MAX_MESSAGES = 8_192;

  private final Map<Long, Delivery> byHash = new BoundedMap<>(MAX_MESSAGES);

  private record Delivery(long until, List<Peer> peers) {}

  void add(EncodedMessage message, Peer first, long now) {
    long window = message.joinedTopic().options().scoring().meshDeliveries().windowMillis();
    List<Peer> peers = new ArrayList<>(2);
    peers.add(first);
    byHash.put(message.messageId().hash(), new Delivery(now + window, peers));
  }

  /// Whether a duplicate earns mesh delivery credit: it arrived within the window, and is this
  /// peer's first.
  boolean counts(long hash, Peer peer, long now) {
    Delivery delivery = byHash.get(hash);
    if (delivery == null || now > delivery.until || delivery.peers.contains(peer)) {
      return false;
    }
    delivery.peers.add(peer);
    return true;
  }

  void expire(long now) {
    byHash.values().removeIf(delivery -> delivery.until < now);
  }
}

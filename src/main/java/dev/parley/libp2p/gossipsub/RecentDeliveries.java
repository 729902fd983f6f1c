package dev.parley.libp2p.gossipsub;

import dev.parley.base.BoundedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The peers that delivered recent messages, for P3; only for topics with P3. */
final class RecentDeliveries {

  /** The oldest are removed; late copies of them don't count. */
  static final int MAX_MESSAGES = 8_192;

  private final Map<Long, Delivery> byHash = new BoundedMap<>(MAX_MESSAGES);

  private record Delivery(long until, List<Peer> peers) {}

  void add(EncodedMessage message, Peer first, long now) {
    long window = message.joinedTopic().options().scoring().meshDeliveries().windowMillis();
    List<Peer> peers = new ArrayList<>(2);
    peers.add(first);
    byHash.put(message.messageId().hash(), new Delivery(now + window, peers));
  }

  /** Whether a copy counts as a delivery: it came in time, and is the first one of this peer. */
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

  int size() {
    return byHash.size();
  }
}

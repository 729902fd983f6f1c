package dev.parley.node.push;

import dev.parley.node.bus.Notification;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A user's candidate notifications, the latest per chat, while the store decides whether to push
 * them.
 */
final class PendingNotification {

  /** A flood of messages from strangers can reach this limit; then another batch begins. */
  private static final int MAX_CHATS = 64;

  final Address user;

  private final Map<Hash, Notification> chats = new HashMap<>();
  private final Set<Hash> waited = new HashSet<>();

  PendingNotification(Address user) {
    this.user = user;
  }

  /**
   * @param hasWaited whether the user has had the time to read it
   */
  void add(Notification news, boolean hasWaited) {
    chats.merge(news.chat(), news, (old, next) -> old.hlc() > next.hlc() ? old : next);
    if (hasWaited) {
      waited.add(news.chat());
    }
  }

  boolean hasWaited(Notification news) {
    return waited.contains(news.chat());
  }

  boolean isFull() {
    return chats.size() >= MAX_CHATS;
  }

  List<Notification> news() {
    return List.copyOf(chats.values());
  }
}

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

  /**
   * The maximum number of chats per batch. A flood from strangers can reach it, and then a new
   * batch starts.
   */
  private static final int MAX_CHATS = 64;

  final Address user;

  private final Map<Hash, Notification> chats = new HashMap<>();
  private final Set<Hash> waited = new HashSet<>();

  PendingNotification(Address user) {
    this.user = user;
  }

  /**
   * @param hasWaited whether the grace period for reading the message in an open client has passed
   */
  void add(Notification notification, boolean hasWaited) {
    chats.merge(
        notification.chat(), notification, (old, next) -> old.hlc() > next.hlc() ? old : next);
    if (hasWaited) {
      waited.add(notification.chat());
    }
  }

  boolean hasWaited(Notification notification) {
    return waited.contains(notification.chat());
  }

  boolean isFull() {
    return chats.size() >= MAX_CHATS;
  }

  List<Notification> notifications() {
    return List.copyOf(chats.values());
  }
}

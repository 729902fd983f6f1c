package dev.parley.node.push;

import dev.parley.node.bus.Notification;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A user's candidate notifications, the latest per chat and author, while the store decides
/// whether to push them.
final class PendingNotification {

  /// The maximum number of notifications per batch. A flood from strangers can reach it, and then a
  /// new batch starts.
  private static final int MAX = 64;

  private record Key(Hash chat, Address author) {}

  final Address user;

  private final Map<Key, Notification> latest = new HashMap<>();
  private final Set<Hash> waited = new HashSet<>();

  PendingNotification(Address user) {
    this.user = user;
  }

  /// @param hasWaited whether the grace period for reading the message in an open client has passed
  void add(Notification notification, boolean hasWaited) {
    latest.merge(
        new Key(notification.chat(), notification.author()),
        notification,
        (old, next) -> old.hlc() > next.hlc() ? old : next);
    if (hasWaited) {
      waited.add(notification.chat());
    }
  }

  boolean hasWaited(Notification notification) {
    return waited.contains(notification.chat());
  }

  boolean isFull() {
    return latest.size() >= MAX;
  }

  List<Notification> notifications() {
    return List.copyOf(latest.values());
  }
}

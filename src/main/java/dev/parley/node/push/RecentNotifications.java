package dev.parley.node.push;

import dev.parley.node.bus.Notification;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user's latest unread notification for each chat. A push has no payload, so the browser fetches
 * this list. Thread-safe.
 */
final class RecentNotifications {

  static final int MAX_CHATS = 16;

  private final List<Notification> all = new ArrayList<>();

  synchronized void add(Notification notification) {
    Notification old = in(notification.chat());
    all.remove(old);
    all.add(0, old != null && old.hlc() > notification.hlc() ? old : notification);
    if (all.size() > MAX_CHATS) {
      all.remove(MAX_CHATS);
    }
  }

  synchronized @Nullable Notification in(Hash chat) {
    return all.stream()
        .filter(notification -> notification.chat().equals(chat))
        .findAny()
        .orElse(null);
  }

  synchronized void markRead(Hash chat, long position) {
    all.removeIf(
        notification -> notification.chat().equals(chat) && notification.hlc() <= position);
  }

  /** Returns the notifications, most recently pushed first. */
  synchronized List<Notification> list() {
    return List.copyOf(all);
  }
}

package dev.parley.node.push;

import dev.parley.node.bus.Notification;
import dev.parley.node.bus.Notification.Cause;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A user's latest unread notification for each chat. A push has no payload, so the browser fetches
/// this list. Thread-safe.
final class RecentNotifications {

  static final int MAX = 16;

  private final List<Notification> all = new ArrayList<>();

  /// Returns whether the notification is new, and not the repetition of a listed one.
  synchronized boolean add(Notification notification) {
    Notification old =
        all.stream().filter(one -> replaces(notification, one)).findAny().orElse(null);
    all.remove(old);
    all.addFirst(old != null && old.hlc() > notification.hlc() ? old : notification);
    if (all.size() > MAX) {
      all.remove(oldestOfBusiestAuthor());
    }
    return !notification.equals(old);
  }

  /// Mentions are kept per author, so that a false hint cannot displace another author's true one.
  private static boolean replaces(Notification next, Notification old) {
    return next.chat().equals(old.chat())
        && (next.cause() != Cause.MENTION || next.author().equals(old.author()));
  }

  /// Chooses the entry to evict, so that one author's flood of chats displaces nobody else.
  private int oldestOfBusiestAuthor() {
    List<Address> authors = all.stream().map(Notification::author).toList();
    int chosen = 0;
    for (int i = 1; i < authors.size(); i++) {
      if (Collections.frequency(authors, authors.get(i))
          >= Collections.frequency(authors, authors.get(chosen))) {
        chosen = i;
      }
    }
    return chosen;
  }

  /// Returns the notification for an author's message in a chat.
  synchronized @Nullable Notification ofMessage(Hash chat, Address author) {
    return all.stream()
        .filter(one -> one.id() != null && one.chat().equals(chat) && one.author().equals(author))
        .findAny()
        .orElse(null);
  }

  /// Returns the notification for a message that another one names in `erases`.
  synchronized @Nullable Notification deletedBy(Message delete) {
    return all.stream()
        .filter(one -> one.id() != null && one.chat().equals(delete.chat()))
        .filter(one -> delete.directive().erases().contains(one.id()))
        .findAny()
        .orElse(null);
  }

  synchronized void markRead(Hash chat, long position) {
    all.removeIf(
        notification -> notification.chat().equals(chat) && notification.hlc() <= position);
  }

  /// Returns the notifications, most recently pushed first.
  synchronized List<Notification> list() {
    return List.copyOf(all);
  }
}

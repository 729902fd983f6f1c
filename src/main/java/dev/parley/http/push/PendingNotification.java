package dev.parley.http.push;

import dev.parley.bus.Event;
import dev.parley.bus.News;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.OpType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The chats in which a user has received something in the last few seconds. */
final class PendingNotification {

  /** A flood of messages from strangers can reach this limit; then the news is processed early. */
  private static final int MAX_CHATS = 64;

  private static final int TEXT = 0;

  final Address user;

  private final Map<Hash, News> chats = new HashMap<>();

  PendingNotification(Address user) {
    this.user = user;
  }

  /** Whether an event may deserve a notification: a text or an invitation from another user. */
  static boolean deservesNotification(Address user, Event event) {
    if (event.record().author().equals(user)) {
      return false;
    }
    return event.record() instanceof Message message
        ? message.type() == TEXT
        : event.record() instanceof MemberOp op && invites(user, op);
  }

  private static boolean invites(Address user, MemberOp op) {
    return op.type() == OpType.ADD && op.target().equals(user);
  }

  void add(Event event) {
    if (event.record() instanceof Message message) {
      Address peer = message.kind() == ChatKind.DM ? message.author() : null;
      chats.putIfAbsent(message.chat(), new News(message.chat(), peer, false));
    } else if (event.record() instanceof MemberOp op) {
      chats.put(op.chat(), new News(op.chat(), null, true));
    }
  }

  boolean isFull() {
    return chats.size() >= MAX_CHATS;
  }

  List<News> news() {
    return List.copyOf(chats.values());
  }
}

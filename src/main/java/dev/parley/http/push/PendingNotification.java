package dev.parley.http.push;

import dev.parley.bus.Conversation;
import dev.parley.bus.Event;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.OpType;
import java.util.HashMap;
import java.util.Map;

/** The chats in which a user has received something in the last few seconds. */
final class PendingNotification {

  /** A flood of messages from strangers can reach this limit; then the news is processed early. */
  private static final int MAX_CHATS = 64;

  private static final int TEXT = 0;

  final Address user;

  /** For each chat, whether the user was invited to it. An invitation does not count as unread. */
  private final Map<Hash, Boolean> chats = new HashMap<>();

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
      chats.putIfAbsent(message.chat(), false);
    } else if (event.record() instanceof MemberOp op) {
      chats.put(op.chat(), true);
    }
  }

  boolean isFull() {
    return chats.size() >= MAX_CHATS;
  }

  /** Whether something is new in a conversation, and was not read on another device. */
  boolean concerns(Conversation conversation) {
    Boolean invitation = chats.get(conversation.chat());
    return invitation != null && (invitation || conversation.unread() > 0);
  }
}

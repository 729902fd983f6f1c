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

/** What has arrived for a user in the last seconds. */
final class News {

  /** A flood of strangers fills it; then it is looked at sooner. */
  private static final int MAX_CHATS = 64;

  private static final int TEXT = 0;

  final Address user;

  /** The chats, and whether it is an invitation: that is no unread message. */
  private final Map<Hash, Boolean> chats = new HashMap<>();

  News(Address user) {
    this.user = user;
  }

  /** Whether a notification may be worth it: a text of somebody else, or an invitation by him. */
  static boolean isNews(Address user, Event event) {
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

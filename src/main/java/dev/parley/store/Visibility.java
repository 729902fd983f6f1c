package dev.parley.store;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Group;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
import java.util.HashMap;
import java.util.Map;
import org.rocksdb.RocksIterator;

/**
 * Which messages of a chat are visible: in a group those whose author is a member or was one when
 * the message was stamped, in a channel an admin, in a dialog all. Derived when read, so that ops
 * which arrive late cannot make replicas differ.
 */
final class Visibility implements AutoCloseable {

  private final Database database;
  private final GroupRows rows;
  private final Group group;
  private final Hash chat;

  /** What the authors met so far are now: it settles nearly all of their messages. */
  private final Map<Address, Boolean> mayWrite = new HashMap<>();

  /** Opened when somebody is met who may not write now. */
  private RocksIterator standings;

  private Visibility(Database database, Group group, Hash chat) {
    this.database = database;
    this.rows = new GroupRows(database);
    this.group = group;
    this.chat = chat;
  }

  /**
   * The visibility in {@code chat}.
   *
   * @param group null for a dialog
   */
  static Visibility of(Database database, Group group, Hash chat) {
    return new Visibility(database, group, chat);
  }

  /** Whether members see a message of a group or channel, as far as its ops have come. */
  static boolean isVisible(Database database, Message message) {
    Group group = new GroupRows(database).group(message.chat());
    if (group == null) {
      return false;
    }
    try (Visibility visibility = new Visibility(database, group, message.chat())) {
      return visibility.allows(message.kind(), message.author(), message.hlc());
    }
  }

  /** Whether the message of a row is visible. */
  boolean allows(byte[] key, byte[] value) {
    return group == null
        || allows(MessageValue.kind(value), MessageValue.author(value), MessageKeys.hlcOf(key));
  }

  /** Whether a message is visible that was signed for this kind of chat. */
  boolean allows(ChatKind kind, Address author, long hlc) {
    // Anyone can sign a message to a channel as if it were a group, where all may write.
    return kind == group.kind()
        && (mayWrite.computeIfAbsent(
                author, user -> mayWrite(group, rows.member(chat, user).role()))
            || mayWrite(group, roleAt(author, hlc)));
  }

  private Role roleAt(Address author, long hlc) {
    if (standings == null) {
      standings = database.within(Column.MEMBERS);
    }
    return GroupRows.roleAt(standings, chat, author, hlc);
  }

  /** Whether users with this role write in a group, null for no member. */
  static boolean mayWrite(Group group, Role role) {
    return role == Role.ADMIN || role == Role.MEMBER && group.kind() == ChatKind.GROUP;
  }

  @Override
  public void close() {
    if (standings != null) {
      standings.close();
    }
  }
}

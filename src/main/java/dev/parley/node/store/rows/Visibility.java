package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Decides which messages of a chat are visible. In a dialog, all are. In a group, the author must
/// be a member now, or have been one when the message was timestamped. In a channel, the author
/// must be or have been an admin in the same way, unless it takes responses. This is computed on
/// each read, so that late ops cannot make replicas differ.
public final class Visibility implements AutoCloseable {

  private final Database database;
  private final GroupRows rows;
  private final @Nullable Group group;
  private final Hash chat;
  private final BiPredicate<Group, Role> permission;

  /// Caches whether each author may write now, which decides nearly all messages.
  private final Map<Address, Boolean> mayWrite = new HashMap<>();

  /// The iterator over role history, opened lazily for the first author who may not currently post.
  private @Nullable RocksIterator roleChanges;

  private Visibility(
      Database database, @Nullable Group group, Hash chat, BiPredicate<Group, Role> permission) {
    this.permission = permission;
    this.database = database;
    this.rows = new GroupRows(database);
    this.group = group;
    this.chat = chat;
  }

  /// The visibility in `chat`.
  ///
  /// @param group null for a dialog
  public static Visibility of(Database database, @Nullable Group group, Hash chat) {
    return new Visibility(database, group, chat, Group::maySend);
  }

  /// Returns a filter that also hides the responses in a channel, which affect neither unread
  /// counts nor the inbox order.
  public static Visibility withoutResponses(Database database, @Nullable Group group, Hash chat) {
    return new Visibility(database, group, chat, Group::mayWrite);
  }

  /// Whether members see a message of a group or channel, given the ops received so far.
  public static boolean isVisible(Database database, Message message) {
    return isVisible(database, message.chat(), message.kind(), message, Group::maySend);
  }

  /// Whether a visible message is only a response in a channel.
  public static boolean isResponse(Database database, Message message) {
    return message.kind() == ChatKind.CHANNEL && !mayWrite(database, message);
  }

  /// Whether [#withoutResponses] allows a message, with or without `to`.
  public static boolean mayWrite(Database database, Message message) {
    return message.kind() == ChatKind.DM
        || isVisible(database, message.chat(), message.kind(), message, Group::mayWrite);
  }

  /// Whether members see the record of a file.
  public static boolean isVisible(Database database, FileRecord file) {
    return isVisible(database, file.chat(), file.kind(), file, Group::mayWrite);
  }

  private static boolean isVisible(
      Database database,
      Hash chat,
      ChatKind kind,
      SignedRecord record,
      BiPredicate<Group, Role> permission) {
    Group group = new GroupRows(database).group(chat);
    if (group == null) {
      return false;
    }
    try (Visibility visibility = new Visibility(database, group, chat, permission)) {
      return visibility.allows(kind, record.author(), record.hlc());
    }
  }

  /// Whether the message of a row is visible.
  public boolean allows(byte[] key, byte[] value) {
    return group == null
        || allows(MessageValue.kind(value), MessageValue.author(value), MessageKeys.hlcOf(key));
  }

  /// Whether a message is visible; `kind` is the kind of chat that its author signed.
  boolean allows(ChatKind kind, Address author, long hlc) {
    // Anyone can sign a message to a channel as if it were a group, where all may write.
    return kind == requireNonNull(group).kind()
        && (mayWrite.computeIfAbsent(author, user -> permission.test(group, rows.role(chat, user)))
            || permission.test(group, roleAt(author, hlc)));
  }

  private @Nullable Role roleAt(Address author, long hlc) {
    if (roleChanges == null) {
      roleChanges = database.within(Column.MEMBERS);
    }
    return GroupRows.roleAt(roleChanges, chat, author, hlc);
  }

  @Override
  public void close() {
    if (roleChanges != null) {
      roleChanges.close();
    }
  }
}

package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.Membership.RoleChange;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// The index of the group messages that a stream of committed messages has skipped, because their
/// authors may not write there. When an op authorizes such a message, it is *released*: its row is
/// deleted, and it gets a new entry in the arrival log.
///
/// A stream moves its cursor past a hidden message only after the writer has deferred it. Since the
/// writer also applies the ops, every skipped message either has a row or is further ahead in the
/// log. A release that comes too early is harmless, since the stream defers the message again. A
/// node without such a stream has no rows. Confined to the writer's thread.
public final class DeferredMessages {

  /// The maximum number of messages in one [Release], which bounds the write batch.
  public static final int MAX_RELEASED = 4_096;

  private static final byte[] NOTHING = {};

  private final Database database;
  private final Batch batch;

  public DeferredMessages(Database database, Batch batch) {
    this.database = database;
    this.batch = batch;
  }

  /// Defers a stored message of a group, or releases it if it has become visible meanwhile.
  public void defer(Message message) throws RocksDBException {
    batch.flushIfTouched(message.chat());
    Group group = new GroupRows(database).group(message.chat());
    if (Visibility.mayWrite(database, message)) {
      batch.arrived(message);
    } else if ((group == null || group.kind() == message.kind()) && !contains(message)) {
      // No op can authorize a message that is signed for another kind of chat.
      batch.put(Column.MEMBERS, keyOf(message), NOTHING);
      batch.touch(message.key());
      batch.touch(message.chat());
    }
  }

  public boolean contains(Message message) {
    return exists(keyOf(message));
  }

  /// Deletes the row of a message that is being deleted, if it has one.
  void remove(Hash id, IndexEntry seen) throws RocksDBException {
    if (MessageKeys.isInGroup(seen.keyPrefix())) {
      byte[] key =
          GroupKeys.deferred(MessageKeys.chatOf(seen.keyPrefix()), seen.author(), seen.hlc(), id);
      if (exists(key)) {
        batch.delete(Column.MEMBERS, key);
      }
    }
  }

  /// Treats a row in a corrupt table as missing, so that the damage stops no deletion.
  private boolean exists(byte[] key) {
    return database.getReadable(Column.MEMBERS, List.of(key)).getFirst() != null;
  }

  public static byte[] keyOf(Message message) {
    return GroupKeys.deferred(message.chat(), message.author(), message.hlc(), message.key());
  }

  /// Whether any message of a group is deferred.
  public boolean anyIn(Hash chat) {
    return new GroupRows(database)
        .ids(GroupKeys.prefix(chat, GroupKeys.DEFERRED))
        .findAny()
        .isPresent();
  }

  /// Begins to release the messages that a change of a group authorizes.
  public Release release(Hash chat, Group group) {
    return new Release(chat, group);
  }

  /// Adds at most [#MAX_RELEASED] released messages of one group to the batch.
  public final class Release {

    private final Hash chat;
    private final Group group;
    private int released;

    private Release(Hash chat, Group group) {
      this.chat = chat;
      this.group = group;
    }

    /// Releases the messages that an author's roles authorize, by the rule of [Visibility]. It does
    /// not read the rows of those that stay hidden.
    ///
    /// @param role the author's current role; null for a non-member
    public void add(Address author, @Nullable Role role, List<RoleChange> history)
        throws RocksDBException {
      if (group.mayWrite(role)) {
        addRange(author, 0, Long.MAX_VALUE);
        return;
      }
      for (int i = 0; i < history.size(); i++) {
        if (group.mayWrite(history.get(i).role())) {
          long until = i + 1 < history.size() ? history.get(i + 1).from() : Long.MAX_VALUE;
          addRange(author, history.get(i).from(), until);
        }
      }
    }

    /// Whether the limit was reached, so that authorized messages may still be deferred.
    public boolean isFull() {
      return released == MAX_RELEASED;
    }

    private void addRange(Address author, long from, long until) throws RocksDBException {
      if (isFull()) {
        return;
      }
      byte[] first = GroupKeys.deferredAt(chat, author, from);
      byte[] end = GroupKeys.deferredAt(chat, author, until);
      for (byte[] key : database.keysBetween(Column.MEMBERS, first, end, MAX_RELEASED - released)) {
        batch.delete(Column.MEMBERS, key);
        batch.arrived(Domain.MESSAGES, GroupKeys.opOf(key), Tag.NONE, Tag.NONE);
        released++;
      }
    }
  }
}

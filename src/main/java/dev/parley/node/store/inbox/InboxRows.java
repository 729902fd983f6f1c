package dev.parley.node.store.inbox;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Maintains the rows of all inboxes. A conversation is a request until the user is active in it;
/// then its row moves permanently to the accepted ones.
public final class InboxRows {

  private final Database database;
  private final Batch batch;
  private final GroupRows groups;
  private final AcceptedChats accepted;
  private final DialogRows dialogs;

  public InboxRows(Database database, Batch batch) {
    this.database = database;
    this.batch = batch;
    this.groups = new GroupRows(database);
    this.accepted = new AcceptedChats(database, batch);
    this.dialogs = new DialogRows(database, batch, accepted);
  }

  /// Accepts the chat of a record for its author. Call it before adding the record.
  public void accept(SignedRecord record) throws RocksDBException {
    Hash chat = AcceptedChats.acceptedBy(record);
    if (chat != null && !accepted.contains(record.author(), chat)) {
      // The id of a dialog is a hash of its users, so it is never that of a group.
      boolean isDialog = record instanceof Message message && message.kind() == ChatKind.DM;
      accept(record.author(), chat, !isDialog);
    }
  }

  private void accept(Address user, Hash chat, boolean maybeGroup) throws RocksDBException {
    batch.flushIfTouched(subject(user, chat));
    accepted.add(user, chat);
    // The id may belong to a dialog, even if the user signed another kind of chat.
    long latest = dialogs.latest(chat);
    if (latest != DialogRows.NO_MESSAGE) {
      acceptRow(user, chat, InboxKeys.DIALOGS, latest);
    }
    long since = maybeGroup ? groups.member(chat, user).since() : 0;
    if (since != 0) {
      acceptRow(user, chat, InboxKeys.GROUPS, since);
    }
  }

  private void acceptRow(Address user, Hash chat, byte list, long hlc) throws RocksDBException {
    byte[] request = InboxKeys.row(user, InboxKeys.REQUESTS, hlc, chat);
    byte[] value = database.get(Column.USER_INBOX, request);
    if (value != null) {
      batch.delete(Column.USER_INBOX, request);
      batch.put(Column.USER_INBOX, InboxKeys.row(user, list, hlc, chat), value);
    }
  }

  /// Updates the rows for a new message, which is stored under `key`.
  public void arrived(Message message, byte[] key) throws RocksDBException {
    if (MessageKeys.isDialog(key)) {
      dialogs.arrived(message);
    }
  }

  /// The other user of a dialog; null if it has no message or `user` is not part of it.
  public @Nullable Address peer(Hash chat, Address user) {
    return dialogs.peer(chat, user);
  }

  /// Updates the rows for the removal of a message, which is still stored under `key`. Only the
  /// latest message of a dialog changes rows, and then the batch is written first, so that the
  /// message before it is the right one.
  public void leaves(Message message, byte[] key) throws RocksDBException {
    if (MessageKeys.isDialog(key) && message.hlc() >= dialogs.latest(message.chat())) {
      batch.write();
      dialogs.removed(message, key);
    }
  }

  /// Forgets that a user has accepted a chat, unless the chat is still in the user's inbox.
  public void forgetAccepted(Address user, Hash chat) throws RocksDBException {
    if (dialogs.peer(chat, user) == null && !groups.member(chat, user).isMember()) {
      accepted.remove(user, chat);
    }
  }

  /// Updates the rows for the expiry of the message at `key`, the oldest of its chat.
  public void expired(byte[] key) throws RocksDBException {
    if (MessageKeys.isDialog(key)) {
      dialogs.expired(key);
    }
  }

  /// Adds, moves or removes the row of a group in the inbox of a member.
  ///
  /// @param before since when the user was a member, 0 for a non-member
  /// @param after since when the user is a member now, 0 for a non-member
  public void member(Hash chat, Address user, long before, long after) throws RocksDBException {
    if (before == after) {
      return;
    }
    byte list = accepted.contains(user, chat) ? InboxKeys.GROUPS : InboxKeys.REQUESTS;
    if (before != 0) {
      batch.delete(Column.USER_INBOX, InboxKeys.row(user, list, before, chat));
    }
    if (after != 0) {
      byte[] row = InboxKeys.row(user, list, after, chat);
      batch.put(Column.USER_INBOX, row, InboxKeys.since(after));
    }
    batch.touch(subject(user, chat));
  }

  /// The subject in a [Batch] for the row of `user` and `chat`.
  static Bytes subject(Address user, Hash chat) {
    return Bytes.of(Keys.readMark(user, chat));
  }

  /// Clears caches after a failed write.
  public void forget() {
    dialogs.forget();
  }
}

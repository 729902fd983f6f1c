package dev.parley.node.store.inbox;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Keeps the inbox rows of dialogs sorted by the time span of their latest message.
public final class DialogRows {

  static final long NO_MESSAGE = -1;

  private static final int CACHED_CHATS = 50_000;

  private final Database database;
  private final Batch batch;
  private final AcceptedChats accepted;

  /// The latest message of a dialog, as far as inboxes and read positions need it.
  public record Latest(long hlc, @Nullable Address author, @Nullable Address peer) {

    static final Latest NONE = new Latest(NO_MESSAGE, null, null);

    static Latest of(Message message) {
      return new Latest(message.hlc(), message.author(), message.peer());
    }

    public static Latest of(byte[] key, byte[] value) {
      return new Latest(
          MessageKeys.hlcOf(key), MessageValue.author(value), MessageValue.peer(value));
    }

    /// The other user of the dialog, null if `user` is not one of its two users.
    public @Nullable Address other(Address user) {
      if (user.equals(author)) {
        return peer;
      }
      return user.equals(peer) ? author : null;
    }
  }

  /// The latest message of active chats, including the batch that is not written yet.
  private final Map<Hash, Latest> latest = new BoundedMap<>(CACHED_CHATS);

  DialogRows(Database database, Batch batch, AcceptedChats accepted) {
    this.database = database;
    this.batch = batch;
    this.accepted = accepted;
  }

  /// Moves the rows of the chat if the message is its latest one and begins another span.
  void arrived(Message message) throws RocksDBException {
    long before = latest(message.chat());
    if (message.hlc() <= before) {
      return;
    }
    latest.put(message.chat(), Latest.of(message));
    if (before == NO_MESSAGE || InboxKeys.span(before) != InboxKeys.span(message.hlc())) {
      moveRows(message, before, message.hlc());
    }
  }

  /// Updates the rows for the removal of `message`.
  ///
  /// @param key the key of `message`, which is in the store until the batch is written
  void removed(Message message, byte[] key) throws RocksDBException {
    Latest left = latestBut(message.chat(), key);
    latest.put(message.chat(), left);
    moveRows(message, Math.max(left.hlc(), message.hlc()), left.hlc());
  }

  /// Removes the rows of a dialog if its oldest message, at `key`, is also its latest.
  void expired(byte[] key) throws RocksDBException {
    Hash chat = MessageKeys.chatOf(key);
    Latest known = latest.get(chat);
    if (known != null && known.hlc() > MessageKeys.hlcOf(key)) {
      return;
    }
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      if (!seekLatest(rows, chat)) {
        return;
      }
      Latest found = Latest.of(rows.key(), rows.value());
      if (Arrays.equals(rows.key(), key)) {
        deleteRows(requireNonNull(found.author()), chat, found.hlc());
        deleteRows(requireNonNull(found.peer()), chat, found.hlc());
        latest.remove(chat);
      } else {
        latest.put(chat, found);
      }
    }
  }

  /// Deletes a dialog's row from both inbox lists, which is cheaper than looking up which one has
  /// it.
  private void deleteRows(Address user, Hash chat, long hlc) throws RocksDBException {
    batch.delete(Column.USER_INBOX, InboxKeys.row(user, InboxKeys.DIALOGS, hlc, chat));
    batch.delete(Column.USER_INBOX, InboxKeys.row(user, InboxKeys.REQUESTS, hlc, chat));
  }

  /// Clears the cache after a failed write.
  void forget() {
    latest.clear();
  }

  /// The timestamp of the latest message, [#NO_MESSAGE] if there is none.
  long latest(Hash chat) {
    return known(chat).hlc();
  }

  /// The other user of a dialog; null if it has no message or `user` is not part of it.
  @Nullable Address peer(Hash chat, Address user) {
    return known(chat).other(user);
  }

  private Latest known(Hash chat) {
    Latest known = latest.get(chat);
    if (known == null) {
      // Cache the lookup, since a dialog's first message needs it twice.
      known = latestBut(chat, null);
      latest.put(chat, known);
    }
    return known;
  }

  private Latest latestBut(Hash chat, byte @Nullable [] key) {
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      boolean found = seekLatest(rows, chat);
      if (found && Arrays.equals(rows.key(), key)) {
        rows.prev();
        found = isWithin(rows, MessageKeys.dialog(chat));
      }
      return found ? Latest.of(rows.key(), rows.value()) : Latest.NONE;
    }
  }

  /// Moves an iterator to the latest message of a dialog; false if there is none.
  public static boolean seekLatest(RocksIterator rows, Hash chat) {
    byte[] keyPrefix = MessageKeys.dialog(chat);
    rows.seekForPrev(MessageKeys.end(keyPrefix));
    return isWithin(rows, keyPrefix);
  }

  private static boolean isWithin(RocksIterator rows, byte[] keyPrefix) {
    return rows.isValid() && Keys.startsWith(rows.key(), keyPrefix);
  }

  private void moveRows(Message message, long from, long to) throws RocksDBException {
    moveRow(message.author(), requireNonNull(message.peer()), message.chat(), from, to);
    if (!message.peer().equals(message.author())) {
      moveRow(message.peer(), message.author(), message.chat(), from, to);
    }
  }

  private void moveRow(Address user, Address other, Hash chat, long from, long to)
      throws RocksDBException {
    byte list = accepted.contains(user, chat) ? InboxKeys.DIALOGS : InboxKeys.REQUESTS;
    if (from != NO_MESSAGE) {
      batch.delete(Column.USER_INBOX, InboxKeys.row(user, list, from, chat));
    }
    if (to != NO_MESSAGE) {
      batch.put(Column.USER_INBOX, InboxKeys.row(user, list, to, chat), other.view());
    }
    batch.touch(InboxRows.subject(user, chat));
  }
}

package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;

/// The index of the messages that have a [Directive]:
///
/// ```
/// to       00 prefix[33] addressee[20] hlc[8] msg_id[32]
/// erases   01 erased_id[32] author[20] chat[32]           to count[8]
/// until    02 until[8] msg_id[32]
/// ```
///
/// All messages that erase the same one share a row, which counts them. So the check of a new
/// message is one point lookup. The other rows have no values.
public final class DirectiveRows {

  /// The length of the prefix in the bloom filter. It covers a chat's key prefix.
  static final int PREFIX = 1 + MessageKeys.PREFIX_LENGTH;

  private static final byte TO = 0;
  private static final byte ERASES = 1;

  /// The first byte of the rows that are sorted by `until`.
  public static final byte UNTIL = 2;

  private static final byte[] NOTHING = {};

  private DirectiveRows() {}

  /// The keys of all rows of a message.
  public static List<byte[]> keysOf(Message message) {
    Directive directive = message.directive();
    if (directive.isNone()) {
      return List.of();
    }
    Hash id = message.key();
    List<byte[]> keys = new ArrayList<>();
    for (Address user : directive.to()) {
      keys.add(
          MessageKeys.message(
              addressedTo(MessageKeys.keyPrefix(message), user), message.hlc(), id));
    }
    for (Hash erased : directive.erases()) {
      keys.add(erasing(erased, message.author(), message.chat()));
    }
    if (directive.until() != 0) {
      keys.add(MessageKeys.message(new byte[] {UNTIL}, directive.until(), id));
    }
    return keys;
  }

  /// Whether a row counts the messages that erase another one.
  public static boolean isCount(byte[] key) {
    return key[0] == ERASES;
  }

  /// Returns the message id in the key of a `to` or `until` row.
  public static Hash idOf(byte[] key) {
    return Keys.hash(key, key.length - Hash.LENGTH);
  }

  /// The prefix of the rows of the messages in a prefix that are addressed to a user.
  public static byte[] addressedTo(byte[] keyPrefix, Address user) {
    return Keys.join(new byte[] {TO}, keyPrefix, user.view());
  }

  private static byte[] erasing(Hash erased, Address author, Hash chat) {
    return Keys.join(new byte[] {ERASES}, erased.view(), author.view(), chat.view());
  }

  /// Whether a stored message erases this one.
  public static boolean isErased(Database database, Message message) {
    return message.directive().isErasable()
        && isErased(database, message.key(), message.author(), message.chat());
  }

  /// Whether a stored message of this author in this chat names the id in its `erases`.
  public static boolean isErased(Database database, Hash id, Address author, Hash chat) {
    return database.get(Column.DIRECTIVES, erasing(id, author, chat)) != null;
  }

  public static void add(Batch batch, Message message) throws RocksDBException {
    for (byte[] key : keysOf(message)) {
      if (isCount(key)) {
        batch.adjustTombstoneCount(key, 1);
      } else {
        batch.put(Column.DIRECTIVES, key, NOTHING);
      }
    }
  }

  public static void remove(Batch batch, Message message) throws RocksDBException {
    for (byte[] key : keysOf(message)) {
      if (isCount(key)) {
        batch.adjustTombstoneCount(key, -1);
      } else {
        batch.delete(Column.DIRECTIVES, key);
      }
    }
  }
}

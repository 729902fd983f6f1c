package dev.parley.node.store.inbox;

import dev.parley.base.MalformedException;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.zip.CRC32C;

/// Keys of the inbox column. A conversation has a row `user[20] list[1] ~span[4] chat[32]` for each
/// of its users, in one of three lists. Requests have their own list, so many of them don't slow
/// down reading the others.
///
/// A span is ten minutes. A dialog's row is at the span of its latest message, so a busy dialog
/// rarely moves its row. A group's row is at the span in which the user joined, and its activity is
/// read with the inbox, so the cost of sending doesn't depend on the number of members.
///
/// `user[20] 0x03 chat[32]` marks a chat that the user has accepted. It remains when the messages
/// have expired.
public final class InboxKeys {

  /// The inbox list of accepted dialogs. A row's value is the other user.
  public static final byte DIALOGS = 0;

  /// The inbox list of accepted groups and channels. A row's value is the join timestamp.
  public static final byte GROUPS = 1;

  /// The inbox list of message requests: dialogs and groups that are not accepted.
  public static final byte REQUESTS = 2;

  /// The markers of accepted chats. A row's value is a checksum.
  public static final byte ACCEPTED = 3;

  public static final int ROW_LENGTH = Address.LENGTH + 1 + 4 + Hash.LENGTH;

  private static final int SPAN_MS = 600_000;

  private InboxKeys() {}

  public static byte[] row(Address user, byte list, long hlc, Hash chat) {
    return ByteBuffer.allocate(ROW_LENGTH)
        .put(user.view())
        .put(list)
        .putInt(~span(hlc))
        .put(chat.view())
        .array();
  }

  /// A bound before all rows of a list whose span is that of `hlc` or earlier.
  static byte[] from(Address user, byte list, long hlc) {
    return ByteBuffer.allocate(Address.LENGTH + 5)
        .put(user.view())
        .put(list)
        .putInt(~span(hlc))
        .array();
  }

  public static byte[] prefix(Address user, byte list) {
    return ByteBuffer.allocate(Address.LENGTH + 1).put(user.view()).put(list).array();
  }

  public static byte[] accepted(Address user, Hash chat) {
    return ByteBuffer.allocate(Address.LENGTH + 1 + Hash.LENGTH)
        .put(user.view())
        .put(ACCEPTED)
        .put(chat.view())
        .array();
  }

  /// A checksum as the value of an accepted chat, whose records may have expired.
  public static byte[] checksum(byte[] acceptedKey) {
    CRC32C crc = new CRC32C();
    crc.update(acceptedKey);
    return ByteBuffer.allocate(4).putInt((int) crc.getValue()).array();
  }

  /// Encodes a join timestamp as the value of a group's inbox row.
  public static byte[] since(long hlc) {
    return ByteBuffer.allocate(Keys.HLC).putLong(hlc).array();
  }

  static long sinceOf(byte[] value) {
    if (value.length != Keys.HLC) {
      throw new MalformedException(
          "inbox", String.format(Locale.ROOT, "must have a timestamp of %d bytes", Keys.HLC));
    }
    return Keys.longAt(value, 0);
  }

  public static byte listOf(byte[] key) {
    return key[Address.LENGTH];
  }

  public static Hash chatOf(byte[] key) {
    return Keys.hash(key, key.length - Hash.LENGTH);
  }

  /// The sort position of a row: the key's bytes after the list, as an unsigned number.
  static long positionOf(byte[] row) {
    return Keys.longAt(row, Address.LENGTH + 1);
  }

  static int spanOf(byte[] row) {
    return ~ByteBuffer.wrap(row, Address.LENGTH + 1, 4).getInt();
  }

  /// The number of a span of ten minutes since 1970.
  static int span(long hlc) {
    return (int) (Hlc.physicalMs(hlc) / SPAN_MS);
  }

  /// The first timestamp of a span.
  static long startOf(int span) {
    return (long) span * SPAN_MS << 16;
  }
}

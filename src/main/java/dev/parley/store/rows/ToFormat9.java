package dev.parley.store.rows;

import dev.parley.store.db.MigratingDatabase;
import dev.parley.store.db.Migration;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.rocksdb.RocksDBException;

/**
 * Format 8 kept the messages of type 4 in places of their own, where no list or inbox saw them.
 * Format 9 treats all types alike, and has the domain of files.
 */
final class ToFormat9 {
  static final Migration MIGRATION =
      new Migration(
          8, "list messages of all types, and add files", rows -> new ToFormat9(rows).run());

  /** What the first byte of a hidden place had more than that of the chat's other messages. */
  private static final byte HIDDEN = 2;

  private static final int PLACE = 33;
  private static final int ADDRESS = 20;
  private static final int HASH = 32;
  private static final int INBOX_ROW = ADDRESS + 1 + 4 + HASH;
  private static final byte DIALOGS = 0;
  private static final byte REQUESTS = 2;
  private static final byte ACCEPTED = 3;
  private static final int SPAN_MS = 600_000;
  private static final byte[] TREES = {(byte) 0xfe};

  /** The latest of the messages that were hidden in a dialog. */
  private record Latest(int span, byte[] author, byte[] peer) {}

  private final MigratingDatabase rows;
  private final Map<ByteBuffer, Latest> dialogs = new HashMap<>();

  private ToFormat9(MigratingDatabase rows) {
    this.rows = rows;
  }

  private void run() throws RocksDBException {
    rows.forEach("seen_msg", this::moveIfHidden);
    if (!dialogs.isEmpty()) {
      rows.forEach("user_inbox", this::deleteIfOutdated);
    }
    for (Map.Entry<ByteBuffer, Latest> dialog : dialogs.entrySet()) {
      Latest latest = dialog.getValue();
      addToInbox(latest.author(), latest.peer(), dialog.getKey().array(), latest.span());
      addToInbox(latest.peer(), latest.author(), dialog.getKey().array(), latest.span());
    }
    // The header of the saved trees has a count for each domain.
    byte[] header = rows.get("digests", TREES);
    if (header != null) {
      rows.put("digests", TREES, Arrays.copyOf(header, header.length + Long.BYTES));
    }
  }

  private void moveIfHidden(byte[] id, byte[] seen) throws RocksDBException {
    if (seen[0] < HIDDEN) {
      return;
    }
    long hlc = ByteBuffer.wrap(seen).getLong(seen.length - 2 * Long.BYTES);
    byte[] key =
        ByteBuffer.allocate(PLACE + Long.BYTES + HASH)
            .put(seen, 0, PLACE)
            .putLong(hlc)
            .put(id)
            .array();
    byte[] message = rows.get("messages", key);
    if (message == null) {
      return; // Damage, which `parley verify` reports.
    }
    rows.delete("messages", key);
    key[0] -= HIDDEN;
    seen[0] -= HIDDEN;
    rows.put("messages", key, message);
    rows.put("seen_msg", id, seen);
    if (key[0] == 0) {
      // The value begins with the CBOR of author, type, kind and peer.
      Latest latest =
          new Latest(
              (int) ((hlc >>> 16) / SPAN_MS),
              slice(message, 2, ADDRESS),
              slice(message, 25, ADDRESS));
      dialogs.merge(
          ByteBuffer.wrap(slice(key, 1, HASH)), latest, (a, b) -> a.span() > b.span() ? a : b);
    }
  }

  /** The rows of a dialog are at the span of its latest message, which may be another one now. */
  private void deleteIfOutdated(byte[] key, byte[] value) throws RocksDBException {
    if (key.length != INBOX_ROW || value.length != ADDRESS) {
      return;
    }
    ByteBuffer chat = ByteBuffer.wrap(slice(key, INBOX_ROW - HASH, HASH));
    Latest latest = dialogs.get(chat);
    if (latest == null) {
      return;
    }
    if (~ByteBuffer.wrap(key).getInt(ADDRESS + 1) < latest.span()) {
      rows.delete("user_inbox", key);
    } else {
      dialogs.remove(chat);
    }
  }

  private void addToInbox(byte[] user, byte[] other, byte[] chat, int span)
      throws RocksDBException {
    byte[] accepted =
        ByteBuffer.allocate(ADDRESS + 1 + HASH).put(user).put(ACCEPTED).put(chat).array();
    byte list = rows.get("user_inbox", accepted) == null ? REQUESTS : DIALOGS;
    byte[] row = ByteBuffer.allocate(INBOX_ROW).put(user).put(list).putInt(~span).put(chat).array();
    rows.put("user_inbox", row, other);
  }

  private static byte[] slice(byte[] bytes, int offset, int length) {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }
}

package dev.parley.node.store.read;

import static dev.parley.node.bus.GroupOpsPage.MAX_PARTS;
import static dev.parley.node.bus.GroupOpsPage.PART_BYTES;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Cursors in the list of a group's ops: `hash[16]`, and `run[8] number[8]` for each node. Each
/// node numbers the ops in its own order, and a restore or a repair changes that order. So a
/// position is valid only until the store is closed; without one the list starts again, and the
/// client misses nothing.
///
/// A cursor keeps the positions at other nodes too. Otherwise a client behind a load balancer would
/// get the first page repeatedly. After the last page it also has a hash of all ops, by which any
/// node with the same ops knows that the client lacks none.
final class OpCursors {

  private static final int MAX_HASHES = 10_000;

  /// A prefix of a group's op list, up to a sequence number.
  private record Listed(Hash chat, long last) {}

  private final long run = new SecureRandom().nextLong();
  private final Database database;
  private final Cache<Listed, byte[]> hashes =
      Caffeine.newBuilder().maximumSize(MAX_HASHES).executor(Runnable::run).build();

  OpCursors(Database database) {
    this.database = database;
  }

  /// The cursor after a page that more pages follow.
  ///
  /// @param before the client's cursor
  Bytes after(long number, @Nullable Bytes before) {
    return cursor(new byte[PART_BYTES], number, before);
  }

  /// The cursor after the last page.
  Bytes atEnd(Hash chat, long number, @Nullable Bytes before) {
    return cursor(hashOf(chat, number), number, before);
  }

  private Bytes cursor(byte[] hash, long number, @Nullable Bytes before) {
    ByteBuffer out = ByteBuffer.allocate(MAX_PARTS * PART_BYTES);
    out.put(hash).putLong(run).putLong(number);
    for (ByteBuffer in = positions(before); in.hasRemaining() && out.hasRemaining(); ) {
      long otherRun = in.getLong();
      long otherNumber = in.getLong();
      if (otherRun != run) {
        out.putLong(otherRun).putLong(otherNumber);
      }
    }
    return Bytes.of(Arrays.copyOf(out.array(), out.position()));
  }

  /// The number of the last op that the client has; 0 if the cursor has no position here.
  long numberOf(@Nullable Bytes cursor) {
    for (ByteBuffer in = positions(cursor); in.hasRemaining(); ) {
      boolean isOwn = in.getLong() == run;
      long number = in.getLong();
      if (isOwn) {
        return Math.max(0, number);
      }
    }
    return 0;
  }

  /// Whether this node lists an op that the client may lack.
  boolean isBehind(Hash chat, Bytes cursor) {
    long last = lastNumber(chat);
    return last > numberOf(cursor) && !Keys.startsWith(cursor.view(), hashOf(chat, last));
  }

  private long lastNumber(Hash chat) {
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seekForPrev(GroupKeys.listed(chat, Long.MAX_VALUE));
      return isListed(rows, chat) ? GroupKeys.numberOf(rows.key()) : 0;
    }
  }

  private byte[] hashOf(Hash chat, long last) {
    return hashes.get(new Listed(chat, last), this::hash);
  }

  private byte[] hash(Listed listed) {
    List<byte[]> ids = new ArrayList<>();
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seek(GroupKeys.listed(listed.chat, 0));
      for (;
          isListed(rows, listed.chat) && GroupKeys.numberOf(rows.key()) <= listed.last;
          rows.next()) {
        ids.add(rows.value());
      }
    }
    ids.sort(Arrays::compareUnsigned);
    return Arrays.copyOf(Blake3.hash(Keys.join(ids.toArray(byte[][]::new))), PART_BYTES);
  }

  private static boolean isListed(RocksIterator rows, Hash chat) {
    return rows.isValid() && Keys.startsWith(rows.key(), GroupKeys.prefix(chat, GroupKeys.LISTED));
  }

  private static ByteBuffer positions(@Nullable Bytes cursor) {
    return cursor == null
        ? ByteBuffer.allocate(0)
        : ByteBuffer.wrap(cursor.view()).position(PART_BYTES);
  }
}

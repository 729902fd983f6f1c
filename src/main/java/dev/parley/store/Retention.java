package dev.parley.store;

import dev.parley.protocol.Admission;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.store.db.Database;
import dev.parley.store.db.StoreException;
import dev.parley.store.group.RosterTracker;
import dev.parley.store.inbox.InboxRows;
import dev.parley.store.rows.AuthorBytes;
import dev.parley.store.rows.Batch;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.IndexEntry;
import dev.parley.store.rows.Keys;
import dev.parley.store.rows.MessageKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Deletes messages that are older than the retention period, oldest first. Any thread may ask for
 * the cutoff; the rest is for the writer's thread.
 */
public final class Retention {

  /**
   * One in this many deletions also writes range tombstones, so that reads jump over long runs of
   * deleted rows. More of them would slow down all reads until the next flush.
   */
  private static final int RANGE_EVERY = 1_024;

  /** The size of a message without its content, and of its rows in the indexes. */
  private static final int ROW_BYTES = 380;

  private final Database database;
  private final Supplier<Duration> window;
  private final ExpiryClock time;

  /** Chooses the ranges. A counter would always miss the same one of two alternating chats. */
  private final SplittableRandom random = new SplittableRandom(0);

  /** The last key of the timeline that was deleted; no message is before it. Null if unknown. */
  private byte[] cursor;

  /** The messages that one call deletes, and their chats. */
  record Expired(int count, Set<Hash> chats) {}

  private Retention(Database database, Supplier<Duration> window, ExpiryClock time) {
    this.database = database;
    this.window = window;
    this.time = time;
  }

  /** The retention of a private node's roster, or else that of the options. */
  static Retention of(Database database, RosterTracker roster, ExpiryClock time) {
    if (roster.current().id() == null) {
      return new Retention(database, database.options()::retention, time);
    }
    MessageDays days = new MessageDays(database, time::nowMs);
    days.update(roster.current());
    roster.onChange(days::update);
    return new Retention(database, () -> Duration.ofDays(days.inForce()), time);
  }

  /** A retention without limit. */
  static Retention unlimited(Database database) {
    return new Retention(database, null, null);
  }

  /** The time before which messages are deleted and not accepted any more. */
  public long cutoffMs() {
    return time == null ? 0 : Admission.cutoffMs(time.nowMs(), window.get());
  }

  /** How many days messages are kept now; 0 for ever. */
  long days() {
    long days = window.get().toDays();
    return days == MessageDays.FOREVER ? 0 : days;
  }

  /** Stores the current time. */
  void storeTime() throws RocksDBException {
    if (time != null) {
      time.store();
    }
  }

  /** Stores the time before the database is closed; failures are only logged. */
  void storeTimeBeforeClosing() {
    if (time != null) {
      time.storeBeforeClosing();
    }
  }

  /** Adds the deletion of at most {@code limit} expired messages to an empty batch. */
  Expired expire(Batch batch, InboxRows inbox, int limit) throws RocksDBException {
    List<byte[]> rows = nextExpired(limit);
    List<byte[]> entries =
        database.getReadable(Column.SEEN_MSG, rows.stream().map(row -> idOf(row).view()).toList());
    Set<Hash> chats = new HashSet<>();
    long bytes = 0;
    for (int i = 0; i < rows.size(); i++) {
      cursor = rows.get(i);
      // An index row without a message is damage, which `parley verify` reports. It must not stop
      // the expiry.
      if (entries.get(i) == null) {
        batch.delete(Column.TIMELINE, cursor);
      } else {
        IndexEntry seen = IndexEntry.of(entries.get(i));
        byte[] key = delete(batch, cursor, seen);
        bytes += seen.bytes() - AuthorBytes.RECORD_BYTES + ROW_BYTES;
        chats.add(MessageKeys.chatOf(key));
        try {
          inbox.expired(key);
        } catch (StoreException damaged) {
          // The node warns of the table, and its repair rebuilds the inboxes.
        }
      }
    }
    // Before the batch is written: after a crash the waste is rather too high than too low.
    Waste.add(database, bytes);
    return new Expired(rows.size(), chats);
  }

  /** The oldest keys of the timeline that are before the cutoff. */
  private List<byte[]> nextExpired(int limit) {
    byte[] end = Keys.timelineAt(Domain.MESSAGES, Hlc.of(cutoffMs(), 0));
    List<byte[]> found = new ArrayList<>();
    try (RocksIterator rows = database.scan(Column.TIMELINE)) {
      rows.seek(cursor == null ? oldest() : cursor);
      for (; rows.isValid() && found.size() < limit; rows.next()) {
        byte[] row = rows.key();
        if (Arrays.compareUnsigned(row, end) >= 0) {
          break;
        }
        found.add(row);
      }
    }
    return found;
  }

  /** Deletes the message of a row of the timeline, and returns its key. */
  private byte[] delete(Batch batch, byte[] row, IndexEntry seen) throws RocksDBException {
    Hash id = idOf(row);
    byte[] key = MessageKeys.of(id, seen);
    batch.delete(Column.MESSAGES, key);
    batch.unindex(Domain.MESSAGES, id, seen);
    if (seen.hlc() != Keys.longAt(row, 1)) {
      // Only damage leaves such a row. If it stayed, each run would find it again.
      batch.delete(Column.TIMELINE, row);
    }
    if (random.nextInt(RANGE_EVERY) == 0) {
      batch.deleteRange(Column.MESSAGES, MessageKeys.at(seen.place(), 0), key);
      batch.deleteRange(Column.TIMELINE, oldest(), row);
    }
    return key;
  }

  /** Notes a new message. It can be older than deleted ones if the clock was set back. */
  void stored(long hlc) {
    if (cursor != null && hlc <= Keys.longAt(cursor, 1)) {
      rewind();
    }
  }

  /** Lets the next deletion search from the beginning, as it must after a failed write. */
  void rewind() {
    cursor = null;
  }

  private static byte[] oldest() {
    return Keys.timelineAt(Domain.MESSAGES, 0);
  }

  private static Hash idOf(byte[] row) {
    return Keys.hash(row, 1 + Keys.HLC);
  }
}

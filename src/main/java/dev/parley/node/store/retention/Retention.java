package dev.parley.node.store.retention;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.rows.AuthorBytes;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Deletes the messages and file records that are older than their retention period, oldest first,
/// and the messages whose `until` has passed. Any thread may ask for the cutoff; the rest is for
/// the writer's thread.
public final class Retention {

  /// One in this many deletions also writes range tombstones, so that reads jump over long runs of
  /// deleted rows. More of them would slow down all reads until the next flush.
  private static final int RANGE_EVERY = 1_024;

  /// The size of a message without its content, and of its rows in the indexes.
  private static final int ROW_BYTES = 380;

  /// How much longer a private node keeps addressed messages. They carry the chat keys, and a key
  /// is written with for up to 30 days.
  private static final Duration ADDRESSED_EXTENSION = Duration.ofDays(31);

  private final Database database;
  private final @Nullable Function<Domain, Duration> window;
  private final @Nullable ExpiryClock time;

  /// Randomizes when range tombstones are written. A counter would always miss the same one of two
  /// alternating chats.
  private final SplittableRandom random = new SplittableRandom(0);

  private final Duration addressedExtension;
  private final ExpiredRows messages;

  /// The expiry scan for unaddressed messages, which runs ahead of [#messages] in the same index.
  private final ExpiredRows unaddressed;

  private final ExpiredRows files;
  private final ExpiredRows disappeared;

  /// The whole hour up to which the last deletion has looked for disappeared messages.
  private long disappearedUpTo;

  /// How many records one call deletes, and the chats of the messages among them.
  public record Expired(int count, Set<Hash> chats) {}

  private Retention(
      Database database, @Nullable Function<Domain, Duration> window, @Nullable ExpiryClock time) {
    this.database = database;
    this.window = window;
    this.time = time;
    this.addressedExtension =
        database.options().network() == null ? Duration.ZERO : ADDRESSED_EXTENSION;
    this.unaddressed = new ExpiredRows(database, Column.TIMELINE, Domain.MESSAGES.ordinal());
    this.messages = new ExpiredRows(database, Column.TIMELINE, Domain.MESSAGES.ordinal());
    this.files = new ExpiredRows(database, Column.TIMELINE, Domain.FILES.ordinal());
    this.disappeared = new ExpiredRows(database, Column.DIRECTIVES, DirectiveRows.UNTIL);
  }

  /// The retention of a private node's roster, or else that of the options.
  public static Retention of(Database database, RosterTracker roster, ExpiryClock time) {
    if (roster.current().id() == null) {
      StoreOptions options = database.options();
      return new Retention(
          database,
          domain -> domain == Domain.FILES ? options.fileRetention() : options.retention(),
          time);
    }
    Map<Domain, RetentionDays> days = new EnumMap<>(Domain.class);
    for (Domain domain : List.of(Domain.MESSAGES, Domain.FILES)) {
      days.put(domain, new RetentionDays(database, domain, time::nowMs));
      days.get(domain).update(roster.current());
      roster.onChange(days.get(domain)::update);
    }
    return new Retention(
        database, domain -> Duration.ofDays(requireNonNull(days.get(domain)).inForce()), time);
  }

  public static Retention unlimited(Database database) {
    return new Retention(database, null, null);
  }

  /// The time before which all records are deleted and refused; 0 for none. Anti-entropy sync
  /// compares the records from this time on.
  public long cutoffMs(Domain domain) {
    return cutoffMs(domain, domain == Domain.MESSAGES ? addressedExtension : Duration.ZERO);
  }

  private long cutoffMs(Domain domain, Duration extension) {
    return time == null || !domain.expires()
        ? 0
        : Admission.cutoffMs(time.nowMs(), requireNonNull(window).apply(domain).plus(extension));
  }

  private long unaddressedCutoff() {
    return Hlc.of(cutoffMs(Domain.MESSAGES, Duration.ZERO), 0);
  }

  /// The time by which records expire; empty for a retention without limit.
  public OptionalLong confirmedMs() {
    return time == null ? OptionalLong.empty() : OptionalLong.of(time.nowMs());
  }

  /// Whether a message is deleted and refused although it is not before the cutoff.
  public boolean hasExpired(Message message) {
    boolean isStamped = message.hlc() != 0;
    return time != null
        && (message.directive().hasPassed(time.nowMs())
            || isStamped
                && !message.directive().isAddressed()
                && message.hlc() < unaddressedCutoff());
  }

  /// The time until the next whole hour, at which messages disappear. It is 1 if an hour has begun
  /// since the last deletion looked at the clock.
  public long msToNextHour() {
    long left = disappearedUpTo + Hlc.HOUR_MS - requireNonNull(time).nowMs();
    return Math.clamp(left, 1, Hlc.HOUR_MS);
  }

  /// Returns the current retention of messages or files in days; 0 means forever.
  public long days(Domain domain) {
    long days = requireNonNull(window).apply(domain).toDays();
    return days == RetentionDays.FOREVER ? 0 : days;
  }

  /// Persists the expiry clock.
  public void storeTime() throws RocksDBException {
    if (time != null) {
      time.store();
    }
  }

  /// Stores the time before the database is closed; failures are only logged.
  public void storeTimeBeforeClosing() {
    if (time != null) {
      time.storeBeforeClosing();
    }
  }

  /// Adds the deletion of at most `limit` expired records to an empty batch.
  public Expired expire(Batch batch, InboxRows inbox, int limit) throws RocksDBException {
    Set<Hash> chats = new HashSet<>();
    int count = expireDisappeared(batch, inbox, limit, chats);
    batch.write();
    List<byte[]> oldest = messages.next(Hlc.of(cutoffMs(Domain.MESSAGES), 0), limit - count);
    count += deleteMessages(batch, inbox, oldest, /* areOldest= */ true, chats);
    if (!addressedExtension.isZero()) {
      batch.write();
      List<byte[]> rows = unaddressed.next(unaddressedCutoff(), limit - count, this::isUnaddressed);
      count += deleteMessages(batch, inbox, rows, /* areOldest= */ false, chats);
    }
    return new Expired(count + expireFiles(batch, limit - count), chats);
  }

  private int expireDisappeared(Batch batch, InboxRows inbox, int limit, Set<Hash> chats)
      throws RocksDBException {
    disappearedUpTo = time == null ? 0 : Directive.lastPassed(time.nowMs());
    List<byte[]> rows = disappeared.next(disappearedUpTo + 1, limit);
    long bytes = 0;
    for (byte[] row : rows) {
      IndexedMessage held = IndexedMessage.find(database, idOf(row));
      if (held == null) {
        batch.delete(Column.DIRECTIVES, row); // Only damage leaves such a row.
      } else {
        held.delete(batch, inbox);
        bytes += held.seen().bytes();
        chats.add(held.message().chat());
      }
    }
    ReclaimableSpace.add(database, bytes);
    RetractedMessages.add(database, rows.size());
    return rows.size();
  }

  private boolean isUnaddressed(byte[] row) {
    byte[] entry = database.getReadable(Column.SEEN_MSG, List.of(idOf(row).view())).getFirst();
    return entry == null
        || !MessageKeys.isAddressed(MessageKeys.of(idOf(row), IndexEntry.of(entry)));
  }

  /// Deletes messages, and returns their number.
  ///
  /// @param areOldest whether no earlier row of the timeline stays
  private int deleteMessages(
      Batch batch, InboxRows inbox, List<byte[]> rows, boolean areOldest, Set<Hash> chats)
      throws RocksDBException {
    List<byte[]> entries =
        database.getReadable(Column.SEEN_MSG, rows.stream().map(row -> idOf(row).view()).toList());
    long bytes = 0;
    for (int i = 0; i < rows.size(); i++) {
      byte[] row = rows.get(i);
      // An index row without a message is damage, which `parley verify` reports. It must not stop
      // the expiry.
      if (entries.get(i) == null) {
        batch.delete(Column.TIMELINE, row);
      } else {
        IndexEntry seen = IndexEntry.of(entries.get(i));
        byte[] key = delete(batch, row, seen, areOldest);
        bytes += seen.bytes() - AuthorBytes.RECORD_BYTES + ROW_BYTES;
        chats.add(MessageKeys.chatOf(key));
        try {
          inbox.expired(key);
        } catch (StoreException damaged) {
          // The corrupt table has raised a warning, and a repair rebuilds the inboxes.
        }
      }
    }
    // Count the reclaimable space before writing the batch, so that a crash causes an overestimate.
    ReclaimableSpace.add(database, bytes);
    return rows.size();
  }

  /// Deletes at most `limit` records of files; returns how many.
  private int expireFiles(Batch batch, int limit) throws RocksDBException {
    List<byte[]> rows = files.next(Hlc.of(cutoffMs(Domain.FILES), 0), limit);
    FileRows stored = new FileRows(database);
    for (byte[] row : rows) {
      byte[] seen = database.get(Column.SEEN_FILE, idOf(row).view());
      IndexEntry entry = seen == null ? null : IndexEntry.of(seen);
      if (entry != null && entry.hlc() == Keys.longAt(row, 1)) {
        stored.delete(batch, idOf(row), entry);
      } else {
        batch.delete(Column.TIMELINE, row); // Only damage leaves such a row.
      }
    }
    ReclaimableSpace.add(database, (long) AuthorBytes.RECORD_BYTES * rows.size());
    return rows.size();
  }

  /// Deletes the message of a row of the timeline, and returns its key.
  private byte[] delete(Batch batch, byte[] row, IndexEntry seen, boolean isOldest)
      throws RocksDBException {
    Hash id = idOf(row);
    byte[] key = MessageKeys.of(id, seen);
    IndexedMessage held = MessageKeys.hasDirective(seen) ? IndexedMessage.find(database, id) : null;
    if (held != null) {
      DirectiveRows.remove(batch, held.message());
    }
    batch.delete(Column.MESSAGES, key);
    batch.unindex(Domain.MESSAGES, id, seen);
    if (seen.hlc() != Keys.longAt(row, 1)) {
      // Delete an orphaned index row, left by corruption, or each run would find it again.
      batch.delete(Column.TIMELINE, row);
    }
    if (random.nextInt(RANGE_EVERY) == 0) {
      batch.deleteRange(Column.MESSAGES, MessageKeys.at(MessageKeys.keyPrefixOf(key), 0), key);
      if (isOldest) {
        batch.deleteRange(Column.TIMELINE, oldest(), row);
      }
    }
    return key;
  }

  /// Rewinds the expiry scans if a new record precedes their position.
  public void stored(SignedRecord record, long hlc) {
    if (record.domain().expires()) {
      (record.domain() == Domain.FILES ? files : messages).stored(hlc);
    }
    if (record instanceof Message message && !message.directive().isAddressed()) {
      unaddressed.stored(hlc);
    }
    if (record instanceof Message message && message.directive().until() != 0) {
      disappeared.stored(message.directive().until());
    }
  }

  /// Lets the next deletion search from the beginning, as it must after a failed write.
  public void rewind() {
    messages.rewind();
    unaddressed.rewind();
    files.rewind();
    disappeared.rewind();
  }

  private static byte[] oldest() {
    return Keys.timelineAt(Domain.MESSAGES, 0);
  }

  private static Hash idOf(byte[] row) {
    return Keys.hash(row, 1 + Keys.HLC);
  }
}

package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.CONVERSATIONS;
import static dev.parley.compat.demos.mail.MailColumn.LETTERS;
import static dev.parley.compat.demos.mail.MailColumn.REPEATS;
import static java.util.Objects.requireNonNull;

import dev.parley.base.Digests;
import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.MailChange;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.compat.demos.bus.PostResult.Kind;
import dev.parley.compat.demos.mail.MailBatch.Counted;
import dev.parley.compat.demos.mail.MailBatch.Counter;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.retention.ExpiryClock;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.clock.Hlc;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Applies changes to the mail store in batches. Not thread-safe.
final class MailWrites implements AutoCloseable {

  /// How far a message's time may run ahead of the clock to stay distinct within its conversation,
  /// so that a client can page by time alone. Beyond this limit, messages get equal times.
  private static final long AHEAD_MS = 1_000;

  private final Database database;
  private final MailOptions options;
  private final InstantSource clock;
  private final ExpiryClock expiryClock;
  private final Supplier<UUID> ids;
  private final MailBatch batch;
  private final AuditLogWriter log;
  private final MailQueue queue;
  private final MailValues values;
  private long expiredTo;

  MailWrites(
      Database database,
      MailOptions options,
      InstantSource clock,
      ExpiryClock expiryClock,
      Supplier<UUID> ids) {
    this.database = database;
    this.options = options;
    this.clock = clock;
    this.expiryClock = expiryClock;
    this.ids = ids;
    batch = new MailBatch(database);
    log = new AuditLogWriter(database, options.signer());
    queue = new MailQueue(batch, options.boxLimit());
    values = new MailValues(batch, options.nameLimit());
  }

  /// Applies a change, which becomes visible with [#write].
  PostResult apply(MailChange change) throws RocksDBException {
    switch (change) {
      case MailChange.Post post -> {
        return post(post);
      }
      case MailChange.Enqueue(var letter, var posted) -> enqueue(letter, posted);
      case MailChange.Delivered(var realm, var to, var sequences) -> {
        byte[] box = MailKeys.box(realm, to);
        for (long sequence : sequences) {
          queue.remove(box, sequence);
        }
      }
      case MailChange.SetValue set -> values.set(set);
    }
    return MailChange.Done.NOTHING;
  }

  /// Writes all applied changes atomically.
  void write() throws RocksDBException {
    log.signCheckpoint(batch);
    batch.write();
    log.commit();
    batch.clear();
  }

  /// Discards applied changes that were not written.
  void reset() {
    log.rollBack();
    batch.clear();
  }

  long logged() {
    return log.length();
  }

  private PostResult post(MailChange.Post post) throws RocksDBException {
    Letter letter = post.letter();
    byte[] content = Digests.sha256(letter.content().view());
    if (letter.hasHistory()) {
      PostResult before = repeated(letter);
      if (before != null) {
        return before;
      }
    }
    Kind refusal = post.away() ? queue.refusal(letter, post.quota()) : null;
    return refusal == null ? keep(letter, post.away(), content) : PostResult.refused(refusal);
  }

  private @Nullable PostResult repeated(Letter letter) throws RocksDBException {
    byte[] known = batch.get(REPEATS, MailKeys.repeat(letter));
    if (known == null) {
      return null;
    }
    long sequence = Keys.longAt(known, 0);
    LetterRow row =
        LetterRow.decode(requireNonNull(batch.get(LETTERS, MailKeys.sequence(sequence))));
    return new PostResult(Kind.REPEATED, row.idText(), sequence, row.timeMs(), row.wasAway());
  }

  private PostResult keep(Letter letter, boolean away, byte[] content) throws RocksDBException {
    byte[] pair = MailKeys.pair(letter.realm(), letter.from(), letter.to());
    Counter together =
        letter.hasHistory() ? batch.counter(Counted.CONVERSATION, pair) : Counter.NONE;
    long timeMs = after(together.mark());
    AuditEntry entry = log.append(batch, timeMs, letter, content);
    byte[] id = LetterRow.id(ids.get());
    LetterRow row = new LetterRow(timeMs, away, id, entry.hash().view(), letter);
    byte[] sequence = MailKeys.sequence(entry.sequence());
    if (away || letter.hasHistory()) {
      batch.put(LETTERS, sequence, row.encode());
    }
    if (letter.hasHistory()) {
      batch.put(CONVERSATIONS, MailKeys.conversation(pair, timeMs, id), sequence);
      batch.put(REPEATS, MailKeys.repeat(letter), sequence);
      batch.counter(Counted.CONVERSATION, pair, together.plus(1).marked(timeMs));
      shorten(pair, together.count() + 1);
    }
    if (away) {
      queue.add(letter, entry.sequence());
    }
    return new PostResult(Kind.KEPT, row.idText(), entry.sequence(), timeMs, away);
  }

  private long after(long lastMs) {
    long now = clock.millis();
    if (lastMs < now || lastMs > now + Hlc.DAY_MS) {
      // Uses the current time if the last message is older, or dates from a clock that was far
      // ahead.
      return now;
    }
    return Math.max(lastMs, Math.min(lastMs + 1, now + AHEAD_MS));
  }

  private void enqueue(Letter letter, PostResult posted) throws RocksDBException {
    byte[] key = MailKeys.sequence(posted.sequence());
    if (queue.holds(letter, posted.sequence())) {
      return;
    }
    byte[] kept = batch.get(LETTERS, key);
    if (letter.hasHistory() && kept == null) {
      // Skips a message that has expired meanwhile.
      return;
    }
    LetterRow row =
        kept == null
            ? new LetterRow(
                posted.timeMs(),
                true,
                LetterRow.id(UUID.fromString(posted.id())),
                new byte[AuditEntry.HASH],
                letter)
            : LetterRow.decode(kept).waiting();
    batch.put(LETTERS, key, row.encode());
    queue.add(letter, posted.sequence());
  }

  /// Trims a conversation that exceeds its limit, by deleting a batch of its oldest messages.
  private void shorten(byte[] pair, int count) throws RocksDBException {
    int limit = options.conversationLimit();
    if (count <= limit + limit / 8) {
      return;
    }
    List<Long> oldest = new ArrayList<>();
    try (RocksIterator rows = batch.scan(CONVERSATIONS)) {
      rows.seek(pair);
      while (rows.isValid() && oldest.size() < count - limit && Keys.startsWith(rows.key(), pair)) {
        oldest.add(Keys.longAt(rows.value(), 0));
        rows.next();
      }
    }
    for (long sequence : oldest) {
      byte[] key = MailKeys.sequence(sequence);
      remove(sequence, LetterRow.decode(requireNonNull(batch.get(LETTERS, key))));
    }
  }

  private void remove(long sequence, LetterRow row) throws RocksDBException {
    Letter letter = row.letter();
    queue.remove(MailKeys.box(letter.realm(), letter.to()), sequence);
    batch.delete(LETTERS, MailKeys.sequence(sequence));
    if (letter.hasHistory()) {
      byte[] pair = MailKeys.pair(letter.realm(), letter.from(), letter.to());
      batch.delete(CONVERSATIONS, MailKeys.conversation(pair, row.timeMs(), row.id()));
      batch.delete(REPEATS, MailKeys.repeat(letter));
      Counter together = batch.counter(Counted.CONVERSATION, pair);
      batch.counter(Counted.CONVERSATION, pair, together.plus(-1));
    }
  }

  /// Deletes expired messages, at most `limit`, and writes the change.
  ///
  /// @return the number of deleted messages
  int expire(int limit) throws RocksDBException {
    long end = endOfOld(expiryClock.nowMs() - options.keepLetters().toMillis(), limit);
    int deleted = 0;
    long last = expiredTo;
    try (RocksIterator rows = database.scanOnce(LETTERS)) {
      rows.seek(MailKeys.sequence(expiredTo));
      while (rows.isValid() && deleted < limit && Keys.longAt(rows.key(), 0) <= end) {
        last = Keys.longAt(rows.key(), 0);
        remove(last, LetterRow.decode(rows.value()));
        deleted++;
        rows.next();
      }
    }
    write();
    expiryClock.store();
    expiredTo = last;
    return deleted;
  }

  /// The last of at most `limit` messages before the cutoff, -1 if there is none. Messages with a
  /// time in the future count as old: the clock was ahead when they arrived.
  private long endOfOld(long cutoffMs, int limit) {
    long latest = expiryClock.latestMs() + AHEAD_MS;
    long end = -1;
    int found = 0;
    try (RocksIterator rows = database.scanOnce(LETTERS)) {
      for (rows.seek(MailKeys.sequence(expiredTo)); rows.isValid() && found < limit; rows.next()) {
        long timeMs = LetterRow.timeOf(rows.value());
        if (timeMs < cutoffMs) {
          end = Keys.longAt(rows.key(), 0);
          found++;
        } else if (timeMs <= latest) {
          break;
        }
      }
    }
    return end;
  }

  /// Removes expired entries of the audit log; true if there may be more.
  boolean expireLog() throws RocksDBException {
    return !options.keepLog().isZero()
        && log.removeBefore(
            expiryClock.nowMs() - options.keepLog().toMillis(), expiryClock.latestMs() + AHEAD_MS);
  }

  @Override
  public void close() {
    expiryClock.storeBeforeClosing();
    batch.close();
  }
}

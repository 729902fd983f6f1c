package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.CHECKPOINTS;
import static dev.parley.compat.demos.mail.MailColumn.CONVERSATIONS;
import static dev.parley.compat.demos.mail.MailColumn.LETTERS;
import static dev.parley.compat.demos.mail.MailColumn.LOG;
import static dev.parley.compat.demos.mail.MailColumn.LOG_START;
import static dev.parley.compat.demos.mail.MailColumn.QUEUE;
import static dev.parley.compat.demos.mail.MailColumn.REPEATS;
import static dev.parley.compat.demos.mail.MailColumn.VALUES;
import static dev.parley.compat.demos.mail.MailColumn.VALUES_BY_AGE;

import dev.parley.base.Digests;
import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.mail.MailBatch.Counted;
import dev.parley.compat.demos.mail.MailBatch.Counter;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DatabaseLayout.Family;
import dev.parley.node.store.db.Salvage;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.Keys;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Copies the mail into a new database: messages, queues, values of names and the audit log. All
/// other rows are computed from them.
///
/// Tables may still contain messages that were deleted after delivery. The old database shows which
/// ones if it can be opened; otherwise they are delivered again.
final class MailSalvage implements Salvage {

  private static final Set<MailColumn> TAKEN =
      Set.of(LETTERS, QUEUE, VALUES, LOG, CHECKPOINTS, LOG_START);

  private static final int AT_ONCE = 500;

  private final Database database;
  private final MailBatch batch;
  private final @Nullable Database old;
  private int waiting;
  private long letters;

  MailSalvage(Database database, StoreOptions damaged) {
    this.database = database;
    this.batch = new MailBatch(database);
    this.old = openIfPossible(damaged);
  }

  private static @Nullable Database openIfPossible(StoreOptions damaged) {
    try {
      return Database.openReadOnly(damaged, MailColumn.LAYOUT);
    } catch (StoreException _) {
      return null;
    }
  }

  @Override
  public boolean needs(Family family) {
    return TAKEN.contains(family);
  }

  @Override
  public void row(Family family, byte[] key, byte[] value) {
    try {
      if (isCurrent(family, key, value)) {
        change(family, key, value);
      }
    } catch (RocksDBException e) {
      throw cannotWrite(e);
    }
  }

  @Override
  public void change(Family family, byte[] key, byte @Nullable [] value) {
    try {
      if (value == null) {
        batch.delete(family, key);
      } else {
        batch.put(family, key, value);
      }
      written();
    } catch (RocksDBException e) {
      throw cannotWrite(e);
    }
  }

  private boolean isCurrent(Family family, byte[] key, byte[] value) throws RocksDBException {
    if (old != null) {
      try {
        return Arrays.equals(old.get(family, key), value);
      } catch (StoreException _) {
        return true;
      }
    }
    // Keep the newer copy: name values and the log's start begin with an increasing number.
    byte[] known = family == VALUES || family == LOG_START ? batch.get(family, key) : null;
    return known == null || Keys.longAt(known, 0) <= Keys.longAt(value, 0);
  }

  @Override
  public void write() {
    try {
      flush();
      each(LETTERS, this::letter);
      each(QUEUE, this::queueEntry);
      each(VALUES, this::nameValue);
    } catch (RocksDBException e) {
      throw cannotWrite(e);
    }
  }

  private interface Row {
    void read(byte[] key, byte[] value) throws RocksDBException;
  }

  private void each(MailColumn column, Row row) throws RocksDBException {
    try (RocksIterator rows = database.scanOnce(column)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        row.read(rows.key(), rows.value());
        written();
      }
    }
    flush();
  }

  private void letter(byte[] key, byte[] value) throws RocksDBException {
    LetterRow row = LetterRow.decode(value);
    Letter letter = row.letter();
    long sequence = Keys.longAt(key, 0);
    MailQueue queue = new MailQueue(batch, 0);
    letters++;
    if (!letter.hasHistory() || queue.holds(letter, sequence)) {
      queue.add(letter, sequence);
    }
    if (letter.hasHistory()) {
      byte[] pair = MailKeys.pair(letter.realm(), letter.from(), letter.to());
      byte[] content = Digests.sha256(letter.content().view());
      Counter together = batch.counter(Counted.CONVERSATION, pair).plus(1);
      batch.put(CONVERSATIONS, MailKeys.conversation(pair, row.timeMs(), row.id()), key);
      batch.put(REPEATS, MailKeys.repeat(letter), MailKeys.join(key, content));
      batch.counter(
          Counted.CONVERSATION, pair, together.marked(Math.max(together.mark(), row.timeMs())));
    }
  }

  /// Copies a queue entry, unless its message is lost.
  private void queueEntry(byte[] key, byte[] value) throws RocksDBException {
    byte[] sequence = Keys.slice(key, MailKeys.NAME, MailKeys.SEQUENCE);
    if (batch.get(LETTERS, sequence) == null) {
      batch.delete(QUEUE, key);
    }
  }

  private void nameValue(byte[] key, byte[] value) throws RocksDBException {
    byte[] realm = Arrays.copyOf(key, MailKeys.NAME);
    long order = Keys.longAt(value, 0);
    byte[] box = Keys.slice(key, MailKeys.NAME, MailKeys.NAME);
    batch.put(VALUES_BY_AGE, MailKeys.at(realm, order), box);
    batch.counter(Counted.VALUES, realm, batch.counter(Counted.VALUES, realm).plus(1));
    long last = batch.counter(Counted.LAST_ORDER, MailValues.ALL).mark();
    batch.counter(Counted.LAST_ORDER, MailValues.ALL, new Counter(1, Math.max(last, order)));
  }

  private void written() throws RocksDBException {
    if (++waiting >= AT_ONCE) {
      flush();
    }
  }

  private void flush() throws RocksDBException {
    batch.write();
    batch.clear();
    waiting = 0;
  }

  private static StoreException cannotWrite(RocksDBException e) {
    return new StoreException("cannot write: " + e.getMessage(), e);
  }

  @Override
  public long count() {
    return 0;
  }

  @Override
  public String summary() {
    return "mail=" + letters;
  }

  @Override
  public void close() {
    batch.close();
    if (old != null) {
      old.close();
    }
  }
}

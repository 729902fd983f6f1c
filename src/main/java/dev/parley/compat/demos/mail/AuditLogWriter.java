package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.CHECKPOINTS;
import static dev.parley.compat.demos.mail.MailColumn.LOG_START;

import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.mail.SignedCheckpoint.Kind;
import dev.parley.compat.demos.mail.SignedCheckpoint.Signer;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Keys;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends to the audit log: one entry for each message, one signature for each write. */
final class AuditLogWriter {

  private static final Logger LOG = LoggerFactory.getLogger(AuditLogWriter.class);

  /** The key of the only row in a column. */
  static final byte[] ONLY = {};

  private static final int PRUNED_CHECKPOINTS = 10_000;

  private final Database database;
  private final Signer signer;
  private SignedCheckpoint written;
  private SignedCheckpoint head;

  AuditLogWriter(Database database, Signer signer) {
    this.database = database;
    this.signer = signer;
    this.written = load();
    this.head = written;
  }

  /** Loads the audit log's head as an unsigned checkpoint. */
  private SignedCheckpoint load() {
    try (RocksIterator entries = database.scan(MailColumn.LOG);
        RocksIterator checkpoints = database.scan(CHECKPOINTS)) {
      entries.seekToLast();
      checkpoints.seekToLast();
      if (!entries.isValid()) {
        return start(database);
      }
      AuditEntry last = AuditEntry.decode(entries.key(), entries.value());
      if (!checkpoints.isValid() || Keys.longAt(checkpoints.key(), 0) != last.sequence()) {
        LOG.error("the audit log of the Demos servers was changed after entry {}", last.sequence());
      }
      return unsigned(last);
    }
  }

  /** The checkpoint before the first entry. */
  static SignedCheckpoint start(Database database) {
    byte[] start = database.get(LOG_START, ONLY);
    return start == null ? SignedCheckpoint.ORIGIN : SignedCheckpoint.decode(start);
  }

  /** The time of the newest entry, 0 if there is none. */
  static long newestMs(Database database) {
    try (RocksIterator entries = database.scan(MailColumn.LOG)) {
      entries.seekToLast();
      return entries.isValid() ? AuditEntry.decode(entries.key(), entries.value()).timeMs() : 0;
    }
  }

  private SignedCheckpoint unsigned(AuditEntry entry) {
    return new SignedCheckpoint(
        entry.sequence(),
        entry.timeMs(),
        entry.hash(),
        signer.key(),
        SignedCheckpoint.ORIGIN.signature());
  }

  /** Returns the total number of entries ever appended. */
  long length() {
    return written.sequence();
  }

  AuditEntry append(MailBatch batch, long timeMs, Letter letter, byte[] content)
      throws RocksDBException {
    AuditEntry entry =
        AuditEntry.after(
            head.hash().view(),
            head.sequence() + 1,
            timeMs,
            letter.realm(),
            letter.from(),
            letter.to(),
            content);
    batch.put(MailColumn.LOG, MailKeys.sequence(entry.sequence()), entry.encode());
    head = unsigned(entry);
    return entry;
  }

  /** Signs a checkpoint over the newly appended entries. */
  void sign(MailBatch batch) throws RocksDBException {
    if (head != written) {
      head = SignedCheckpoint.sign(Kind.END, head.sequence(), head.timeMs(), head.hash(), signer);
      batch.put(CHECKPOINTS, MailKeys.sequence(head.sequence()), head.encode());
    }
  }

  void written() {
    written = head;
  }

  /** Discards appended entries that were not written. */
  void reset() {
    head = written;
  }

  /**
   * Removes old entries up to a checkpoint, and stores a signature of where the log starts now.
   *
   * @param latestMs entries after this time were written while the clock was ahead; they expire
   *     with the entries that follow them
   * @return whether there may be more to remove
   */
  boolean removeBefore(long cutoffMs, long latestMs) throws RocksDBException {
    SignedCheckpoint last = null;
    int seen = 0;
    try (RocksIterator rows = database.scan(CHECKPOINTS)) {
      for (rows.seek(MailKeys.sequence(start(database).sequence() + 1));
          rows.isValid() && seen < PRUNED_CHECKPOINTS;
          rows.next()) {
        SignedCheckpoint checkpoint = SignedCheckpoint.decode(rows.value());
        if (checkpoint.timeMs() < cutoffMs) {
          last = checkpoint;
          seen++;
        } else if (checkpoint.timeMs() <= latestMs) {
          break;
        }
      }
    }
    if (last == null) {
      return false;
    }
    SignedCheckpoint start =
        SignedCheckpoint.sign(Kind.START, last.sequence(), last.timeMs(), last.hash(), signer);
    try (MailBatch batch = new MailBatch(database)) {
      batch.put(LOG_START, ONLY, start.encode());
      batch.write();
    }
    byte[] end = MailKeys.sequence(last.sequence() + 1);
    database.deleteRange(MailColumn.LOG, MailKeys.sequence(0), end);
    database.deleteRange(CHECKPOINTS, MailKeys.sequence(0), end);
    return seen == PRUNED_CHECKPOINTS;
  }
}

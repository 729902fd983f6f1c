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

/// Appends to the audit log: one entry for each message, one signature for each write. For every
/// batch, call [#append] for its messages and then [#signCheckpoint]. Call [#commit] once the batch
/// is written, or [#rollBack] if it is discarded. Not thread-safe.
final class AuditLogWriter {

  private static final Logger LOG = LoggerFactory.getLogger(AuditLogWriter.class);

  /// The key of the only row in a column.
  static final byte[] SINGLE_ROW_KEY = {};

  /// The number of expired checkpoints after which [#removeBefore] stops.
  private static final int MAX_EXPIRED_PER_CALL = 10_000;

  private final Database database;
  private final Signer signer;

  /// The end of the log in the database.
  private SignedCheckpoint committedHead;

  /// The end of the log including the current batch; [#committedHead] if that adds nothing.
  private SignedCheckpoint head;

  AuditLogWriter(Database database, Signer signer) {
    this.database = database;
    this.signer = signer;
    this.committedHead = loadHead();
    this.head = committedHead;
  }

  /// Loads the audit log's head as an unsigned checkpoint.
  private SignedCheckpoint loadHead() {
    try (RocksIterator entries = database.scan(MailColumn.LOG);
        RocksIterator checkpoints = database.scan(CHECKPOINTS)) {
      entries.seekToLast();
      checkpoints.seekToLast();
      if (!entries.isValid()) {
        return loadStart(database);
      }
      AuditEntry last = AuditEntry.decode(entries.key(), entries.value());
      boolean endsWithCheckpoint =
          checkpoints.isValid() && Keys.longAt(checkpoints.key(), 0) == last.sequence();
      if (!endsWithCheckpoint) {
        LOG.error("the audit log of the Demos servers was changed after entry {}", last.sequence());
      }
      return unsignedCheckpoint(last);
    }
  }

  /// Loads the checkpoint before the first entry.
  static SignedCheckpoint loadStart(Database database) {
    byte[] start = database.get(LOG_START, SINGLE_ROW_KEY);
    return start == null ? SignedCheckpoint.ORIGIN : SignedCheckpoint.decode(start);
  }

  /// Returns the time of the newest entry, or 0 if there is none.
  static long newestMs(Database database) {
    try (RocksIterator entries = database.scan(MailColumn.LOG)) {
      entries.seekToLast();
      return entries.isValid() ? AuditEntry.decode(entries.key(), entries.value()).timeMs() : 0;
    }
  }

  private SignedCheckpoint unsignedCheckpoint(AuditEntry entry) {
    return new SignedCheckpoint(
        entry.sequence(),
        entry.timeMs(),
        entry.hash(),
        signer.key(),
        SignedCheckpoint.ORIGIN.signature());
  }

  /// Returns the total number of entries ever appended.
  long length() {
    return committedHead.sequence();
  }

  /// Adds a message's entry to the batch, chained to the previous entry by its hash.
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
    head = unsignedCheckpoint(entry);
    return entry;
  }

  /// Adds a signed checkpoint to the batch, if the batch has new entries.
  void signCheckpoint(MailBatch batch) throws RocksDBException {
    boolean hasNewEntries = head != committedHead;
    if (hasNewEntries) {
      head = SignedCheckpoint.sign(Kind.END, head.sequence(), head.timeMs(), head.hash(), signer);
      batch.put(CHECKPOINTS, MailKeys.sequence(head.sequence()), head.encode());
    }
  }

  /// Records that the batch with the appended entries was written.
  void commit() {
    committedHead = head;
  }

  /// Discards appended entries that were not written.
  void rollBack() {
    head = committedHead;
  }

  /// Removes old entries up to a checkpoint, and stores a signature of where the log starts now.
  ///
  /// @param latestMs entries after this time were written while the clock was ahead; they expire
  ///   with the entries that follow them
  /// @return whether there may be more to remove
  boolean removeBefore(long cutoffMs, long latestMs) throws RocksDBException {
    SignedCheckpoint lastExpired = null;
    int expired = 0;
    try (RocksIterator rows = database.scan(CHECKPOINTS)) {
      rows.seek(MailKeys.sequence(loadStart(database).sequence() + 1));
      while (rows.isValid() && expired < MAX_EXPIRED_PER_CALL) {
        SignedCheckpoint checkpoint = SignedCheckpoint.decode(rows.value());
        boolean isFromWrongClock = checkpoint.timeMs() > latestMs;
        if (checkpoint.timeMs() < cutoffMs) {
          lastExpired = checkpoint;
          expired++;
        } else if (!isFromWrongClock) {
          break;
        }
        rows.next();
      }
    }
    if (lastExpired == null) {
      return false;
    }
    removeThrough(lastExpired);
    return expired == MAX_EXPIRED_PER_CALL;
  }

  /// Signs a checkpoint as the log's new start, and then deletes everything up to and including it.
  private void removeThrough(SignedCheckpoint last) throws RocksDBException {
    SignedCheckpoint start =
        SignedCheckpoint.sign(Kind.START, last.sequence(), last.timeMs(), last.hash(), signer);
    try (MailBatch batch = new MailBatch(database)) {
      batch.put(LOG_START, SINGLE_ROW_KEY, start.encode());
      batch.write();
    }
    byte[] end = MailKeys.sequence(last.sequence() + 1);
    database.deleteRange(MailColumn.LOG, MailKeys.sequence(0), end);
    database.deleteRange(CHECKPOINTS, MailKeys.sequence(0), end);
  }
}

package dev.parley.node.store.rows;

import dev.parley.node.bus.FilesChanged;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// Collects an atomic write: rows, changes of the Merkle trees, and records to announce.
///
/// Reads don't see the rows of the batch. So before a record is applied that depends on an earlier
/// one of the same batch, [#flushIfTouched] writes the batch.
public final class Batch implements AutoCloseable {

  private final Database database;
  private final SyncIndex index;
  private final RecentMessagesCache recentMessages;
  private final ArrivalLog arrivals;
  private final AuthorChanges authors;
  private final EraserCounts erasers;
  private final WriteBatch rows = new WriteBatch();
  private final Set<Bytes> touched = new HashSet<>();
  private final List<RecordChange> changes = new ArrayList<>();
  private final Set<FileRef> files = new LinkedHashSet<>();
  private final List<Runnable> undoActions = new ArrayList<>();
  private boolean anyFile;
  private Consumer<FilesChanged> filesListener = _ -> {};
  private List<SignedRecord> committing = new ArrayList<>();
  private List<SignedRecord> committed = new ArrayList<>();

  public Batch(Database database, SyncIndex index, RecentMessagesCache recentMessages) {
    this.database = database;
    this.index = index;
    this.recentMessages = recentMessages;
    this.arrivals = new ArrivalLog(database);
    this.authors = new AuthorChanges(database);
    this.erasers = new EraserCounts(database);
  }

  /// Writes the batch if it changes `subject`, so that reads see the changes.
  public void flushIfTouched(Bytes subject) throws RocksDBException {
    if (touched.contains(subject)) {
      write();
    }
  }

  /// Whether the batch changes `subject`.
  public boolean touches(Bytes subject) {
    return touched.contains(subject);
  }

  /// Marks `subject` as changed by the batch.
  public void touch(Bytes subject) {
    touched.add(subject);
  }

  public void put(Column column, byte[] key, byte[] value) throws RocksDBException {
    rows.put(database.handle(column), key, value);
  }

  public void delete(Column column, byte[] key) throws RocksDBException {
    rows.delete(database.handle(column), key);
  }

  /// Deletes the keys from `begin` (inclusive) to `end` (exclusive).
  public void deleteRange(Column column, byte[] begin, byte[] end) throws RocksDBException {
    rows.deleteRange(database.handle(column), begin, end);
  }

  /// Adds a record to the indexes of its domain: by key, by time, by author, and the Merkle tree.
  public void index(SignedRecord record, byte[] keyPrefix, long fingerprint)
      throws RocksDBException {
    byte[] key = record.key().view();
    IndexEntry entry = IndexEntry.of(record, keyPrefix, fingerprint);
    put(Column.seen(record.domain()), key, entry.encode());
    authors.add(entry.author(), entry.bytes());
    put(
        Column.TIMELINE,
        Keys.timeline(record.domain(), record.hlc(), record.key()),
        Keys.fingerprint(fingerprint));
    changes.add(new RecordChange(record.domain(), key, record.hlc(), true));
    committing.add(record);
  }

  /// Adds a record to the arrival log for event streams; the tags say whom it concerns.
  public void arrived(SignedRecord record, long tag, long other) throws RocksDBException {
    arrivals.add(rows, record.domain(), record.key(), Arrival.version(record), tag, other);
  }

  /// Adds a record to the arrival log without tags: no client is notified, but exports still see
  /// it.
  public void arrived(SignedRecord record) throws RocksDBException {
    arrived(record, Tag.NONE, Tag.NONE);
  }

  /// Adds an arrival for a known message or op whose HLC timestamp was lowered.
  public void restamped(SignedRecord record, long tag, long other) throws RocksDBException {
    arrivals.add(rows, record.domain(), record.key(), Arrival.RESTAMPED, tag, other);
  }

  /// Adds an arrival for a message or op that is already stored.
  public void arrived(Domain domain, Hash key, long tag, long other) throws RocksDBException {
    arrivals.add(rows, domain, key, 0, tag, other);
  }

  /// Removes a record from all that [#index] has added it to, and from [DeferredMessages]. Whatever
  /// deletes or replaces a record calls this exactly once.
  public void unindex(Domain domain, Hash key, IndexEntry seen) throws RocksDBException {
    delete(Column.seen(domain), key.view());
    delete(Column.TIMELINE, Keys.timeline(domain, seen.hlc(), key));
    changes.add(new RecordChange(domain, key.view(), seen.hlc(), false));
    authors.add(seen.author(), -seen.bytes());
    if (domain == Domain.MESSAGES) {
      new DeferredMessages(database, this).remove(key, seen);
    }
  }

  /// Changes the bytes that an author stores outside of records.
  void charge(Address author, long bytes) {
    authors.add(author, bytes);
  }

  /// Adjusts the reference count of a tombstone row.
  void adjustTombstoneCount(byte[] row, int change) {
    erasers.add(row, change);
  }

  /// Sets the listener that is called with the changed files after each write.
  public void onFilesChanged(Consumer<FilesChanged> listener) {
    filesListener = listener;
  }

  void fileChanged(FileRef ref) {
    files.add(ref);
  }

  /// Marks the liveness of all files as possibly changed by this batch.
  public void anyFileChanged() {
    anyFile = true;
  }

  /// The bytes that an author stores, with the changes of this batch.
  public long bytesOf(Address author) {
    return authors.bytesOf(author);
  }

  /// Writes the batch atomically.
  public void write() throws RocksDBException {
    try {
      if (rows.count() > 0) {
        authors.addTo(this);
        erasers.addTo(this);
        index.write(rows, changes);
        recentMessages.forget(committing);
        committed.addAll(committing);
      }
      if (anyFile || !files.isEmpty()) {
        filesListener.accept(new FilesChanged(anyFile ? List.of() : List.copyOf(files)));
      }
    } catch (RocksDBException | RuntimeException e) {
      authors.forget();
      throw e;
    } finally {
      clear();
    }
  }

  /// Adds an action that undoes a change in memory if the current rows are rolled back.
  public void onRollBack(Runnable undo) {
    undoActions.add(undo);
  }

  /// Discards the rows that were not written, and undoes what was changed along with them.
  public void rollBack() {
    undoActions.forEach(Runnable::run);
    clear();
    arrivals.rewind();
  }

  /// Discards the rows that were not written.
  public void clear() {
    rows.clear();
    touched.clear();
    changes.clear();
    authors.clear();
    erasers.clear();
    files.clear();
    undoActions.clear();
    anyFile = false;
    committing = new ArrayList<>();
  }

  /// Invalidates the cached recent messages of a chat, because their visibility has changed.
  public void forgetMessages(Hash chat) {
    recentMessages.forget(chat);
  }

  /// The records written since the last call.
  public List<SignedRecord> takeCommitted() {
    List<SignedRecord> taken = committed;
    committed = new ArrayList<>();
    return taken;
  }

  @Override
  public void close() {
    rows.close();
  }
}

package dev.parley.node.store;

import dev.parley.node.bus.FilesChanged;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.purge.Purger;
import dev.parley.node.store.read.StoreReads;
import dev.parley.node.store.read.SyncReads;
import dev.parley.node.store.retention.ExpiryClock;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.write.RecordWrites;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.SignedRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// A store without verticles, for one thread that may block: for simulations and tools.
public final class InlineStore implements AutoCloseable {

  private final Store store;
  private final RecordWrites writes;
  private final Purger purger;
  private final StoreReads reads;
  private final SyncReads sync;
  private final ExpiryClock time;

  InlineStore(
      Store store,
      RecordWrites writes,
      Purger.@Nullable Undo undo,
      StoreReads reads,
      SyncReads sync,
      ExpiryClock time) {
    this.store = store;
    this.writes = writes;
    this.purger = writes.startPurges(undo);
    this.reads = reads;
    this.sync = sync;
    this.time = time;
  }

  /// The outcome of each record, and the records that changed the store.
  public record Applied(List<Outcome> outcomes, List<SignedRecord> committed) {}

  /// Applies records in order, in one write.
  public Applied apply(List<? extends SignedRecord> records, Source source) {
    List<Outcome> outcomes = new ArrayList<>(records.size());
    try {
      for (SignedRecord record : records) {
        outcomes.add(writes.apply(record, source));
      }
      List<SignedRecord> committed = writes.write();
      writes.groups().replayAll();
      for (int i = 0; i < outcomes.size(); i++) {
        outcomes.set(i, writes.groups().afterReplays(records.get(i), outcomes.get(i)));
      }
      return new Applied(outcomes, committed);
    } catch (RocksDBException e) {
      writes.reset();
      throw new StoreException("cannot write: " + e.getMessage(), e);
    }
  }

  /// Sets the listener for changed files. It is called during a write, and must not write.
  public void onFilesChanged(Consumer<FilesChanged> listener) {
    writes.onFilesChanged(listener);
  }

  /// The ops that the next op of a group must name; empty if there is no such group.
  public List<Hash> heads(Hash chat) {
    GroupRow group = new GroupRows(store.database()).row(chat);
    return group == null ? List.of() : group.heads();
  }

  /// The underlying database, for tests.
  Database database() {
    return store.database();
  }

  /// Deletes at most `limit` expired records; returns how many.
  public int expire(int limit) {
    try {
      return writes.expire(limit);
    } catch (RocksDBException e) {
      writes.reset();
      throw new StoreException("cannot expire: " + e.getMessage(), e);
    }
  }

  /// Whether purged records wait for their deletion, or copies of them for a check.
  public boolean isPurging() {
    return purger.isPending();
  }

  /// Deletes or restores one slice of purged records. Returns those that it has restored.
  public List<SignedRecord> purgeStep() {
    try {
      purger.deleteOldUndo();
      purger.step();
      List<SignedRecord> restored = writes.write();
      writes.groups().replayAll();
      return restored;
    } catch (RocksDBException | IOException e) {
      writes.reset();
      purger.rewind();
      throw new StoreException("cannot purge: " + e.getMessage(), e);
    }
  }

  /// Compares the time with the clocks of peers.
  public void compareClocks(PeerClocks clocks) {
    time.compare(clocks);
  }

  /// Runs a store query. The result has the type that the query's documentation specifies.
  public <R> R answer(Query<R> query) {
    return query instanceof SyncQuery<?> ? sync.answer(query) : reads.answer(query);
  }

  /// Closes the store without flushing, to simulate a crash.
  public void kill() {
    writes.close();
    store.kill();
  }

  @Override
  public void close() {
    writes.close();
    store.close();
  }
}

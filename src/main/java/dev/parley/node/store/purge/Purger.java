package dev.parley.node.store.purge;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.group.MemberWrites;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.SignedRecord;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the authorized purges to the store: deletes the records that they cover, and restores
/// those that they no longer cover. It works in short steps, which its owner schedules. Confined to
/// the writer's thread.
public final class Purger {

  private static final Logger LOG = LoggerFactory.getLogger(Purger.class);

  /// The cooldown before a join triggers another restore pass, as a multiple of the last pass's
  /// duration.
  private static final int RESTORE_REST = 10;

  /// Limits the cooldown, since the clock may have jumped during the pass.
  private static final long MAX_RESTORE_REST_MS = 300_000;

  /// Applies a restored record as if it came from a peer.
  public interface Writer {
    Outcome apply(SignedRecord record) throws RocksDBException;
  }

  /// Where purged records are kept.
  ///
  /// @param signatures verifies a record before it is stored again
  public record Undo(UndoFiles files, Predicate<SignedRecord> signatures) {}

  private final Database database;
  private final Batch batch;
  private final RosterRows roster;
  private final PurgeFilter filter;
  private final Eraser eraser;
  private final Writer writer;
  private final @Nullable Undo undo;
  private final LongSupplier nowMs;

  private Purges authorized = Purges.NONE;
  private Purges unswept = Purges.NONE;
  private CompletedPurges swept;
  private @Nullable Sweep sweep;
  private long deleted;

  private @Nullable UndoPass restore;
  private long restoreBeganMs;
  private long restedAtMs;

  /// When the next restore pass is due. One runs at startup, since a crash may have interrupted the
  /// last.
  private long restoreAtMs;

  /// @param undo null to keep no copies of purged records
  public Purger(
      Database database,
      Batch batch,
      InboxRows inbox,
      MemberWrites groups,
      PurgeFilter filter,
      Writer writer,
      @Nullable Undo undo,
      LongSupplier nowMs) {
    this.database = database;
    this.batch = batch;
    this.roster = new RosterRows(database);
    this.filter = filter;
    this.eraser = new Eraser(database, batch, inbox, groups, filter);
    this.writer = writer;
    this.undo = undo;
    this.nowMs = nowMs;
    restoreAtMs = roster.id() == null ? Long.MAX_VALUE : 0;
    swept = CompletedPurges.read(database);
    rosterChanged();
  }

  /// Reloads the purges and account deletions from the roster.
  public void rosterChanged() {
    Purges current = Purges.of(roster);
    if (current.isEmpty() && authorized.isEmpty() && swept.purges().isEmpty()) {
      return;
    }
    Set<Hash> ids = current.ids();
    if (sweep != null && !ids.containsAll(sweep.purges().ids())) {
      sweep = null;
    }
    if (!ids.containsAll(authorized.ids())) {
      restoreAtMs = 0;
    } else if (authorized.coversStrangers()) {
      // A stranger may have joined, whose purged records must then be restored.
      restoreAtMs = Math.min(restoreAtMs, restedAtMs);
    }
    authorized = current;

    Set<Hash> done = new HashSet<>(swept.purges());
    done.retainAll(ids);
    long invalidations = roster.invalidations();
    if (invalidations != swept.invalidations() && authorized.coversStrangers()) {
      // Repeat the purges of strangers, since a user whose add has become unauthorized may have
      // records anywhere.
      current.idsOfStrangerPurges().forEach(done::remove);
      sweep = null;
    }
    setSwept(new CompletedPurges(done, invalidations));
  }

  private void setSwept(CompletedPurges next) {
    CompletedPurges before = swept;
    swept = next;
    unswept = authorized.without(next.purges());
    filter.set(authorized, unswept);
    try {
      if (!next.equals(before)) {
        next.write(database);
      }
    } catch (RocksDBException e) {
      throw new StoreException("cannot write: " + e.getMessage(), e);
    }
  }

  /// Whether [#step] has something to do.
  public boolean hasWork() {
    return !unswept.isEmpty()
        || restore != null
        || undo != null && nowMs.getAsLong() >= restoreAtMs;
  }

  /// Whether purge work is pending, now or after a cooldown.
  public boolean isPending() {
    return hasWork() || undo != null && restoreAtMs != Long.MAX_VALUE;
  }

  /// Deletes or restores one slice. The batch must be empty, and is empty afterwards.
  public void step() throws RocksDBException, IOException {
    if (!unswept.isEmpty()) {
      interruptRestore();
      sweepSlice();
    } else if (hasWork()) {
      restoreSlice();
    }
  }

  /// Restarts the current pass, as is required after a failed step.
  public void rewind() {
    sweep = null;
    interruptRestore();
  }

  private void interruptRestore() {
    if (restore != null) {
      restore = null;
      restoreAtMs = 0;
    }
  }

  private void sweepSlice() throws RocksDBException {
    if (eraser.waitsForReplays()) {
      return;
    }
    if (sweep == null) {
      sweep = new Sweep(database, unswept.nextSweep());
      if (undo != null) {
        undo.files().beginSweep();
      }
    }
    if (!sweep.isDone()) {
      deleted += eraser.erase(sweep.slice(), sweep.purges(), this::save);
    } else {
      Set<Hash> done = new HashSet<>(swept.purges());
      done.addAll(sweep.purges().ids());
      sweep = null;
      setSwept(new CompletedPurges(done, swept.invalidations()));
      LOG.info("deleted {} purged records", deleted);
      deleted = 0;
    }
  }

  private void save(List<SignedRecord> records) {
    if (undo != null) {
      undo.files().save(records);
    }
  }

  private void restoreSlice() throws RocksDBException, IOException {
    if (restore == null) {
      restore = new UndoPass(database, batch, requireNonNull(undo), filter::covers, writer);
      restoreBeganMs = nowMs.getAsLong();
      restoreAtMs = Long.MAX_VALUE;
    }
    if (!restore.isDone()) {
      restore.slice();
    }
    if (restore.isDone()) {
      long now = nowMs.getAsLong();
      restedAtMs = now + Math.min(RESTORE_REST * (now - restoreBeganMs), MAX_RESTORE_REST_MS);
      restoreAtMs = restore.restoredCreate() ? 0 : restoreAtMs;
      if (restore.restored() > 0) {
        LOG.info("restored {} records that no purge covers any more", restore.restored());
      }
      restore = null;
    }
  }

  /// Deletes the undo files that are too old, or whose space is needed.
  public void deleteOldUndo() throws IOException {
    if (undo != null) {
      undo.files().deleteDue(nowMs.getAsLong());
    }
  }

  public void deleteUndo() throws IOException {
    if (undo != null) {
      undo.files().deleteAll();
    }
  }

  public long undoBytes() throws IOException {
    return undo == null ? 0 : undo.files().bytes();
  }
}

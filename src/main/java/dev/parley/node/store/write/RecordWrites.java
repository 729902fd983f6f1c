package dev.parley.node.store.write;

import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.FilesChanged;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.MemberWrites;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.purge.Purger;
import dev.parley.node.store.retention.ExpiryClock;
import dev.parley.node.store.retention.IndexedMessage;
import dev.parley.node.store.retention.Retention;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DeferredMessages;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.node.store.rows.Verdict;
import dev.parley.node.store.rows.Visibility;
import dev.parley.node.store.write.RecordTable.WriteContext;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Validates records and adds them to the write batch. Each record is stored, recognized as a
/// duplicate, or rejected.
///
/// This class applies the rules common to all domains (clock drift, quotas, purges and retention),
/// and delegates the rest to the domain's [RecordTable.Writer]. Confined to the writer's thread.
public final class RecordWrites implements AutoCloseable {

  /// A safety margin for the time between checking a record and assigning its HLC timestamp.
  private static final long UNTIL_STAMPED_MS = 1_000;

  private final Database database;
  private final Batch batch;
  private final RecentMessagesCache recentMessages;
  private final HybridClock clock;
  private final Retention retention;
  private final RosterTracker roster;
  private final PurgeFilter purged;
  private final InboxRows inbox;
  private final MemberWrites members;
  private final ReadMarkWrites reads;
  private final ClientQuotas limits;
  private final Map<Domain, RecordTable.Writer> writers = new EnumMap<>(Domain.class);

  public RecordWrites(
      Database database,
      SyncIndex index,
      RecentMessagesCache recentMessages,
      HybridClock clock,
      Retention retention,
      RosterTracker roster,
      PurgeFilter purged) {
    this.database = database;
    this.purged = purged;
    this.batch = new Batch(database, index, recentMessages);
    this.recentMessages = recentMessages;
    this.clock = clock;
    this.retention = retention;
    this.roster = roster;
    inbox = new InboxRows(database, batch);
    members = new MemberWrites(database, batch, clock, inbox, roster);
    reads = new ReadMarkWrites(database, batch, clock, inbox);
    limits = new ClientQuotas(database, batch, clock, roster);
    WriteContext context = new WriteContext(database, batch, clock, inbox, members);
    for (Domain domain : Domain.values()) {
      writers.put(domain, RecordTable.of(domain).writer(context));
    }
  }

  /// Applies a record, which becomes visible with [#write].
  public Outcome apply(SignedRecord record, Source source) throws RocksDBException {
    if (source == Source.SKIPPED) {
      return defer(record.key());
    }
    if (source == Source.SIBLING) {
      Outcome outcome = apply(record, Source.REPLICA);
      return outcome.refusal() != null || hasEffect(record)
          ? outcome
          : Outcome.refused(record.key(), Refusal.STALE_PREV);
    }
    if (source == Source.REPLICA) {
      if (admissionOf(record) != Admission.ACCEPTABLE) {
        return Outcome.refused(record.key(), Refusal.INVALID);
      }
      clock.observe(record.hlc());
    } else if (isLate(record) && !(record instanceof MemberOp op && members.isStored(op))) {
      // Other nodes would reject the record, and penalize this node for it.
      return Outcome.refused(record.key(), Refusal.STALE);
    }
    if (isPurged(record)) {
      return Outcome.refused(record.key(), Refusal.PURGED);
    }
    if (record instanceof Message message && retention.hasExpired(message)) {
      return Outcome.refused(record.key(), Refusal.EXPIRED);
    }
    Outcome outcome =
        source == Source.REPLICA ? applyInDomain(record, source) : applyAndCharge(record, source);
    if (outcome.status() == Outcome.Status.STORED) {
      retention.stored(record, outcome.hlc());
    }
    return outcome;
  }

  /// Defers the stored copy of a message, which may have been replaced or deleted since the read.
  private Outcome defer(Hash id) throws RocksDBException {
    batch.flushIfTouched(id);
    IndexedMessage held = IndexedMessage.find(database, id);
    if (held == null) {
      return Outcome.refused(id, Refusal.ERASED);
    }
    new DeferredMessages(database, batch).defer(held.message());
    return Outcome.known(id, held.seen().hlc());
  }

  private Outcome applyInDomain(SignedRecord record, Source source) throws RocksDBException {
    return requireNonNull(writers.get(record.domain())).apply(record, source);
  }

  /// Applies a client's record within its author's quotas. Every reader can replay a record, so the
  /// author pays only for one that is newly stored, and for a new op that is rejected, whose check
  /// can be expensive.
  private Outcome applyAndCharge(SignedRecord record, Source source) throws RocksDBException {
    Charge charge = new Charge(clock.nowMs());
    boolean isDue = false;
    try {
      if (limits.check(record, null, charge) instanceof Verdict.Rejected rejected
          && !isStored(record)) {
        return Outcome.refused(record.key(), rejected.reason());
      }
      boolean isNewOp = record instanceof MemberOp op && !members.isStored(op);
      long scanned = members.scannedRows();
      Outcome outcome = applyInDomain(record, source);
      isDue =
          outcome.status() == Outcome.Status.STORED
              || isNewOp && outcome.status() == Outcome.Status.REFUSED;
      if (isDue && record instanceof MemberOp op) {
        limits.chargeWork(op, null, members.scannedRows() - scanned);
      }
      return outcome;
    } finally {
      if (isDue) {
        batch.onRollBack(charge::refund);
      } else {
        charge.refund();
      }
    }
  }

  /// Whether the record, or a newer version of it, is stored.
  private boolean isStored(SignedRecord record) throws RocksDBException {
    batch.flushIfTouched(record.key());
    byte[] seen = database.get(Column.seen(record.domain()), record.key().view());
    if (seen == null) {
      return false;
    }
    RecordTable table = RecordTable.of(record.domain());
    byte[] key = table.rowKey(record.key(), IndexEntry.of(seen));
    byte[] row = requireNonNull(database.get(table.column(), key));
    return requireNonNull(table.decode(key, row)).isAtLeastAsNewAs(record);
  }

  /// Applies the records that a user re-uploads, and returns their outcomes.
  ///
  /// @param fits whether the disk has room for a record
  List<Outcome> reupload(
      @Nullable Address caller,
      List<SignedRecord> records,
      Predicate<SignedRecord> fits,
      FaultIsolation isolation)
      throws RocksDBException {
    return new ReuploadWriter(this, database, batch, limits, requireNonNull(caller), fits)
        .apply(records, isolation);
  }

  /// Applies the rules for a re-uploaded record that hold whoever sends it. It keeps its HLC
  /// timestamp.
  Verdict checkReupload(SignedRecord record) throws RocksDBException {
    if (isPurged(record)) {
      return rejected(Refusal.PURGED);
    }
    if (record instanceof Message message
        && (retention.hasExpired(message)
            || message.signed().originTs() < clock.nowMs() - ReuploadWriter.MAX_AGE_MS)) {
      return rejected(Refusal.EXPIRED);
    }
    return switch (admissionOf(record)) {
      case RESTAMPED, NOT_YET_READ -> rejected(Refusal.INVALID);
      case AGED -> rejected(Refusal.EXPIRED);
      case TOO_NEW -> rejected(Refusal.STALE);
      // Reject a slightly future timestamp, which a peer may send but a client could use to keep
      // the node's clock ahead. One beyond the drift bound does not advance the clock.
      case ACCEPTABLE ->
          rejectIf(
              Hlc.physicalMs(record.hlc()) > clock.nextMs() && !clock.isAhead(record.hlc()),
              Refusal.STALE);
    };
  }

  /// Whether a record's HLC timestamp is further ahead than clocks may drift.
  boolean isAhead(SignedRecord record) {
    return clock.isAhead(record.hlc());
  }

  private Admission admissionOf(SignedRecord record) {
    return Admission.of(
        record,
        clock.nowMs(),
        retention.cutoffMs(record.domain()),
        database.options().network() != null);
  }

  /// Whether this node has the ops that a stored record needs to be shown or applied.
  private boolean hasEffect(SignedRecord record) throws RocksDBException {
    return switch (record.domain()) {
      case MESSAGES -> {
        Message message = (Message) record;
        batch.flushIfTouched(message.chat());
        yield message.kind() == ChatKind.DM || Visibility.isVisible(database, message);
      }
      case FILES -> {
        FileRecord file = (FileRecord) record;
        batch.flushIfTouched(file.chat());
        yield file.kind() == ChatKind.DM
            || file.isWithdrawal()
            || Visibility.isVisible(database, file);
      }
      case MEMBERS -> {
        MemberOp op = (MemberOp) record;
        batch.flushIfTouched(op.chat());
        yield new GroupRows(database).opPosition(op.chat(), op.key()) != null;
      }
      case IDENTITY, READS -> true;
    };
  }

  private boolean isPurged(SignedRecord record) throws RocksDBException {
    if (!purged.covers(record)) {
      return false;
    }
    // Flush first, since the batch may hold the author's join or the group's create op.
    batch.write();
    return purged.covers(record);
  }

  /// Starts applying purges. The caller runs the steps that delete the purged records.
  ///
  /// @param undo null to keep no copies
  public Purger startPurges(Purger.@Nullable Undo undo) {
    Purger.Writer restore = record -> apply(record, Source.REPLICA);
    Purger purger =
        new Purger(
            database,
            batch,
            inbox,
            members,
            purged,
            restore,
            undo,
            () -> retention.confirmedMs().orElseGet(clock::nowMs));
    roster.onChange(_ -> purger.rosterChanged());
    return purger;
  }

  /// Whether the timestamp would be too far from the signed time, for example after the disk was
  /// slow, the machine was suspended, or the clock was set.
  private boolean isLate(SignedRecord record) {
    long distance = Math.abs(clock.nextMs() - record.signed().originTs());
    return distance > Limits.MAX_HLC_DISTANCE_MS - UNTIL_STAMPED_MS;
  }

  /// Removes read positions in the future, which would mark new messages as read.
  public void removeImpossible(ExpiryClock time) throws RocksDBException {
    // If the database has a stored time, only records after it can be affected.
    long latest = time.latestAtStartMs();
    reads.removeImpossible(time.isNew() ? 0 : latest, latest);
    write();
  }

  /// Writes the applied records and returns those that changed the store.
  public List<SignedRecord> write() throws RocksDBException {
    batch.write();
    roster.publish();
    return batch.takeCommitted();
  }

  /// Sets the listener for changed files, which runs on the writer's thread after each write.
  public void onFilesChanged(Consumer<FilesChanged> listener) {
    batch.onFilesChanged(listener);
  }

  /// Sets whether the files and large messages of clients are rejected.
  void setDiskLow(boolean isLow) {
    limits.setDiskLow(isLow);
  }

  /// The writer of groups, which replays need.
  public MemberWrites groups() {
    return members;
  }

  /// Deletes at most `limit` expired records; returns how many.
  public int expire(int limit) throws RocksDBException {
    Retention.Expired expired = retention.expire(batch, inbox, limit);
    batch.write();
    expired.chats().forEach(recentMessages::forget);
    retention.storeTime();
    return expired.count();
  }

  /// The time until records can next expire.
  long msToNextExpiry() {
    return retention.msToNextHour();
  }

  long nowMs() {
    return clock.nowMs();
  }

  /// Writes the applied records, which the next [#write] returns.
  void flush() throws RocksDBException {
    batch.write();
  }

  /// Undoes all that was applied since the last flush, after a record's rules have thrown. Unlike
  /// [#reset], it relies on a working database, and restarts neither replays nor the expiry.
  void rollBack() {
    batch.rollBack();
    inbox.forget();
    members.loadPendingReplays();
  }

  /// Discards a failed batch. Returns the records that were written before the failure.
  public List<SignedRecord> reset() {
    batch.clear();
    inbox.forget();
    members.discardPostponed();
    retention.rewind();
    return batch.takeCommitted();
  }

  @Override
  public void close() {
    retention.storeTimeBeforeClosing();
    batch.close();
  }
}

package dev.parley.node.store;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.LogRecovery;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.db.Workers;
import dev.parley.node.store.events.EventVerticle;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.integrity.IntegrityVerticle;
import dev.parley.node.store.purge.CompletedPurges;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.purge.PurgedFiles;
import dev.parley.node.store.purge.PurgedRows;
import dev.parley.node.store.purge.Purger;
import dev.parley.node.store.purge.UndoFiles;
import dev.parley.node.store.read.ReaderVerticle;
import dev.parley.node.store.read.StoreReads;
import dev.parley.node.store.read.SyncReads;
import dev.parley.node.store.retention.ExpiryClock;
import dev.parley.node.store.retention.ReclaimableSpace;
import dev.parley.node.store.retention.Retention;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.RecordCounts;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.node.store.write.ClientQuotas;
import dev.parley.node.store.write.RecordSalvage;
import dev.parley.node.store.write.RecordWrites;
import dev.parley.node.store.write.WriterVerticle;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The store of a node: the database, the Merkle trees, and the verticles that serve them.
public final class Store implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Store.class);

  private final StoreOptions options;
  private final Database database;
  private final RecordCounts counts;
  private final SyncIndex index;
  private final Retention retention;
  private final HybridClock clock;
  private final RecentMessagesCache recent = new RecentMessagesCache();
  private final StoreHealth health;
  private final ExpiryClock expiryClock;
  private final AtomicInteger queued = new AtomicInteger();
  private final RosterTracker roster;
  private final PurgeFilter purged;
  private final StoreReads reads;
  private final SyncReads sync;
  private final List<String> deployments = new ArrayList<>();
  private @Nullable MessageConsumer<PeerClocks> clocks;
  private Purger.@Nullable Undo undo;

  private Store(
      StoreOptions options,
      Database database,
      SyncIndex index,
      InstantSource time,
      ExpiryClock expiryClock,
      StoreHealth health) {
    this.options = options;
    this.database = database;
    this.index = index;
    this.counts = index.counts();
    this.health = health;
    this.expiryClock = expiryClock;
    this.clock = new HybridClock(time);
    this.roster = new RosterTracker(database, time.millis());
    this.retention = Retention.of(database, roster, expiryClock);
    health.setLimits(this::limits);
    this.purged = new PurgeFilter(database);
    this.reads =
        new StoreReads(
            database,
            counts,
            recent,
            queued,
            health,
            roster,
            time::millis,
            expiryClock::nowMs,
            purged);
    this.sync = new SyncReads(database, index, retention::cutoffMs, purged);
  }

  /// Opens the database, loads the trees and restores the clock. Blocks on disk I/O.
  ///
  /// @throws StoreException if the directory cannot be used, with an explanation for the operator
  public static Store open(StoreOptions options, InstantSource time) {
    return open(options, time, System::nanoTime);
  }

  /// Opens the store with an injected monotonic clock.
  public static Store open(StoreOptions options, InstantSource time, LongSupplier nanoTime) {
    Database database = Database.open(options, Column.LAYOUT);
    try {
      StoreHealth health = new StoreHealth();
      long newest = Hlc.physicalMs(Keys.newest(database, Domain.MESSAGES, Long.MAX_VALUE));
      ExpiryClock expiryClock =
          new ExpiryClock(database, time, nanoTime, newest, health.warnings());
      ArrivalLog.begin(database);
      Store store =
          new Store(options, database, SyncIndex.open(database), time, expiryClock, health);
      store.recover();
      store.restoreClock();
      store.removeImpossible();
      return store;
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private StoreCondition.Limits limits() {
    return new StoreCondition.Limits(
        retention.days(Domain.MESSAGES),
        retention.days(Domain.FILES),
        ClientQuotas.largestFile(roster.current(), options));
  }

  /// Recovers records from a corrupt log, and logs warnings if some are missing.
  private void recover() {
    LogRecovery recovery = database.recovery();
    try (RecordSalvage rescue = new RecordSalvage(database, index, recent)) {
      if (recovery.each(batch -> rescue.batch(batch, database::family))) {
        rescue.write();
        CompletedPurges.forget(database);
        recovery.finish();
        LOG.warn("recovered the readable part of the damaged log: {}", rescue.summary());
      }
    } catch (RocksDBException e) {
      throw new StoreException("cannot write: " + e.getMessage(), e);
    }
    if (database.lacksWrites()) {
      long missing = Math.max(0, recovery.acknowledged().records() - counts.total());
      database.damage().setMissing(missing);
    }
    database.damage().warnings().forEach(warning -> LOG.error("{}", warning.detail()));
    database.setRecordCount(counts.total());
  }

  /// Sets the clock to the newest stored timestamp, ignoring those too far in the future.
  private void restoreClock() {
    long latest = Hlc.of(clock.nowMs() + Limits.MAX_DRIFT_MS, Hlc.MAX_LOGICAL);
    for (Domain domain : Domain.values()) {
      clock.observe(Keys.newest(database, domain, latest));
    }
  }

  private void removeImpossible() {
    try (RecordWrites writes = writes()) {
      writes.removeImpossible(expiryClock);
    } catch (RocksDBException e) {
      throw new StoreException("cannot remove read positions: " + e.getMessage(), e);
    }
  }

  /// Lets the store keep copies of purged records, so that a purge can be undone. Call it before
  /// the store is deployed.
  ///
  /// @param signatures verifies a record before it is stored again
  public void keepPurged(UndoFiles files, Predicate<SignedRecord> signatures) {
    undo = new Purger.Undo(files, signatures);
  }

  /// The files whose purge can be undone.
  public @Nullable PurgedFiles purgedFiles() {
    return undo == null ? null : new PurgedFiles(undo.files());
  }

  /// Whether no record is known to be lost or unreadable, and no purge is under way.
  public boolean isSettled() {
    return database.damage().isSound() && !purged.isHiding();
  }

  /// Deploys the writer and the readers.
  public Future<Void> deploy(Vertx vertx, Addresses addresses) {
    AtomicBoolean feedIsWaiting = new AtomicBoolean();
    WriterVerticle writer =
        new WriterVerticle(
            options, addresses, database, writes(), undo, queued, feedIsWaiting, health);
    roster.onChange(changed -> vertx.eventBus().publish(addresses.roster(), changed));
    clocks = expiryClock.listen(vertx, addresses);
    return vertx
        .deployVerticle(writer, Workers.options(addresses.writer(), 1))
        .onSuccess(deployments::add)
        .compose(_ ->
            vertx.deployVerticle(
                () -> new ReaderVerticle(addresses, reads, sync),
                Workers.options(addresses.reader(), options.readers())))
        .onSuccess(deployments::add)
        .compose(_ ->
            vertx.deployVerticle(
                new EventVerticle(addresses, database, clock, feedIsWaiting),
                Workers.options(addresses.events(), 1)))
        .onSuccess(deployments::add)
        .compose(_ ->
            vertx.deployVerticle(
                new IntegrityVerticle(
                    database, addresses, clock.nowMs(), IntegrityVerticle.FIRST_ROUND_MS),
                Workers.options(addresses.reader() + ".integrity", 1)))
        .onSuccess(deployments::add)
        .mapEmpty();
  }

  /// The store for one thread, without verticles; the caller closes it instead of this store.
  public InlineStore inline() {
    return new InlineStore(this, writes(), undo, reads, sync, expiryClock);
  }

  private RecordWrites writes() {
    return new RecordWrites(database, index, recent, clock, retention, roster, purged);
  }

  /// Undeploys the verticles, after the writer has finished accepted records.
  public Future<Void> undeploy(Vertx vertx) {
    Future<Void> silent = clocks == null ? Future.succeededFuture() : clocks.unregister();
    return silent.compose(_ -> undeploy(vertx, deployments));
  }

  /// Undeploys in reverse order.
  public static Future<Void> undeploy(Vertx vertx, List<String> deployments) {
    List<Future<Void>> undeployed = new ArrayList<>();
    for (int i = deployments.size() - 1; i >= 0; i--) {
      undeployed.add(vertx.undeploy(deployments.get(i)));
    }
    deployments.clear();
    return Future.join(undeployed).mapEmpty();
  }

  /// Repairs the records of a node that is not running.
  ///
  /// @param always repair even without damage, to create all indexes again
  /// @param out receives a report
  /// @return whether a new database was built
  public static boolean repair(StoreOptions options, boolean always, Consumer<String> out) {
    return Repair.database(options, Column.LAYOUT, RecordSalvage::new, always, out);
  }

  /// The node's clock, which assigns timestamps to local records.
  public HybridClock clock() {
    return clock;
  }

  /// Records that records are missing: the node has run before, but its database is empty.
  public void markRecordsMissing() {
    database.damage().setMissing(0);
  }

  public StoreHealth health() {
    return health;
  }

  public RosterTracker roster() {
    return roster;
  }

  Database database() {
    return database;
  }

  public StoreReads reads() {
    return reads;
  }

  public RecordCounts counts() {
    return counts;
  }

  /// Compacts all tables of a store that is not deployed. Blocks.
  ///
  /// @param percent receives the progress
  public void compact(IntConsumer percent) {
    try {
      ReclaimableSpace.freeAll(database, () -> false, percent);
      ReclaimableSpace.add(database, -ReclaimableSpace.bytes(database));
      PurgedRows.add(database, -PurgedRows.count(database));
    } catch (RocksDBException e) {
      throw new StoreException("cannot compact: " + e.getMessage(), e);
    }
  }

  void kill() {
    database.kill();
  }

  @Override
  public void close() {
    database.close();
  }
}

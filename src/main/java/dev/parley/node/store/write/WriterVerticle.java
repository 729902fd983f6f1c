package dev.parley.node.store.write;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.Compaction;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DiskGuard;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.db.Workers;
import dev.parley.node.store.db.WriteQueue;
import dev.parley.node.store.group.GroupReplayQueue;
import dev.parley.node.store.purge.PurgeSchedule;
import dev.parley.node.store.purge.Purger;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The single writer of the database. Records from clients, gossip and sync all reach it over the
/// event bus, with their signatures already verified.
///
/// It runs on one worker thread and uses group commit: all queued submissions share a write batch
/// and, if required, one fsync. After the write it publishes the committed records, wakes the event
/// feed, and passes the records of this node's clients to gossip.
public final class WriterVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(WriterVerticle.class);

  private static final DeliveryOptions LOCAL = new DeliveryOptions().setLocalOnly(true);

  /// The byte limit of the write queue, which the largest records could otherwise grow to
  /// gigabytes.
  private static final long MAX_QUEUED_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private final StoreOptions options;
  private final Addresses addresses;
  private final RecordWrites writes;
  private final Purger.@Nullable Undo undo;
  private final AtomicInteger queued;
  private final AtomicBoolean feedIsWaiting;
  private final StoreHealth health;
  private final Database database;
  private final DiskGuard disk;
  private final DiskReserve reserve;
  private final FaultIsolation isolation;

  /// The keys of the records in the open batch that clients of this node have written.
  private final Set<Hash> stamped = new HashSet<>();

  private MessageConsumer<Submission> consumer;
  private MessageConsumer<Compaction.Request> compactions;
  private MessageConsumer<Void> cursors;
  private WriteQueue<Submission> queue;
  private GroupReplayQueue replays;
  private Expiry expiry;
  private PurgeSchedule purges;

  /// @param feedIsWaiting set by the event feed when it wants to be woken by the next write
  public WriterVerticle(
      StoreOptions options,
      Addresses addresses,
      Database database,
      RecordWrites writes,
      Purger.@Nullable Undo undo,
      AtomicInteger queued,
      AtomicBoolean feedIsWaiting,
      StoreHealth health) {
    this.options = options;
    this.addresses = addresses;
    this.writes = writes;
    this.undo = undo;
    this.queued = queued;
    this.feedIsWaiting = feedIsWaiting;
    this.health = health;
    this.database = database;
    this.disk = new DiskGuard(options, database, health);
    this.reserve = new DiskReserve(database, health);
    this.isolation = new FaultIsolation(writes);
  }

  @Override
  public Future<?> start() {
    disk.start(vertx);
    writes.onFilesChanged(changed -> vertx.eventBus().publish(addresses.filesChanged(), changed));
    purges = new PurgeSchedule(vertx, writes.startPurges(undo), health, new AfterPurgeStep());
    replays =
        new GroupReplayQueue(
            vertx,
            addresses.writer(),
            database,
            writes.groups(),
            health.warnings(),
            this::replayed);
    replays.schedulePending();
    expiry = new Expiry(vertx, addresses.writer(), database, writes);
    expiry.schedule(Expiry.FIRST_RUN_MS);
    queue = new WriteQueue<>(context, bounds(), queued, disk, health, this::commit);
    queue.useReserveFor(submission -> submission.records().stream().anyMatch(reserve::admits));
    consumer = vertx.eventBus().<Submission>consumer(addresses.writer()).handler(queue::add);
    compactions =
        vertx
            .eventBus()
            .consumer(addresses.compaction(), ask -> ask.reply(expiry.answer(ask.body())));
    cursors =
        vertx
            .eventBus()
            .consumer(
                addresses.newestArrival(),
                ask -> ask.reply(requireNonNull(ArrivalLog.last(database)).exportCursor(database)));
    return Future.all(
        consumer.completion(),
        cursors.completion(),
        compactions.completion(),
        purges.start(addresses.purged()));
  }

  @Override
  public Future<?> stop() {
    return consumer
        .unregister()
        .onComplete(_ -> queue.stop())
        .eventually(cursors::unregister)
        .eventually(compactions::unregister)
        .eventually(purges::stop)
        .eventually(replays::stop)
        .eventually(expiry::stop)
        .onComplete(_ -> writes.close())
        .compose(_ -> Workers.afterQueuedTasks(context));
  }

  /// Starts the next expiry now, instead of at its time. The future completes at its end.
  public Future<Void> expireNow() {
    return Future.future(ended -> context.runOnContext(_ -> expiry.runNow().onComplete(ended)));
  }

  private WriteQueue.Bounds<Submission> bounds() {
    return new WriteQueue.Bounds<>(
        submission -> submission.records().size(),
        options.queueLimit(),
        Submission::bytes,
        MAX_QUEUED_BYTES,
        true);
  }

  private void commit(List<Message<Submission>> taken) {
    List<Outcomes> outcomes;
    List<SignedRecord> committed;
    disk.writing();
    writes.setDiskLow(health.isDiskLow());
    try {
      outcomes = apply(taken.stream().map(Message::body).toList());
      committed = writes.write();
      reply(taken, outcomes, false);
      announce(committed);
      if (anyDurable(taken)) {
        disk.syncNow();
      }
      health.recovered();
    } catch (RocksDBException | RuntimeException e) {
      fail(taken, e);
      return;
    }
    reply(taken, outcomes, true);
    health.stored(committed.stream().filter(record -> record.domain() == Domain.MESSAGES).count());
    expiry.stored(committed.stream().filter(record -> record.domain().expires()).count());
    replays.schedulePending();
    purges.wake();
  }

  private void replayed() {
    // A replay can add messages to the arrival log, which the streams of committed messages follow.
    vertx.eventBus().publish(addresses.committed(), new Committed(List.of()));
    wakeEventFeed();
    purges.wake();
  }

  private void announce(List<SignedRecord> committed) {
    if (!committed.isEmpty()) {
      vertx.eventBus().publish(addresses.committed(), new Committed(committed));
      wakeEventFeed();
      publish(addresses.committedOps(), committed, record -> record instanceof MemberOp);
      publish(addresses.stamped(), committed, record -> stamped.contains(record.key()));
    }
    stamped.clear();
  }

  private void publish(String address, List<SignedRecord> all, Predicate<SignedRecord> filter) {
    List<SignedRecord> records = all.stream().filter(filter).toList();
    if (!records.isEmpty()) {
      vertx.eventBus().publish(address, new Committed(records));
    }
  }

  private void wakeEventFeed() {
    if (!feedIsWaiting.getAndSet(false)) {
      return;
    }
    try {
      vertx.eventBus().send(addresses.arrivals(), null, LOCAL);
    } catch (RejectedExecutionException _) {
      // A closing Vert.x stops all verticles at once. The write has succeeded nevertheless.
      LOG.debug("the event feed has stopped before the writer");
    }
  }

  private List<Outcomes> apply(List<Submission> submissions) throws RocksDBException {
    List<Outcome> all =
        isolation.together((runner, outcomes) -> {
          for (Submission submission : submissions) {
            apply(submission, runner, outcomes);
          }
        });
    List<Outcomes> bySubmission = new ArrayList<>(submissions.size());
    int end = 0;
    for (Submission submission : submissions) {
      int start = end;
      end += submission.records().size();
      bySubmission.add(new Outcomes(all.subList(start, end)));
    }
    return bySubmission;
  }

  private void apply(Submission submission, FaultIsolation.Runner runner, List<Outcome> outcomes)
      throws RocksDBException {
    if (submission.source().isClient()) {
      submission.records().forEach(record -> stamped.add(record.key()));
    }
    if (submission.source() == Submission.Source.DEVICE) {
      outcomes.addAll(
          writes.reupload(submission.caller(), submission.records(), this::fits, isolation));
      return;
    }
    for (SignedRecord record : submission.records()) {
      outcomes.add(
          fits(record)
              ? runner.run(record, () -> writes.apply(record, submission.source()))
              : Outcome.refused(record.key(), Refusal.DISK_FULL));
    }
  }

  private boolean fits(SignedRecord record) {
    return !disk.isFull() || reserve.admits(record);
  }

  private static boolean anyDurable(List<Message<Submission>> taken) {
    return taken.stream().anyMatch(message -> message.body().untilDurable());
  }

  private void reply(List<Message<Submission>> taken, List<Outcomes> outcomes, boolean durable) {
    for (int i = 0; i < taken.size(); i++) {
      if (taken.get(i).body().untilDurable() == durable) {
        reply(taken.get(i), outcomes.get(i));
      }
    }
  }

  /// Replies to a submission. Sync is told of a full disk even if some ops were stored in the
  /// reserve.
  private void reply(Message<Submission> request, Outcomes outcomes) {
    if (disk.isFull()
        && request.body().source() == Submission.Source.REPLICA
        && outcomes.outcomes().stream().anyMatch(one -> one.refusal() == Refusal.DISK_FULL)) {
      queue.refuseAll(List.of(request));
    } else {
      request.reply(outcomes);
    }
  }

  private void fail(List<Message<Submission>> taken, Exception e) {
    // Only a bug needs a stack trace.
    LOG.error("cannot write: {}", e.getMessage(), e instanceof RuntimeException ? e : null);
    announce(writes.reset());
    disk.failed("the store cannot write: " + e.getMessage());
    queue.refuseAll(taken);
  }

  private final class AfterPurgeStep implements PurgeSchedule.Listener {

    @Override
    public void stepped() throws RocksDBException {
      disk.writing();
      announce(writes.write());
      replays.schedulePending();
    }

    @Override
    public void finished() {
      expiry.freeSpace();
    }

    @Override
    public void failed() {
      announce(writes.reset());
    }
  }
}

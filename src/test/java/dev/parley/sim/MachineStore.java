package dev.parley.sim;

import dev.parley.libp2p.Loop;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.replication.verification.RecordStore;
import dev.parley.node.store.InlineStore;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The store of a machine, as slow as a real one: reads take a while, submissions wait for the
/// writer, and a sync comes later. It also does what a network may do to gossip: records come
/// twice, and later ones before earlier ones.
final class MachineStore implements RecordStore {

  private static final int MOST_READ_MILLIS = 4;
  private static final int MOST_WRITE_MILLIS = 6;
  private static final int MOST_PURGE_MILLIS = 200;
  private static final int SYNC_MILLIS = 100;
  private static final int MOST_LATE_MILLIS = 8_000;
  private static final int EXPIRED_AT_ONCE = 10;
  private static final long EXPIRY_MILLIS = 60_000;

  /// As a node does, for work that did not come through its queue.
  private static final long PURGE_CHECK_MILLIS = 10_000;

  /// Hears of what the store did.
  interface Listener {

    void committed(List<SignedRecord> records, Source source);

    /// Records of clients, acknowledged, and safe from a loss of power now.
    void durable(List<SignedRecord> acknowledged);
  }

  private record Job(
      List<? extends SignedRecord> records, Source source, Promise<List<Outcome>> answer) {}

  private final Loop loop;
  private final InlineStore store;
  private final Disk disk;
  private final boolean syncAlways;
  private final double disorder;
  private final Listener listener;
  private final ArrayDeque<Job> waiting = new ArrayDeque<>();
  private List<SignedRecord> unsynced = new ArrayList<>();
  private boolean syncing;
  private boolean purgeScheduled;
  private boolean overloaded;

  /// @param syncAlways whether each write is synced at once
  /// @param disorder the chance that a submission comes late, and the chance that it comes twice
  MachineStore(
      Loop loop,
      InlineStore store,
      Disk disk,
      boolean syncAlways,
      double disorder,
      Listener listener) {
    this.loop = loop;
    this.store = store;
    this.disk = disk;
    this.syncAlways = syncAlways;
    this.disorder = disorder;
    this.listener = listener;
    loop.every(EXPIRY_MILLIS, this::expire);
    loop.every(PURGE_CHECK_MILLIS, this::schedulePurge);
    schedulePurge();
  }

  /// Slowly, so that writes and crashes come between the steps.
  private void schedulePurge() {
    if (!purgeScheduled && store.isPurging()) {
      purgeScheduled = true;
      loop.schedule(1 + loop.random().nextInt(MOST_PURGE_MILLIS), this::purge);
    }
  }

  private void purge() {
    purgeScheduled = false;
    int files = disk.undoFiles();
    listener.committed(store.purgeStep(), Source.REPLICA);
    if (disk.undoFiles() < files) {
      // The store syncs its log before it deletes a file.
      sync();
    }
    schedulePurge();
  }

  private void expire() {
    if (store.expire(EXPIRED_AT_ONCE) == EXPIRED_AT_ONCE) {
      loop.execute(this::expire);
    }
  }

  /// A store that refuses half of all work, or does not any more.
  void overload(boolean overloaded) {
    this.overloaded = overloaded;
  }

  @Override
  public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
    return query(query);
  }

  <A> Future<A> query(Query<A> query) {
    if (refuses()) {
      return Future.failedFuture("overloaded");
    }
    Promise<A> promise = Promise.promise();
    loop.schedule(loop.random().nextInt(MOST_READ_MILLIS), () -> answer(query, promise));
    return promise.future();
  }

  private <T> void answer(Query<T> query, Promise<T> promise) {
    promise.complete(store.answer(query));
  }

  @Override
  public Future<List<Outcome>> submit(List<SignedRecord> records) {
    if (refuses()) {
      return Future.failedFuture("the writer's queue is full");
    }
    if (isDisorderly()) {
      later(() -> enqueue(records, Source.REPLICA));
    }
    if (isDisorderly()) {
      Promise<List<Outcome>> promise = Promise.promise();
      later(() -> enqueue(records, Source.REPLICA).onComplete(promise));
      return promise.future();
    }
    return enqueue(records, Source.REPLICA);
  }

  /// A record of a client.
  Future<Outcome> submitLocal(SignedRecord record, Source source) {
    if (refuses()) {
      return Future.failedFuture("the writer's queue is full");
    }
    return enqueue(List.of(record), source).map(outcomes -> outcomes.getFirst());
  }

  private boolean refuses() {
    return overloaded && loop.random().nextBoolean();
  }

  private boolean isDisorderly() {
    return disorder > 0 && loop.random().nextDouble() < disorder;
  }

  private void later(Runnable task) {
    loop.schedule(loop.random().nextInt(MOST_LATE_MILLIS), task);
  }

  private Future<List<Outcome>> enqueue(List<? extends SignedRecord> records, Source source) {
    Promise<List<Outcome>> promise = Promise.promise();
    waiting.add(new Job(records, source, promise));
    if (waiting.size() == 1) {
      loop.schedule(loop.random().nextInt(MOST_WRITE_MILLIS), this::drain);
    }
    return promise.future();
  }

  private void drain() {
    List<Job> taken = new ArrayList<>(waiting);
    waiting.clear();
    List<Runnable> answers = new ArrayList<>();
    while (!taken.isEmpty()) {
      Source source = taken.getFirst().source();
      List<Job> together = taken.stream().takeWhile(job -> job.source() == source).toList();
      answers.addAll(apply(together, source));
      taken = taken.subList(together.size(), taken.size());
    }
    if (syncAlways) {
      sync();
    } else if (!syncing) {
      syncing = true;
      loop.schedule(SYNC_MILLIS, this::sync);
    }
    answers.forEach(Runnable::run);
    schedulePurge();
  }

  private List<Runnable> apply(List<Job> jobs, Source source) {
    List<SignedRecord> records = new ArrayList<>();
    jobs.forEach(job -> records.addAll(job.records()));
    InlineStore.Applied applied = store.apply(records, source);
    listener.committed(applied.committed(), source);
    List<Runnable> answers = new ArrayList<>();
    int from = 0;
    for (Job job : jobs) {
      int to = from + job.records().size();
      List<Outcome> outcomes = List.copyOf(applied.outcomes().subList(from, to));
      if (source != Source.REPLICA && isPromised(job.records().getFirst(), outcomes.getFirst())) {
        unsynced.add(job.records().getFirst().withHlc(outcomes.getFirst().hlc()));
      }
      answers.add(() -> job.answer().complete(outcomes));
      from = to;
    }
    return answers;
  }

  /// A join of somebody who is in already is answered as known, and not stored.
  private boolean isPromised(SignedRecord record, Outcome outcome) {
    boolean mayBeJoin = record instanceof MemberOp && isPrivate();
    return mayBeJoin ? outcome.status() == Outcome.Status.STORED : outcome.refusal() == null;
  }

  private void sync() {
    syncing = false;
    disk.sync();
    List<SignedRecord> safe = unsynced;
    unsynced = new ArrayList<>();
    listener.durable(safe);
  }

  /// Records of clients that were acknowledged since the last sync.
  List<SignedRecord> unsynced() {
    return unsynced;
  }

  @Override
  public void compareClocks(PeerClocks clocks) {
    store.compareClocks(clocks);
  }

  @Override
  public boolean isPrivate() {
    return store.answer(new Query.CurrentRoster()).id() != null;
  }

  @Override
  public long cutoffMs(Domain domain) {
    return store.answer(new SyncQuery.Cutoff(domain)).cutoffMs();
  }

  @Override
  public long nowMs() {
    return loop.wallClock();
  }
}

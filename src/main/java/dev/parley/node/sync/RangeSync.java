package dev.parley.node.sync;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.base.async.AsyncLoop;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.sync.RangeTask.Action;
import dev.parley.node.sync.wire.ShortDigests;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/// The initiator's side of sync for one domain. Compares the root of its Merkle tree with a peer's,
/// and descends into the ranges that differ, until each range is small enough for a sketch or one
/// node has nothing in it. Memory does not depend on the size of the store or of the difference. A
/// session that ends early loses nothing, since the next one finds the finished ranges equal.
final class RangeSync {

  /// The maximum number of retries of failed ranges in smaller parts, which recover the records
  /// around a corrupt block.
  static final int MAX_RETRIES = 256;

  /// A range whose digest cannot be read is not split below this.
  private static final long MIN_RETRIED_MILLIS = 1_000;

  private final Replica replica;
  private final SyncChannel channel;
  private final Domain domain;
  private final WorkerPool workers;
  private final SessionStats.Listener listener;
  private final SessionStats stats;
  private final Bytes nonce;
  private RangeTasks tasks = new RangeTasks();
  @LateInit private SyncContext context;
  private int retries;

  RangeSync(
      Replica replica,
      SyncChannel channel,
      Domain domain,
      Random random,
      WorkerPool workers,
      SessionStats.Listener listener) {
    this.replica = replica;
    this.channel = channel;
    this.domain = domain;
    this.workers = workers;
    this.listener = listener;
    this.stats = new SessionStats(domain, channel, listener);
    this.nonce = SyncRequest.Hello.newNonce(random);
  }

  /// The result so far, also after a failure.
  SyncReport report() {
    return stats.report();
  }

  /// Reconciles the domain. If a range fails, the others are finished before the future fails.
  Future<SyncReport> run() {
    long cutoffMs = replica.cutoffMs(Domain.MESSAGES);
    Range kept = domain == Domain.FILES ? Range.ALL.since(replica.cutoffMs(domain)) : Range.ALL;
    // Pipeline both requests to save a round trip; the peer clips the range to the session's span.
    Future<SyncResponse.Hello> hello = channel.ask(new SyncRequest.Hello(nonce, cutoffMs));
    Future<SyncResponse.Digests> all = channel.ask(new SyncRequest.Digests(domain, List.of(kept)));
    return hello
        .compose(greeted -> begin(cutoffMs, kept, greeted, all))
        .compose(
            _ -> AsyncLoop.whileTrue(() -> !tasks.isEmpty() && !stats.isOverdue(), this::runNext))
        .compose(_ -> finish());
  }

  private Future<Void> begin(
      long cutoffMs, Range kept, SyncResponse.Hello greeted, Future<SyncResponse.Digests> theirs) {
    listener.peerClock(greeted.edgeMs() + Limits.LIVE_EDGE_MS);
    Bytes salt = ShortKeys.salt(nonce, greeted.nonce());
    context = new SyncContext(replica, channel, workers, domain, salt, stats);
    Span span =
        new Span(Math.max(cutoffMs, greeted.cutoffMs()), greeted.edgeMs(), replica.isPrivate());
    Range range = span.in(domain).intersect(kept);
    List<RangeTask> all = List.of(RangeTask.compare(range, false));
    return compare(all, theirs)
        .compose(_ -> withoutExpiredFiles(range))
        .onSuccess(_ -> stats.equal(tasks.isEmpty()))
        .recover(failure -> retry(all, failure));
  }

  /// Clips the range to both nodes' file retention. Hello has only the message cutoff, so the file
  /// cutoff is requested lazily, when the digests differ.
  private Future<Void> withoutExpiredFiles(Range compared) {
    if (domain != Domain.FILES || tasks.isEmpty()) {
      return Future.succeededFuture();
    }
    return channel
        .ask(new SyncRequest.Cutoff(domain))
        .compose(theirs -> {
          Range both = compared.since(theirs.cutoffMs());
          if (both.equals(compared)) {
            return Future.succeededFuture();
          }
          tasks = new RangeTasks();
          return compare(List.of(RangeTask.compare(both, false)));
        });
  }

  private Future<SyncReport> finish() {
    if (!tasks.isEmpty()) {
      stats.unfinished();
      stats.differs(tasks.missing(), tasks.surplus());
    }
    return stats.result();
  }

  private Future<Void> runNext() {
    List<RangeTask> taken = tasks.take();
    List<RangeTask> batch = taken.getFirst().action() == Action.SPLIT ? parts(taken) : taken;
    return run(batch).recover(failure -> retry(batch, failure));
  }

  private Future<Void> run(List<RangeTask> batch) {
    return switch (batch.getFirst().action()) {
      case COMPARE, SPLIT -> compare(ascending(batch));
      case SKETCH -> sketch(batch);
      case STREAM -> stream(batch);
      case OFFER -> offer(batch.getFirst());
    };
  }

  private static List<RangeTask> parts(List<RangeTask> wholes) {
    List<RangeTask> parts = new ArrayList<>();
    for (RangeTask whole : wholes) {
      List<Range> split = whole.range().split();
      if (split.size() == 1) {
        throw new MalformedException("digests", "count several records at one position");
      }
      split.forEach(part -> parts.add(RangeTask.compare(part, false)));
    }
    return parts;
  }

  private static List<RangeTask> ascending(List<RangeTask> batch) {
    return batch.stream().sorted(Comparator.comparing(task -> task.range().from())).toList();
  }

  private static List<Range> ranges(List<RangeTask> batch) {
    return batch.stream().map(RangeTask::range).toList();
  }

  private Future<Void> compare(List<RangeTask> batch) {
    return compare(batch, channel.ask(new SyncRequest.Digests(domain, ranges(batch))));
  }

  /// Both nodes compute their digests at the same time.
  private Future<Void> compare(List<RangeTask> batch, Future<SyncResponse.Digests> theirs) {
    return context
        .read(new SyncQuery.Digests(domain, ranges(batch)))
        .compose(own ->
            theirs.map(answer -> {
              addDifferences(batch, ShortDigests.of(own.digests(), nonce), answer.digests());
              return null;
            }));
  }

  private void addDifferences(
      List<RangeTask> batch, List<RangeDigest> own, List<RangeDigest> theirs) {
    if (theirs.size() != batch.size()) {
      throw new MalformedException("digests", "are not as many as were asked for");
    }
    for (int i = 0; i < batch.size(); i++) {
      if (!own.get(i).equals(theirs.get(i)) && !batch.get(i).range().isEmpty()) {
        tasks.add(batch.get(i).differs(own.get(i).count(), theirs.get(i).count()));
      }
    }
  }

  private Future<Void> sketch(List<RangeTask> batch) {
    long records = batch.stream().mapToLong(task -> task.own() + task.theirs()).sum();
    return new SketchPhase(context, ranges(ascending(batch)), records)
        .run(RangeTask.estimate(batch));
  }

  private Future<Void> stream(List<RangeTask> batch) {
    List<RangeStream> streams = batch.stream().map(task -> new RangeStream(context, task)).toList();
    return RequestWindow.run(SyncContext.MAX_IN_FLIGHT, RangeStream.all(streams, stats::isOverdue))
        .onSuccess(_ -> streams.forEach(stream -> stream.rest().ifPresent(tasks::add)));
  }

  private Future<Void> offer(RangeTask task) {
    return PushPhase.ofRange(context, task.range()).onSuccess(_ -> stats.differs(0, task.own()));
  }

  /// Isolates a failure by retrying a batch's ranges individually, and a single range in parts. A
  /// range that cannot be split is abandoned. Failures of more than one request end the comparison.
  private Future<Void> retry(List<RangeTask> failed, Throwable failure) {
    if (!(failure instanceof Unavailable)) {
      return Future.failedFuture(failure);
    }
    if (++retries > MAX_RETRIES || failed.size() == 1 && isSmallest(failed.getFirst())) {
      stats.failed(failure);
    } else if (failed.size() == 1) {
      parts(failed).forEach(tasks::add);
    } else {
      failed.forEach(task -> tasks.add(RangeTask.compare(task.range(), true)));
    }
    return Future.succeededFuture();
  }

  private static boolean isSmallest(RangeTask task) {
    return task.action() == Action.COMPARE
        ? task.range().millis() < MIN_RETRIED_MILLIS
        : Math.max(task.own(), task.theirs()) <= 1;
  }
}

package dev.parley.sync;

import dev.parley.bus.DayDigest;
import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.bus.SyncQuery.Span;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.replica.Replica;
import dev.parley.replica.WorkerPool;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The asking side of version 2. Compares the days of a domain with a peer, streams days of which
 * almost nothing is here, and finds the differences of the others by sketches.
 */
final class DaySync {

  private final Replica replica;
  private final SyncChannel channel;
  private final Domain domain;
  private final Progress progress;
  private final WorkerPool workers;
  private final SessionStats.Listener listener;
  private final SessionStats stats;
  private final Bytes nonce;
  private SyncContext context;
  private List<DayDigest> theirs;

  /** Whether the peer supports the {@link CompactEncoding}. */
  private boolean compact = true;

  /** Days that were empty here and streamed completely. Any record still missing was refused. */
  private final Set<Integer> complete = new HashSet<>();

  DaySync(
      Replica replica,
      SyncChannel channel,
      Domain domain,
      Random random,
      Progress progress,
      WorkerPool workers,
      SessionStats.Listener listener) {
    this.replica = replica;
    this.channel = channel;
    this.domain = domain;
    this.progress = progress;
    this.workers = workers;
    this.listener = listener;
    this.stats = new SessionStats(domain, channel, listener);
    this.nonce = SyncRequest.Hello.newNonce(random);
  }

  /** The result so far, also after a failure. */
  SyncReport report() {
    return stats.report();
  }

  Future<SyncReport> run() {
    long cutoffMs = replica.cutoffMs();
    // Both at once, to save a round trip: the second answer uses the span of the first.
    Future<SyncAnswer.Hello> hello = channel.ask(new SyncRequest.Hello(nonce, cutoffMs));
    Future<SyncAnswer.Days> days = channel.ask(new SyncRequest.BriefDays(domain));
    return hello
        .compose(
            greeted -> {
              listener.peerClock(greeted.edgeMs() + SyncServer.LIVE_EDGE_MS);
              context = begin(cutoffMs, greeted);
              return days.map(SyncAnswer.Days::days).recover(this::askForFullDigests);
            })
        .compose(
            answer -> {
              theirs = answer;
              return ownDays();
            })
        .compose(this::compare)
        .map(done -> stats.report());
  }

  /** Other implementations need not support the compact encoding. */
  private Future<List<DayDigest>> askForFullDigests(Throwable failure) {
    if (!(failure instanceof Libp2pException error) || error.reason() != Reason.UNSUPPORTED) {
      return Future.failedFuture(failure);
    }
    compact = false;
    return channel
        .ask(new SyncRequest.Days(domain))
        .map(answer -> CompactEncoding.of(answer.days(), context.salt()));
  }

  private SyncContext begin(long cutoffMs, SyncAnswer.Hello greeted) {
    Bytes salt = ShortKeys.salt(nonce, greeted.nonce());
    Span span = new Span(Math.max(cutoffMs, greeted.cutoffMs()), greeted.edgeMs()).in(domain);
    return new SyncContext(replica, channel, workers, progress, domain, salt, span, stats);
  }

  private Future<List<DayDigest>> ownDays() {
    return replica
        .ask(new SyncQuery.Days(domain, context.span()))
        .map(found -> CompactEncoding.of(found.days(), context.salt()));
  }

  private Future<List<DayDifference>> compareAgain() {
    return ownDays().map(own -> DayDifference.between(own, theirs));
  }

  private Future<Void> compare(List<DayDigest> own) {
    List<DayDifference> differences = DayDifference.between(own, theirs);
    if (differences.isEmpty()) {
      stats.equal();
      return Future.succeededFuture();
    }
    return markTail(own, differences).compose(marked -> exchange(differences));
  }

  /**
   * A node that was offline misses only newer records than it has. Then it is cheaper to stream the
   * rest of its newest day than to sketch it; if more is missing, the sketch afterwards finds it.
   */
  private Future<Void> markTail(List<DayDigest> own, List<DayDifference> differences) {
    int newest = own.stream().mapToInt(DayDigest::day).max().orElse(-1);
    DayDifference tail =
        differences.stream().filter(one -> one.day() == newest).findFirst().orElse(null);
    if (!compact || tail == null || !tail.mayBeTail() || mark(tail) != null) {
      return Future.succeededFuture();
    }
    return replica
        .ask(new SyncQuery.Newest(domain, context.span()))
        .map(
            found -> {
              // The records of the day may have expired since they were counted.
              if (!found.position().isEmpty()) {
                progress.save(domain, newest, new Progress.Mark(found.position(), tail.own()));
              }
              return null;
            });
  }

  private Future<Void> exchange(List<DayDifference> differences) {
    List<DayDifference> streamed = toStream(differences);
    if (streamed.isEmpty()) {
      return sketch(differences);
    }
    boolean resumed = streamed.stream().anyMatch(day -> mark(day) != null);
    return stream(streamed)
        .compose(done -> compareAgain())
        .compose(left -> resumed ? streamAgain(left) : sketch(left));
  }

  /** A mark may come from a peer that left out most of a day. Then the day is streamed again. */
  private Future<Void> streamAgain(List<DayDifference> differences) {
    List<DayDifference> streamed = toStream(differences);
    return streamed.isEmpty()
        ? sketch(differences)
        : stream(streamed).compose(done -> compareAgain()).compose(this::sketch);
  }

  private List<DayDifference> toStream(List<DayDifference> differences) {
    return differences.stream()
        .filter(day -> day.isWorthStreaming() || mark(day) != null)
        .sorted(DayDifference.NEWEST_FIRST)
        .toList();
  }

  /** Where to resume the stream of a day; null if what was stored before is not here any more. */
  private Progress.Mark mark(DayDifference day) {
    Progress.Mark mark = progress.load(domain, day.day());
    return mark != null && day.canResumeAt(mark.count()) ? mark : null;
  }

  /** If the peer does not support streams, sketches find the same differences more slowly. */
  private Future<Void> stream(List<DayDifference> days) {
    List<DayStream> streams = new ArrayList<>();
    List<DayStream> ofEmptyDays = new ArrayList<>();
    for (DayDifference day : days) {
      DayStream stream = new DayStream(context, day.theirs(), mark(day));
      streams.add(stream);
      if (day.own() == 0) {
        ofEmptyDays.add(stream);
      }
    }
    return Pipeline.run(SyncContext.MAX_IN_FLIGHT, DayStream.all(streams))
        .onSuccess(
            done ->
                ofEmptyDays.stream()
                    .filter(DayStream::isComplete)
                    .forEach(stream -> complete.add(stream.day())))
        .recover(StreamChannel::unlessUnsupported);
  }

  private Future<Void> sketch(List<DayDifference> all) {
    List<DayDifference> differences = new ArrayList<>();
    for (DayDifference day : all) {
      if (compact && day.isForPeer()) {
        // The peer will stream it, which costs both nodes much less than a sketch and a push.
        stats.differs(0, (int) day.size());
      } else if (!complete.contains(day.day())) {
        differences.add(day);
      }
    }
    Future<Void> done = Future.succeededFuture();
    for (List<DayDifference> group : DayDifference.groups(differences)) {
      List<Integer> days = group.stream().map(DayDifference::day).toList();
      long estimate = DayDifference.estimate(group);
      done = done.compose(before -> new SketchPhase(context, days, compact).run(estimate));
    }
    return done;
  }
}

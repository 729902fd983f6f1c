package dev.parley.node.http.api;

import dev.parley.base.Backoff;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.WriterClient;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Submits ops, and holds back the outcome of one whose group is being replayed. It polls the
/// writer with exponential backoff, for about five seconds. Confined to one Vert.x context.
public final class ReplayWaiter {

  private static final Backoff BACKOFF = new Backoff(10, 2_560);

  private final Vertx vertx;
  private final int maxWaiting;
  private int waiting;

  /// @param maxWaiting how many ops may wait; further ones fail with [Refusal#GROUP_BUSY]. Anybody
  ///   can create a slow group, whose ops must not starve other requests
  public ReplayWaiter(Vertx vertx, int maxWaiting) {
    this.vertx = vertx;
    this.maxWaiting = maxWaiting;
  }

  public Future<Outcome> submit(WriterClient writer, MemberOp op, boolean untilDurable) {
    return submitOne(() -> writer.submit(op, untilDurable));
  }

  Future<Outcome> submitOne(Supplier<Future<Outcome>> submit) {
    return submit(() -> submit.get().map(List::of)).map(outcomes -> outcomes.getFirst());
  }

  /// Submits records together, and all of them again while one of them waits for a replay.
  Future<List<Outcome>> submit(Supplier<Future<List<Outcome>>> submit) {
    return submit
        .get()
        .compose(first -> {
          if (!isBusy(first) || waiting >= maxWaiting) {
            return Future.succeededFuture(first);
          }
          waiting++;
          return poll(submit, first, 0).andThen(_ -> waiting--);
        });
  }

  private Future<List<Outcome>> poll(
      Supplier<Future<List<Outcome>>> submit, List<Outcome> before, int polls) {
    long pauseMs = BACKOFF.delay(polls);
    return vertx
        .timer(pauseMs)
        .compose(_ -> submit.get())
        .map(now ->
            IntStream.range(0, now.size()).mapToObj(i -> merge(before.get(i), now.get(i))).toList())
        .compose(outcomes ->
            isBusy(outcomes) && pauseMs < BACKOFF.maxMillis()
                ? poll(submit, outcomes, polls + 1)
                : Future.succeededFuture(outcomes));
  }

  private static Outcome merge(Outcome before, Outcome now) {
    if (before.refusal() == null) {
      return before;
    }
    // The writer knows the op from the first attempt, but for the client it is new.
    return now.refusal() == null ? Outcome.stored(now.key(), now.hlc()) : now;
  }

  private static boolean isBusy(List<Outcome> outcomes) {
    return outcomes.stream().anyMatch(outcome -> outcome.refusal() == Refusal.GROUP_BUSY);
  }
}

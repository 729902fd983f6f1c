package dev.parley.http.api;

import dev.parley.bus.Outcome;
import dev.parley.bus.Refusal;
import dev.parley.bus.WriterClient;
import dev.parley.protocol.MemberOp;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * Submits ops, and holds back the outcome of one whose group is being replayed. It polls the writer
 * with exponential backoff, for about five seconds. For one context.
 */
public final class ReplayWaiter {

  private static final long FIRST_PAUSE_MS = 10;
  private static final long LAST_PAUSE_MS = 2_560;

  private final Vertx vertx;
  private final int maxWaiting;
  private int waiting;

  /**
   * @param maxWaiting how many ops may wait; further ones get {@link Refusal#GROUP_BUSY} at once.
   *     Anybody can make a slow group, and its ops must not take the place of all other requests.
   */
  public ReplayWaiter(Vertx vertx, int maxWaiting) {
    this.vertx = vertx;
    this.maxWaiting = maxWaiting;
  }

  public Future<Outcome> submit(WriterClient writer, MemberOp op, boolean untilDurable) {
    return writer
        .submit(op, untilDurable)
        .compose(
            first -> {
              if (first.refusal() != Refusal.GROUP_BUSY || waiting >= maxWaiting) {
                return Future.succeededFuture(first);
              }
              waiting++;
              return poll(writer, op, untilDurable, FIRST_PAUSE_MS).andThen(done -> waiting--);
            });
  }

  private Future<Outcome> poll(
      WriterClient writer, MemberOp op, boolean untilDurable, long pauseMs) {
    return vertx
        .timer(pauseMs)
        .compose(paused -> writer.submit(op, untilDurable))
        .compose(
            outcome -> {
              if (outcome.refusal() == Refusal.GROUP_BUSY && pauseMs < LAST_PAUSE_MS) {
                return poll(writer, op, untilDurable, 2 * pauseMs);
              }
              // The writer knows the op from the first attempt, but for the client it is new.
              return Future.succeededFuture(
                  outcome.refusal() == null ? Outcome.stored(op.key(), outcome.hlc()) : outcome);
            });
  }
}

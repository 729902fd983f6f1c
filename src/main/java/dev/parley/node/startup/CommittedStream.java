package dev.parley.node.startup;

import dev.parley.base.netty.NettyContext;
import dev.parley.node.MissedMessagesException;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads committed messages from the store's arrival log, at most one page ahead of the reader. A
 * slow reader therefore neither delays the writer nor fills the heap.
 *
 * <p>Any thread may call the methods. The handlers run on the context that created the stream.
 */
final class CommittedStream implements ReadStream<SignedMessage> {

  private static final long RETRY_MILLIS = 1_000;
  private static final long FINISH_MILLIS = 5_000;

  private final Vertx vertx;
  private final Context context;
  private final Addresses addresses;
  private final Promise<Void> closed = Promise.promise();
  private final MessageConsumer<Committed> commits;
  private final AtomicLong demand = new AtomicLong(Long.MAX_VALUE);
  private volatile @Nullable Handler<SignedMessage> handler;
  private final AtomicReference<Handler<Throwable>> exceptionHandler = new AtomicReference<>();
  private final AtomicReference<Handler<Void>> endHandler = new AtomicReference<>();

  // These fields are confined to the context.
  private final Deque<SignedMessage> page = new ArrayDeque<>();
  private Future<String> cursor;
  private long retryTimer = -1;
  private boolean reading;
  private boolean finishing;
  private boolean mayHaveMore = true;

  CommittedStream(Vertx vertx, Addresses addresses) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.addresses = addresses;
    cursor = request(addresses.newestArrival(), null);
    commits = vertx.eventBus().consumer(addresses.committed());
    // Vert.x unregisters the consumer when the reader's verticle is undeployed.
    commits.endHandler(closed::tryComplete);
    commits.handler(commit -> context.runOnContext(turn -> wake()));
    closed().onComplete(result -> commits.unregister());
    closed().onComplete(ended -> notifyEnd(), this::notifyFailure);
  }

  private <T> Future<T> request(String address, @Nullable Object body) {
    return vertx.eventBus().<T>request(address, body).map(Message::body);
  }

  @Override
  public CommittedStream handler(@Nullable Handler<SignedMessage> handler) {
    this.handler = handler;
    if (handler == null) {
      endHandler.set(null);
      closed.tryComplete();
    } else {
      scheduleDrain();
    }
    return this;
  }

  @Override
  public CommittedStream exceptionHandler(@Nullable Handler<Throwable> handler) {
    exceptionHandler.set(handler);
    if (handler != null && closed().failed()) {
      notifyFailure(closed().cause());
    }
    return this;
  }

  @Override
  public CommittedStream endHandler(Handler<Void> handler) {
    endHandler.set(handler);
    if (closed().succeeded()) {
      notifyEnd();
    }
    return this;
  }

  @Override
  public CommittedStream pause() {
    demand.set(0);
    return this;
  }

  @Override
  public CommittedStream resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public CommittedStream fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("amount must not be negative");
    }
    demand.updateAndGet(before -> before + Math.min(amount, Long.MAX_VALUE - before));
    scheduleDrain();
    return this;
  }

  Future<Void> closed() {
    return closed.future();
  }

  /** Delivers the remaining messages, and ends. The future completes on the caller's context. */
  Future<Void> finish() {
    context.runOnContext(turn -> {
      finishing = true;
      wake();
    });
    long timeout =
        vertx.setTimer(
            FINISH_MILLIS,
            timer ->
                closed.tryFail(
                    new MissedMessagesException("the node closed before all messages were read")));
    return Future.fromCompletionStage(
            closed().otherwiseEmpty().toCompletionStage(), vertx.getOrCreateContext())
        .onComplete(done -> vertx.cancelTimer(timeout));
  }

  private void wake() {
    mayHaveMore = true;
    drain();
  }

  private void scheduleDrain() {
    context.runOnContext(turn -> drain());
  }

  private void drain() {
    while (!closed().isComplete()) {
      Handler<SignedMessage> target = handler;
      if (page.isEmpty()) {
        readPage();
        return;
      }
      if (target == null || demand.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
        return;
      }
      try {
        target.handle(page.remove());
      } catch (RuntimeException e) {
        NettyContext.of(context).reportException(e);
      }
    }
  }

  private void readPage() {
    if (finishing && !reading && !mayHaveMore) {
      closed.tryComplete();
    }
    if (reading || !mayHaveMore) {
      return;
    }
    reading = true;
    mayHaveMore = false;
    cursor
        .<Query.Arrivals.Page>compose(
            after -> request(addresses.reader(), new Query.Arrivals(after)))
        .onComplete(read -> context.runOnContext(turn -> pageRead(read)));
  }

  private void pageRead(AsyncResult<Query.Arrivals.Page> read) {
    reading = false;
    if (read.failed()) {
      if (finishing
          && read.cause() instanceof ReplyException reply
          && reply.failureType() == ReplyFailure.NO_HANDLERS) {
        // Vert.x has undeployed the store first, since the application did not call Parley.close.
        closed.tryComplete();
      } else if (cursor.succeeded() && isTransient(read.cause())) {
        mayHaveMore = true;
        vertx.cancelTimer(retryTimer);
        retryTimer = vertx.setTimer(RETRY_MILLIS, timer -> wake());
      } else {
        closed.tryFail(read.cause());
      }
    } else if (read.result().cursor() == null) {
      closed.tryFail(
          new MissedMessagesException(
              "the position of the stream is no longer in the arrival log"));
    } else {
      cursor = Future.succeededFuture(read.result().cursor());
      mayHaveMore |= read.result().more();
      page.addAll(new Committed(read.result().records()).messages());
      drain();
    }
  }

  /** Whether the store is only busy, or is restarting in another process of the cluster. */
  private static boolean isTransient(Throwable failure) {
    return Refusal.of(failure) == Refusal.OVERLOADED
        || (failure instanceof ReplyException reply
            && reply.failureType() != ReplyFailure.RECIPIENT_FAILURE);
  }

  private void notifyEnd() {
    Handler<Void> target = endHandler.getAndSet(null);
    if (target != null) {
      context.runOnContext(target);
    }
  }

  private void notifyFailure(Throwable failure) {
    Handler<Throwable> target =
        Objects.requireNonNullElse(
            exceptionHandler.getAndSet(null), NettyContext.of(context)::reportException);
    context.runOnContext(turn -> target.handle(failure));
  }
}

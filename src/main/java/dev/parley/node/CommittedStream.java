package dev.parley.node;

import dev.parley.base.netty.NettyContext;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads committed messages from the store's arrival log, a page at a time and only on demand. A
 * slow reader therefore neither holds up the writer nor fills the heap.
 *
 * <p>Any thread may call the methods. The handlers run on the context that created the stream.
 */
final class CommittedStream implements ReadStream<SignedMessage> {

  private static final long RETRY_MILLIS = 1_000;

  private final Vertx vertx;
  private final Context context;
  private final Addresses addresses;
  private final Set<CommittedStream> open;
  private final MessageConsumer<Committed> commits;
  private final AtomicLong demand = new AtomicLong(Long.MAX_VALUE);
  private volatile Handler<SignedMessage> handler;
  private volatile Handler<Throwable> exceptionHandler;
  private volatile Handler<Void> endHandler;

  // These fields are confined to the context.
  private final Deque<SignedMessage> page = new ArrayDeque<>();
  private Future<String> cursor;
  private boolean reading;
  private boolean mayHaveMore = true;

  /**
   * @param open the node's streams; this one is a member until it ends
   */
  CommittedStream(Vertx vertx, Addresses addresses, Set<CommittedStream> open) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.addresses = addresses;
    this.open = open;
    cursor = request(addresses.newestArrival(), null);
    commits = vertx.eventBus().consumer(addresses.committed());
    open.add(this);
    // Vert.x unregisters the consumer when the reader's verticle is undeployed.
    commits.endHandler(unregistered -> end());
    commits.handler(commit -> context.runOnContext(turn -> wake()));
  }

  private <T> Future<T> request(String address, Object body) {
    return vertx.eventBus().<T>request(address, body).map(Message::body);
  }

  @Override
  public CommittedStream handler(Handler<SignedMessage> handler) {
    this.handler = handler;
    if (handler == null) {
      close();
    } else {
      scheduleDrain();
    }
    return this;
  }

  @Override
  public CommittedStream exceptionHandler(Handler<Throwable> handler) {
    exceptionHandler = handler;
    return this;
  }

  @Override
  public CommittedStream endHandler(Handler<Void> handler) {
    endHandler = handler;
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

  /** Ends the stream, without the messages that were not requested yet. */
  void end() {
    Handler<Void> ended = endHandler;
    if (close() && ended != null) {
      context.runOnContext(ended);
    }
  }

  private boolean close() {
    boolean wasOpen = open.remove(this);
    if (wasOpen) {
      commits.unregister();
    }
    return wasOpen;
  }

  private void wake() {
    mayHaveMore = true;
    drain();
  }

  private void scheduleDrain() {
    context.runOnContext(turn -> drain());
  }

  private void drain() {
    for (Handler<SignedMessage> target = handler;
        target != null && demand.get() > 0 && open.contains(this);
        target = handler) {
      if (page.isEmpty()) {
        readPage();
        return;
      }
      demand.updateAndGet(left -> Math.max(0, left - 1));
      try {
        target.handle(page.remove());
      } catch (RuntimeException e) {
        // Vert.x reports the exception, and the stream continues with the next message.
        scheduleDrain();
        throw e;
      }
    }
  }

  private void readPage() {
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
      if (cursor.succeeded() && isTransient(read.cause())) {
        vertx.setTimer(RETRY_MILLIS, timer -> wake());
      } else {
        fail(read.cause());
      }
    } else if (read.result().cursor() == null) {
      fail(new MissedMessagesException());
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

  private void fail(Throwable failure) {
    Handler<Throwable> failed =
        Objects.requireNonNullElse(exceptionHandler, NettyContext.of(context)::reportException);
    if (close()) {
      failed.handle(failure);
    }
  }
}

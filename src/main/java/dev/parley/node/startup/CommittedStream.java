package dev.parley.node.startup;

import dev.parley.base.netty.NettyContext;
import dev.parley.node.MessageWithCursor;
import dev.parley.node.MissedMessagesException;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.SignedRecord;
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
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads committed messages from the store's arrival log, at most one page ahead of the reader. A
/// slow reader therefore neither delays the writer nor fills the heap. The stream skips a message
/// whose author may not write in its group, and has the writer defer it until an op authorizes it.
///
/// Any thread may call the methods. The handlers run on the context that created the stream.
final class CommittedStream<T> implements ReadStream<T> {

  private record Item(SignedMessage message, String cursor) implements MessageWithCursor {}

  private static final long RETRY_MILLIS = 1_000;
  private static final long FINISH_MILLIS = 5_000;

  private final Vertx vertx;
  private final Context context;
  private final Addresses addresses;
  private final Function<Item, T> view;

  /// Whether the reader stores a cursor, and so can get the remaining messages later.
  private final boolean isResumable;

  private final Promise<Void> closed = Promise.promise();
  private final MessageConsumer<Committed> commits;
  private final AtomicLong demand = new AtomicLong(Long.MAX_VALUE);
  private volatile @Nullable Handler<T> handler;
  private final AtomicReference<Handler<Throwable>> exceptionHandler = new AtomicReference<>();
  private final AtomicReference<Handler<Void>> endHandler = new AtomicReference<>();

  // These fields are confined to the context.
  private final Deque<Item> page = new ArrayDeque<>();
  private Future<@Nullable String> cursor;
  private long retryTimer = -1;
  private boolean reading;
  private boolean finishing;
  private boolean mayHaveMore = true;

  /// Opens a stream that starts at the end of the arrival log.
  static CommittedStream<SignedMessage> fromNow(Vertx vertx, Addresses addresses) {
    Future<@Nullable String> newest =
        vertx.eventBus().<String>request(addresses.newestArrival(), null).map(Message::body);
    return new CommittedStream<>(vertx, addresses, newest, Item::message, false);
  }

  /// Opens a stream that starts after a cursor, or with null at the start of the arrival log.
  static CommittedStream<MessageWithCursor> after(
      Vertx vertx, Addresses addresses, @Nullable String cursor) {
    return new CommittedStream<>(
        vertx, addresses, Future.succeededFuture(cursor), item -> item, true);
  }

  private CommittedStream(
      Vertx vertx,
      Addresses addresses,
      Future<@Nullable String> start,
      Function<Item, T> view,
      boolean isResumable) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.addresses = addresses;
    this.view = view;
    this.isResumable = isResumable;
    cursor = start;
    commits = vertx.eventBus().consumer(addresses.committed());
    // Vert.x unregisters the consumer when the reader's verticle is undeployed.
    commits.endHandler(closed::tryComplete);
    commits.handler(_ -> context.runOnContext(_ -> wake()));
    closed().onComplete(_ -> commits.unregister());
    closed().onComplete(_ -> notifyEnd(), this::notifyFailure);
  }

  @Override
  public CommittedStream<T> handler(@Nullable Handler<T> handler) {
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
  public CommittedStream<T> exceptionHandler(@Nullable Handler<Throwable> handler) {
    exceptionHandler.set(handler);
    if (handler != null && closed().failed()) {
      notifyFailure(closed().cause());
    }
    return this;
  }

  @Override
  public CommittedStream<T> endHandler(Handler<Void> handler) {
    endHandler.set(handler);
    if (closed().succeeded()) {
      notifyEnd();
    }
    return this;
  }

  @Override
  public CommittedStream<T> pause() {
    demand.set(0);
    return this;
  }

  @Override
  public CommittedStream<T> resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public CommittedStream<T> fetch(long amount) {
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

  /// Ends the stream. Unless it is resumable, it first delivers the remaining messages. The future
  /// completes on the caller's context.
  Future<Void> finish() {
    if (isResumable) {
      closed.tryComplete();
      return Future.succeededFuture();
    }
    context.runOnContext(_ -> {
      finishing = true;
      wake();
    });
    long timeout =
        vertx.setTimer(
            FINISH_MILLIS,
            _ ->
                closed.tryFail(
                    new MissedMessagesException("the node closed before all messages were read")));
    return Future.fromCompletionStage(
            closed().otherwiseEmpty().toCompletionStage(), vertx.getOrCreateContext())
        .onComplete(_ -> vertx.cancelTimer(timeout));
  }

  private void wake() {
    mayHaveMore = true;
    drain();
  }

  private void scheduleDrain() {
    context.runOnContext(_ -> drain());
  }

  private void drain() {
    if (handler == null && !finishing) {
      // A read could fail before the reader, on another thread, has set its exception handler.
      return;
    }
    while (!closed().isComplete()) {
      Handler<T> target = handler;
      if (page.isEmpty()) {
        readPage();
        return;
      }
      if (target == null || demand.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
        return;
      }
      try {
        target.handle(view.apply(page.remove()));
      } catch (Throwable e) {
        // If a resumable stream went on, the next stored cursor would skip this message.
        if (!(isResumable && closed.tryFail(e))) {
          NettyContext.of(context).reportException(e);
        }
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
        .compose(after ->
            vertx
                .eventBus()
                .<Query.Arrivals.Page>request(addresses.reader(), new Query.Arrivals(after)))
        .map(Message::body)
        .compose(read -> deferHidden(read).map(read))
        .onComplete(read -> context.runOnContext(_ -> pageRead(read)));
  }

  /// Has the writer remember the hidden messages of a page, before any cursor moves past them. For
  /// a cursor that the reader stores, that must survive a power failure.
  private Future<Void> deferHidden(Query.Arrivals.Page read) {
    List<SignedRecord> hidden =
        read.entries().stream()
            .filter(Query.Arrivals.Entry::isHidden)
            .map(Query.Arrivals.Entry::record)
            .toList();
    if (hidden.isEmpty()) {
      return Future.succeededFuture();
    }
    Submission skipped = new Submission(hidden, Submission.Source.SKIPPED, isResumable);
    return vertx.eventBus().request(addresses.writer(), skipped).mapEmpty();
  }

  private void pageRead(AsyncResult<Query.Arrivals.Page> read) {
    reading = false;
    if (read.failed()) {
      readFailed(read.cause());
    } else if (read.result().cursor() == null) {
      closed.tryFail(
          new MissedMessagesException(
              "the cursor is from another node, from before a restore, or more than a million"
                  + " records old. Call committed(null) to read all that the node still has in its"
                  + " arrival log, and skip the messages whose key() you already have"));
    } else {
      cursor = Future.succeededFuture(read.result().cursor());
      mayHaveMore |= read.result().more();
      for (Query.Arrivals.Entry entry : read.result().entries()) {
        if (entry.isHidden()) {
          // If its op has arrived since the read, the writer has logged the message again.
          mayHaveMore = true;
        } else if (entry.record() instanceof SignedMessage message) {
          page.add(new Item(message, entry.cursor()));
        }
      }
      drain();
    }
  }

  private void readFailed(Throwable failure) {
    boolean isStoreUndeployed =
        failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
    if (finishing && isStoreUndeployed) {
      // Vert.x has undeployed the store first, since the application did not call Parley.close.
      closed.tryComplete();
    } else if (cursor.succeeded() && isTransient(failure)) {
      mayHaveMore = true;
      vertx.cancelTimer(retryTimer);
      retryTimer = vertx.setTimer(RETRY_MILLIS, _ -> wake());
    } else {
      closed.tryFail(failure);
    }
  }

  /// Whether the store is only busy, cannot write at the moment, or is restarting in another
  /// process of the cluster.
  private static boolean isTransient(Throwable failure) {
    Refusal refusal = Refusal.of(failure);
    return refusal == Refusal.OVERLOADED
        || refusal == Refusal.DISK_FULL
        || refusal == Refusal.UNAVAILABLE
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
    context.runOnContext(_ -> target.handle(failure));
  }
}

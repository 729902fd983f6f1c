package dev.parley.client.events;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.netty.NettyContext;
import dev.parley.client.ClosedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.events.LiveEventRecords.CheckpointImpl;
import dev.parley.client.events.LiveEventRecords.InterruptedImpl;
import dev.parley.client.http.RetryDelay;
import dev.parley.client.http.SignedRequests;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Exposes an [EventSource] as a Vert.x stream, passing each event through an [EventMapper]. It
/// applies backpressure by reading more only after all buffered events were handled. Any thread may
/// call it; handlers run on the stream's context.
public final class EventStream<T> implements ReadStream<T> {

  private final NettyContext context;
  private final SignedRequests requests;
  private final EventSource source;
  private final EventMapper<T> mapper;

  /// The events not mapped yet, from at most one chunk of the response.
  private final Deque<LiveEvent> waiting = new ArrayDeque<>();

  /// The mapped items not delivered yet, from at most one event.
  private final Queue<T> results = new ArrayDeque<>();

  private @Nullable Handler<T> handler;
  private @Nullable Handler<Throwable> exceptionHandler;
  private @Nullable Handler<Void> endHandler;
  private long demand = Long.MAX_VALUE;
  private boolean delivering;
  private boolean reading;
  private boolean mapping;
  private boolean isWoken;
  private volatile boolean ended;

  /// Whether the first event has arrived, which fixes the position from which the stream has no
  /// gaps.
  private boolean started;

  /// The cursor of the last event that was mapped.
  private @Nullable String cursor;

  /// The last event whose mapping has failed temporarily.
  private @Nullable LiveEvent retried;

  @LateInit private RetryDelay backoff;

  /// Completes when the stream loses its handler or ends; null while it has no handler.
  private @Nullable Promise<Void> released;

  /// @param after the cursor of the last event that the program has handled, null to begin now
  public EventStream(
      Context context, SignedRequests requests, @Nullable String after, EventMapper<T> mapper) {
    this.context = NettyContext.of(context);
    this.requests = requests;
    this.source = new EventSource(requests, after, mapper::isRecoverable);
    this.cursor = after;
    this.mapper = mapper;
    mapper.attach(this::wake);
  }

  private void wake() {
    try {
      onContext(() -> isWoken = true);
    } catch (RejectedExecutionException vertxIsClosed) {
      ended = true;
    }
  }

  @Override
  public EventStream<T> handler(@Nullable Handler<T> handler) {
    return onContext(() -> {
      this.handler = handler;
      if (handler == null) {
        release();
      } else if (released == null) {
        endWhenClosed();
      }
    });
  }

  private void endWhenClosed() {
    released = Promise.promise();
    requests.whenClosed(() -> context.runOnContext(_ -> end()), released.future());
    context.closeWithContext(
        () -> {
          end();
          return Future.succeededFuture();
        },
        released.future());
  }

  private void release() {
    source.close();
    if (released != null) {
      released.complete();
      released = null;
    }
  }

  @Override
  public EventStream<T> pause() {
    return onContext(() -> demand = 0);
  }

  @Override
  public EventStream<T> resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public EventStream<T> fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("the amount to fetch must not be negative");
    }
    return onContext(
        () -> demand = Long.MAX_VALUE - demand < amount ? Long.MAX_VALUE : demand + amount);
  }

  @Override
  public EventStream<T> exceptionHandler(Handler<Throwable> handler) {
    return onContext(() -> exceptionHandler = handler);
  }

  /// The stream ends when the client or its Vert.x is closed, or its verticle is undeployed.
  @Override
  public EventStream<T> endHandler(Handler<Void> handler) {
    return onContext(() -> endHandler = handler);
  }

  private EventStream<T> onContext(Runnable change) {
    if (ended) {
      // Nothing is scheduled after the end, since the event loop may have shut down.
      return this;
    }
    if (context.isCurrent()) {
      apply(change);
    } else {
      context.runOnContext(_ -> apply(change));
    }
    return this;
  }

  private void apply(Runnable change) {
    if (!ended) {
      change.run();
      flow();
    }
  }

  private boolean hasDemand() {
    return handler != null && demand > 0 && !ended;
  }

  private void flow() {
    if (delivering) {
      return;
    }
    delivering = true;
    while (hasDemand() && !mapping) {
      if (!results.isEmpty()) {
        if (demand != Long.MAX_VALUE) {
          demand--;
        }
        // dispatch() reports the handler's exceptions, so one bad event does not end the stream.
        context.dispatch(results.poll(), requireNonNull(handler));
      } else if (!waiting.isEmpty()) {
        map(waiting.poll());
      } else if (isWoken) {
        isWoken = false;
        map(new CheckpointImpl(cursor));
      } else {
        break;
      }
    }
    delivering = false;
    boolean mustStart = handler != null && !started && !ended;
    if ((hasDemand() || mustStart) && !reading && !mapping) {
      reading = true;
      source.next().onComplete(events -> onContext(() -> arrived(events)));
    }
  }

  private void map(LiveEvent event) {
    mapping = true;
    requests
        .pause(event == retried ? backoff.delayMs() : 0)
        .compose(_ -> mapper.apply(event))
        .onComplete(result -> onContext(() -> mapped(event, result)));
  }

  private void mapped(LiveEvent event, AsyncResult<List<T>> result) {
    mapping = false;
    if (result.succeeded()) {
      cursor = event.cursor();
      results.addAll(result.result());
    } else if (mapper.isTemporary(result.cause())) {
      retry(event, result.cause());
    } else {
      fail(result.cause());
    }
  }

  /// Requeues an event for a retry. The outage is reported once, with the cursor before that event.
  private void retry(LiveEvent event, Throwable failure) {
    waiting.addFirst(event);
    if (event != retried) {
      retried = event;
      backoff = new RetryDelay();
      source.interrupt(failure);
      waiting.addFirst(new InterruptedImpl(cursor, String.valueOf(failure.getMessage())));
    }
    backoff.failed();
  }

  private void arrived(AsyncResult<List<LiveEvent>> events) {
    reading = false;
    if (events.succeeded()) {
      started |= events.result().stream().anyMatch(event -> !(event instanceof Interrupted));
      waiting.addAll(events.result());
    } else {
      fail(events.cause());
    }
  }

  private void end() {
    if (!ended) {
      ended = true;
      release();
      callHandler(endHandler, null);
    }
  }

  private void fail(Throwable failure) {
    if (failure instanceof ClosedException) {
      end();
      return;
    }
    ended = true;
    release();
    callHandler(exceptionHandler == null ? context::reportException : exceptionHandler, failure);
  }

  private <E> void callHandler(@Nullable Handler<E> handler, @Nullable E what) {
    if (handler != null) {
      context.dispatch(what, handler);
    }
  }
}

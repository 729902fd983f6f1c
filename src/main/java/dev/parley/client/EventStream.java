package dev.parley.client;

import dev.parley.netty.NettyContext;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/**
 * The events of a source as a Vert.x stream with backpressure: it reads more only after all
 * buffered events were handled. Any thread may call it; handlers run on the stream's context.
 */
final class EventStream<T> implements ReadStream<T> {

  private final NettyContext context;
  private final EventSource source;
  private final Function<LiveEvent, Future<List<T>>> mapper;

  /** At most the events of one chunk of the response. */
  private final Queue<LiveEvent> waiting = new ArrayDeque<>();

  /** The results of at most one event. */
  private final Queue<T> results = new ArrayDeque<>();

  private Handler<T> handler;
  private Handler<Throwable> exceptionHandler;
  private Handler<Void> endHandler;
  private long demand = Long.MAX_VALUE;
  private boolean delivering;
  private boolean reading;
  private boolean mapping;
  private boolean ended;

  EventStream(Context context, EventSource source, Function<LiveEvent, Future<List<T>>> mapper) {
    this.context = NettyContext.of(context);
    this.source = source;
    this.mapper = mapper;
  }

  @Override
  public EventStream<T> handler(Handler<T> handler) {
    return onContext(
        () -> {
          this.handler = handler;
          if (handler == null) {
            source.close();
          }
        });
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

  /** The stream ends when the client is closed. */
  @Override
  public EventStream<T> endHandler(Handler<Void> handler) {
    return onContext(() -> endHandler = handler);
  }

  private EventStream<T> onContext(Runnable change) {
    if (context.isCurrent()) {
      change.run();
      flow();
    } else {
      context.runOnContext(
          turn -> {
            change.run();
            flow();
          });
    }
    return this;
  }

  private boolean isWanted() {
    return handler != null && demand > 0 && !ended;
  }

  private void flow() {
    if (delivering) {
      return;
    }
    delivering = true;
    while (isWanted() && !mapping && !(results.isEmpty() && waiting.isEmpty())) {
      if (results.isEmpty()) {
        map(waiting.poll());
      } else {
        demand = demand == Long.MAX_VALUE ? demand : demand - 1;
        // dispatch() reports the handler's exceptions, so one bad event does not end the stream.
        context.dispatch(results.poll(), handler);
      }
    }
    delivering = false;
    if (isWanted() && !reading && !mapping) {
      reading = true;
      source.next().onComplete(events -> onContext(() -> arrived(events)));
    }
  }

  private void map(LiveEvent event) {
    mapping = true;
    Future.succeededFuture(event)
        .compose(mapper)
        .onComplete(result -> onContext(() -> mapped(result)));
  }

  private void mapped(AsyncResult<List<T>> result) {
    mapping = false;
    if (result.succeeded()) {
      results.addAll(result.result());
    } else {
      source.close();
      fail(result.cause());
    }
  }

  private void arrived(AsyncResult<List<LiveEvent>> events) {
    reading = false;
    if (source.isEnded()) {
      ended = true;
      callHandler(endHandler, null);
    } else if (events.succeeded()) {
      waiting.addAll(events.result());
    } else {
      fail(events.cause());
    }
  }

  private void fail(Throwable failure) {
    ended = true;
    callHandler(exceptionHandler == null ? context::reportException : exceptionHandler, failure);
  }

  private <E> void callHandler(Handler<E> handler, E what) {
    if (handler != null) {
      context.dispatch(what, handler);
    }
  }
}

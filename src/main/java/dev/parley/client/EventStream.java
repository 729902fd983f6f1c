package dev.parley.client;

import dev.parley.netty.NettyContext;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * The events of a source as a Vert.x stream with backpressure: it reads more only after all
 * buffered events were handled. Any thread may call it; handlers run on the stream's context.
 */
final class EventStream implements ReadStream<LiveEvent> {

  private final NettyContext context;
  private final EventSource source;

  /** At most the events of one chunk of the response. */
  private final Queue<LiveEvent> waiting = new ArrayDeque<>();

  private Handler<LiveEvent> handler;
  private Handler<Throwable> exceptionHandler;
  private Handler<Void> endHandler;
  private long demand = Long.MAX_VALUE;
  private boolean delivering;
  private boolean reading;
  private boolean ended;

  EventStream(Context context, EventSource source) {
    this.context = NettyContext.of(context);
    this.source = source;
  }

  @Override
  public EventStream handler(Handler<LiveEvent> handler) {
    return onContext(
        () -> {
          this.handler = handler;
          if (handler == null) {
            source.close();
          }
        });
  }

  @Override
  public EventStream pause() {
    return onContext(() -> demand = 0);
  }

  @Override
  public EventStream resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public EventStream fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("the amount to fetch must not be negative");
    }
    return onContext(
        () -> demand = Long.MAX_VALUE - demand < amount ? Long.MAX_VALUE : demand + amount);
  }

  @Override
  public EventStream exceptionHandler(Handler<Throwable> handler) {
    return onContext(() -> exceptionHandler = handler);
  }

  /** The stream ends when the client is closed. */
  @Override
  public EventStream endHandler(Handler<Void> handler) {
    return onContext(() -> endHandler = handler);
  }

  private EventStream onContext(Runnable change) {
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
    while (isWanted() && !waiting.isEmpty()) {
      demand = demand == Long.MAX_VALUE ? demand : demand - 1;
      // dispatch() reports the handler's exceptions, so one bad event does not end the stream.
      context.dispatch(waiting.poll(), handler);
    }
    delivering = false;
    if (isWanted() && !reading) {
      reading = true;
      source.next().onComplete(events -> onContext(() -> arrived(events)));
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
      ended = true;
      callHandler(
          exceptionHandler == null ? context::reportException : exceptionHandler, events.cause());
    }
  }

  private <T> void callHandler(Handler<T> handler, T what) {
    if (handler != null) {
      context.dispatch(what, handler);
    }
  }
}

package dev.parley.compat.demos.client;

import dev.parley.client.UnreachableException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// The request queue of a session: keeps the order, limits the requests in flight, and waits while
/// the connection is lost. Runs on one event loop.
final class DemosCalls {

  private static final int MAX_WAITING = 256;

  /// How long to wait for a late frame that some servers send.
  private static final Duration STRAGGLER = Duration.ofSeconds(2);

  private final Vertx vertx;
  private final DemosOptions options;
  private final Consumer<String> writer;
  private final Consumer<Throwable> stuck;
  private final Deque<Pending<?>> waiting = new ArrayDeque<>();
  private final Deque<Pending<?>> inFlight = new ArrayDeque<>();

  private boolean open;
  private int window = 1;

  /// @param stuck called when a response is missing: later responses can then no longer be matched
  DemosCalls(
      Vertx vertx, DemosOptions options, Consumer<String> writer, Consumer<Throwable> stuck) {
    this.vertx = vertx;
    this.options = options;
    this.writer = writer;
    this.stuck = stuck;
  }

  /// Starts sending queued requests, with this limit on those in flight.
  void open(int concurrent) {
    open = true;
    window = concurrent;
    pump();
  }

  /// Fails the requests in flight; waiting ones stay in the queue.
  void interrupt(Throwable cause) {
    open = false;
    for (Pending<?> pending : drained(inFlight)) {
      pending.fail(cause);
    }
  }

  void failAll(Throwable cause) {
    interrupt(cause);
    for (Pending<?> pending : drained(waiting)) {
      pending.fail(cause);
    }
  }

  private static List<Pending<?>> drained(Deque<Pending<?>> queue) {
    List<Pending<?>> all = new ArrayList<>(queue);
    queue.clear();
    return all;
  }

  <T> Future<T> submit(DemosCall<T> call) {
    if (waiting.size() >= MAX_WAITING) {
      return Future.failedFuture(
          new IllegalStateException(MAX_WAITING + " calls are waiting already"));
    }
    Pending<T> pending = new Pending<>(call);
    waiting.add(pending);
    pump();
    return pending.promise.future();
  }

  /// Sends a registration request ahead of all queued ones.
  <T> Future<T> submitFirst(DemosCall<T> call) {
    Pending<T> pending = new Pending<>(call);
    send(pending);
    return pending.promise.future();
  }

  private void pump() {
    while (open && inFlight.size() < window && !waiting.isEmpty()) {
      send(waiting.poll());
    }
  }

  private void send(Pending<?> pending) {
    inFlight.add(pending);
    pending.call.frames().forEach(writer);
  }

  /// Passes a frame to its request; false if it belongs to none.
  boolean take(JsonObject frame) {
    for (Iterator<Pending<?>> all = inFlight.iterator(); all.hasNext(); ) {
      Pending<?> pending = all.next();
      DemosCall.Part part = pending.call.take(frame);
      if (part == DemosCall.Part.LAST) {
        all.remove();
        pending.finish();
        pump();
      } else if (part == DemosCall.Part.SETTLE) {
        pending.settle();
      }
      if (part != DemosCall.Part.OTHERS) {
        return true;
      }
    }
    return false;
  }

  private final class Pending<T> {

    private final DemosCall<T> call;
    private final Promise<T> promise = Promise.promise();
    private boolean settling;
    private long timer;

    Pending(DemosCall<T> call) {
      this.call = call;
      timer = vertx.setTimer(options.callTimeout().toMillis(), _ -> expire());
    }

    void settle() {
      vertx.cancelTimer(timer);
      settling = true;
      timer = vertx.setTimer(STRAGGLER.toMillis(), _ -> expire());
    }

    void expire() {
      if (inFlight.remove(this)) {
        if (settling) {
          finish();
          pump();
        } else {
          fail(unanswered());
          stuck.accept(unanswered());
        }
      } else if (waiting.remove(this)) {
        IOException away = new IOException("the connection did not come back; nothing was sent");
        fail(open ? unanswered() : new UnreachableException(options.url(), away));
      }
    }

    UnreachableException unanswered() {
      return new UnreachableException(options.url(), new TimeoutException());
    }

    void finish() {
      vertx.cancelTimer(timer);
      try {
        promise.tryComplete(call.result());
      } catch (RuntimeException e) {
        promise.tryFail(e);
      }
    }

    void fail(Throwable cause) {
      vertx.cancelTimer(timer);
      promise.tryFail(cause);
    }
  }
}

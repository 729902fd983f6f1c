package dev.parley.compat.demos.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Delays unsolicited frames until a client can handle them. The original Demos client treats any
/// next frame as the response to its request, and on Node.js it drops frames that arrive before the
/// program has resumed after a response. So these frames wait while a request is open, and then
/// until the client has the response and its event loop has turned once more. Confined to one event
/// loop.
public final class PushQueue {

  /// A grace period for clients that need several event loop turns after a response.
  private static final long PAUSE_MS = 20;

  /// The maximum delay of an unsolicited frame, for clients that never stop sending requests or
  /// never respond to pings.
  private static final long LONGEST_MS = 5_000;

  private record Held(byte[] frame, Promise<Void> sent) {}

  private final Vertx vertx;
  private final Socket socket;
  private final Deque<Held> held = new ArrayDeque<>(0);
  private long heldBytes;
  private int open;
  private long requests;
  private long answeredAt;
  private boolean calm = true;
  private boolean awaiting;
  private boolean overdue;
  private long timer;

  public PushQueue(Vertx vertx, Socket socket) {
    this.vertx = vertx;
    this.socket = socket;
  }

  /// Sends an unsolicited frame once the client can handle it.
  ///
  /// @return completes when the frame is written, so that a ping sent then is flushed together with
  ///   it
  public Future<Void> push(byte[] frame) {
    return isClientReady() ? send(frame) : hold(frame);
  }

  private Future<Void> send(byte[] frame) {
    return socket.send(frame)
        ? Future.succeededFuture()
        : Future.failedFuture("the client is gone");
  }

  private boolean isClientReady() {
    return calm
        || open == 0
            && held.isEmpty()
            && System.nanoTime() - answeredAt > TimeUnit.MILLISECONDS.toNanos(LONGEST_MS);
  }

  /// Delays a reply that the client does not wait for, since it may already have sent its next
  /// request.
  public Future<Void> answerLater(byte[] frame) {
    calm = false;
    answeredAt = System.nanoTime();
    return hold(frame);
  }

  /// Holds unsolicited frames until shortly after a request's response.
  public <T> Future<T> during(Future<T> answered) {
    open++;
    requests++;
    calm = false;
    return answered.onComplete(_ -> {
      open--;
      answeredAt = System.nanoTime();
      if (open == 0 && overdue) {
        release();
      } else {
        awaitClientReady();
      }
    });
  }

  private Future<Void> hold(byte[] frame) {
    if (!socket.reserve(frame.length)) {
      return Future.failedFuture("the client is gone");
    }
    if (held.isEmpty()) {
      timer = vertx.setTimer(LONGEST_MS, _ -> heldTooLong());
    }
    Held waiting = new Held(frame, Promise.promise());
    held.add(waiting);
    heldBytes += frame.length;
    awaitClientReady();
    return waiting.sent().future();
  }

  private void heldTooLong() {
    overdue = true;
    if (open == 0) {
      release();
    }
  }

  /// Waits for two pongs. The first proves that the client has the response; the second that its
  /// event loop has turned since, so its next request would have arrived.
  private void awaitClientReady() {
    if (awaiting || open > 0 || held.isEmpty()) {
      return;
    }
    awaiting = true;
    long before = requests;
    socket
        .confirm()
        .compose(_ -> pause())
        .compose(_ -> socket.confirm())
        .onComplete(turned -> {
          awaiting = false;
          if (turned.failed() || requests == before && open == 0) {
            release();
          } else {
            awaitClientReady();
          }
        });
  }

  private Future<Void> pause() {
    Promise<Void> over = Promise.promise();
    vertx.setTimer(PAUSE_MS, _ -> over.complete());
    return over.future();
  }

  private void release() {
    vertx.cancelTimer(timer);
    calm = open == 0;
    overdue = false;
    socket.release(heldBytes);
    heldBytes = 0;
    for (Held next = held.poll(); next != null; next = held.poll()) {
      send(next.frame()).onComplete(next.sent());
    }
  }
}

package dev.parley.compat.demos.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Sends unsolicited frames to a client at a safe moment. The original client takes the next frame
 * of any kind for the answer to its request, and on Node.js it drops frames that arrive before the
 * program has continued after an answer. So unsolicited frames wait while a request is open, and
 * then until the client has received the answer and its event loop has turned once more. For one
 * event loop.
 */
public final class PushQueue {

  /** Extra time for programs that need several event loop turns after an answer. */
  private static final long PAUSE_MS = 20;

  /** The longest delay, for clients that send requests all the time or never answer pings. */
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

  /**
   * Sends a frame as soon as it is safe.
   *
   * @return completes when it is sent: a ping after that reaches the network together with it
   */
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

  /**
   * The same for a reply that the client doesn't wait for, since it may have sent the next request
   * already.
   */
  public Future<Void> answerLater(byte[] frame) {
    calm = false;
    answeredAt = System.nanoTime();
    return hold(frame);
  }

  /** Delays frames until a request was answered, and for a moment after that. */
  public <T> Future<T> during(Future<T> answered) {
    open++;
    requests++;
    calm = false;
    return answered.onComplete(
        done -> {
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
      timer = vertx.setTimer(LONGEST_MS, late -> heldTooLong());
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

  /**
   * The first pong proves that the client has received the answer; the second one that its event
   * loop has turned since, so its next request would have arrived.
   */
  private void awaitClientReady() {
    if (awaiting || open > 0 || held.isEmpty()) {
      return;
    }
    awaiting = true;
    long before = requests;
    socket
        .confirm()
        .compose(received -> pause())
        .compose(paused -> socket.confirm())
        .onComplete(
            turned -> {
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
    vertx.setTimer(PAUSE_MS, done -> over.complete());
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

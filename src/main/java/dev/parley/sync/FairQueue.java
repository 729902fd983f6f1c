package dev.parley.sync;

import dev.parley.libp2p.PeerId;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Round-robin queue of the tasks of all peers: a peer with many expensive requests delays only
 * itself. Its length is bounded, since a peer has a few streams with two requests each. For one
 * loop only.
 */
final class FairQueue {

  private final int maxRunning;
  private final Map<PeerId, Deque<Runnable>> waiting = new LinkedHashMap<>();
  private int running;

  FairQueue(int maxRunning) {
    this.maxRunning = maxRunning;
  }

  /** Runs the task when it is the peer's turn. */
  <T> Future<T> run(PeerId peer, Supplier<Future<T>> task) {
    Promise<T> promise = Promise.promise();
    waiting
        .computeIfAbsent(peer, unknown -> new ArrayDeque<>())
        .add(() -> start(task).onComplete(done -> ended(promise, done)));
    startNext();
    return promise.future();
  }

  private void startNext() {
    while (running < maxRunning && !waiting.isEmpty()) {
      PeerId peer = waiting.keySet().iterator().next();
      Deque<Runnable> ofPeer = waiting.remove(peer);
      Runnable task = ofPeer.poll();
      if (!ofPeer.isEmpty()) {
        // Moves the peer to the end of the queue.
        waiting.put(peer, ofPeer);
      }
      running++;
      task.run();
    }
  }

  private static <T> Future<T> start(Supplier<Future<T>> task) {
    try {
      return task.get();
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  private <T> void ended(Promise<T> promise, AsyncResult<T> result) {
    running--;
    promise.handle(result);
    startNext();
  }
}

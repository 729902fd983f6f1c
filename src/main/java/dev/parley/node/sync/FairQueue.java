package dev.parley.node.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// Round-robin queue of the tasks of all peers: a peer with many expensive requests delays only
/// itself. Its length is bounded, since a peer has a few streams with two requests each. Confined
/// to one event loop.
final class FairQueue {

  private record Task(Object owner, Runnable start) {}

  private final int maxRunning;
  private final Map<PeerId, Deque<Task>> waiting = new LinkedHashMap<>();
  private int running;
  private boolean starting;

  FairQueue(int maxRunning) {
    this.maxRunning = maxRunning;
  }

  /// Runs the task when it is the peer's turn.
  ///
  /// @param owner who may cancel it
  <T> Future<T> run(PeerId peer, Object owner, Supplier<Future<T>> task) {
    Promise<T> promise = Promise.promise();
    waiting
        .computeIfAbsent(peer, _ -> new ArrayDeque<>())
        .add(new Task(owner, () -> start(task).onComplete(done -> ended(promise, done))));
    startNext();
    return promise.future();
  }

  /// Removes the waiting tasks of an owner. Their futures never complete.
  void cancel(PeerId peer, Object owner) {
    Deque<Task> ofPeer = waiting.get(peer);
    if (ofPeer != null && ofPeer.removeIf(task -> task.owner().equals(owner)) && ofPeer.isEmpty()) {
      waiting.remove(peer);
    }
  }

  /// Starts queued tasks in a loop, since recursion could overflow the stack if they complete
  /// synchronously.
  private void startNext() {
    if (starting) {
      return;
    }
    starting = true;
    try {
      startAll();
    } finally {
      starting = false;
    }
  }

  private void startAll() {
    while (running < maxRunning && !waiting.isEmpty()) {
      PeerId peer = waiting.keySet().iterator().next();
      Deque<Task> ofPeer = requireNonNull(waiting.remove(peer));
      Task task = ofPeer.poll();
      if (!ofPeer.isEmpty()) {
        // Moves the peer to the end of the queue.
        waiting.put(peer, ofPeer);
      }
      running++;
      task.start().run();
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

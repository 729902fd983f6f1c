package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.client.Procedures;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// A fair lock for each chat: its tasks run one after the other. Not reentrant. Thread-safe.
final class ChatLocks {

  private final Map<Hash, Future<Void>> last = new ConcurrentHashMap<>();
  private final Procedures procedures;

  ChatLocks(Procedures procedures) {
    this.procedures = procedures;
  }

  /// Waits until the tasks that were begun so far have ended.
  void awaitIdle() {
    List.copyOf(last.values()).forEach(Procedures::await);
  }

  /// Acquires the chat's lock, and runs a task on the calling thread.
  <T> T run(Hash chat, Supplier<T> task) {
    Promise<Void> end = Promise.promise();
    try {
      await(enqueue(chat, end));
      return task.get();
    } finally {
      end.complete();
    }
  }

  /// Queues a background task for the chat's lock. It occupies no thread while it waits.
  Future<Void> start(Hash chat, Procedures.Task task) {
    Promise<Void> end = Promise.promise();
    return enqueue(chat, end).compose(_ -> procedures.start(task)).andThen(_ -> end.complete());
  }

  /// Appends a task to the chat's queue, and returns the completion of its predecessor.
  private Future<Void> enqueue(Hash chat, Promise<Void> end) {
    Future<Void> before = last.put(chat, end.future());
    end.future().onComplete(_ -> last.remove(chat, end.future()));
    return before == null ? Future.succeededFuture() : before;
  }
}

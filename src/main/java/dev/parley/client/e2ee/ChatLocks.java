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

/** A fair lock for each chat: its tasks run one after the other. Not reentrant. Thread-safe. */
final class ChatLocks {

  private final Map<Hash, Future<Void>> last = new ConcurrentHashMap<>();
  private final Procedures procedures;

  ChatLocks(Procedures procedures) {
    this.procedures = procedures;
  }

  /** Waits until the tasks that were begun so far have ended. */
  void awaitIdle() {
    List.copyOf(last.values()).forEach(Procedures::await);
  }

  /** Waits for the chat's turn, and runs a task on this thread. */
  <T> T run(Hash chat, Supplier<T> task) {
    Promise<Void> end = Promise.promise();
    try {
      await(enqueue(chat, end));
      return task.get();
    } finally {
      end.complete();
    }
  }

  /** Runs a task in the background. It has its place at once, but no thread until its turn. */
  Future<Void> start(Hash chat, Procedures.Task task) {
    Promise<Void> end = Promise.promise();
    return enqueue(chat, end)
        .compose(turn -> procedures.start(task))
        .andThen(done -> end.complete());
  }

  /** Returns the end of the task before. */
  private Future<Void> enqueue(Hash chat, Promise<Void> end) {
    Future<Void> before = last.put(chat, end.future());
    end.future().onComplete(done -> last.remove(chat, end.future()));
    return before == null ? Future.succeededFuture() : before;
  }
}

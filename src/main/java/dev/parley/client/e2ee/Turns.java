package dev.parley.client.e2ee;

import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Runs the tasks of each chat one after the other. Thread-safe. */
final class Turns {

  private final Map<Hash, Future<Void>> last = new ConcurrentHashMap<>();

  /** Completes when the tasks that were begun so far have ended. */
  Future<?> idle() {
    return Future.join(List.copyOf(last.values()));
  }

  <T> Future<T> run(Hash chat, Supplier<Future<T>> task) {
    Promise<Void> end = Promise.promise();
    Future<Void> before = last.put(chat, end.future());
    return (before == null ? Future.<Void>succeededFuture() : before)
        .compose(ready -> task.get())
        .andThen(
            done -> {
              last.remove(chat, end.future());
              end.complete();
            });
  }
}

package dev.parley.client.files;

import dev.parley.base.async.AsyncLoop;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.PrimitiveIterator;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Runs a task for each piece with bounded concurrency, and returns the results in order, which
/// bounds the pieces in memory. Request the next result only after the previous one has completed.
final class Pipeline<T> {

  static final int MAX_IN_FLIGHT = 4;

  private final PrimitiveIterator.OfInt indexes;
  private final IntFunction<Future<T>> task;
  private final Queue<Future<T>> running = new ArrayDeque<>();

  Pipeline(IntStream indexes, IntFunction<Future<T>> task) {
    this.indexes = indexes.iterator();
    this.task = task;
  }

  boolean hasNext() {
    return !running.isEmpty() || indexes.hasNext();
  }

  Future<T> next() {
    while (running.size() < MAX_IN_FLIGHT
        && indexes.hasNext()
        && running.stream().noneMatch(Future::failed)) {
      running.add(task.apply(indexes.nextInt()));
    }
    return running.remove();
  }

  /// Passes the results to an asynchronous consumer, one at a time. Stops at the first failure.
  Future<Void> forEach(Function<T, Future<?>> use) {
    return AsyncLoop.whileTrue(
        this::hasNext, () -> next().compose(result -> use.apply(result).mapEmpty()));
  }

  /// Completes when the tasks that still run have ended.
  Future<Void> settled() {
    return Future.join(running.stream().toList()).<Void>mapEmpty().otherwiseEmpty();
  }
}

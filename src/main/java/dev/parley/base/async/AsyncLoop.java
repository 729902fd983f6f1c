package dev.parley.base.async;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs asynchronous steps one after the other, until one fails or throws. Unlike a chain of
/// composed futures, a loop keeps no finished step in memory, and the stack does not grow with its
/// length.
public final class AsyncLoop {

  private AsyncLoop() {}

  /// Repeats a step while its result is true.
  public static Future<Void> repeat(Supplier<Future<Boolean>> step) {
    Promise<Void> done = Promise.promise();
    repeat(step, done);
    return done.future();
  }

  /// Runs a step as long as a condition holds.
  public static Future<Void> whileTrue(BooleanSupplier condition, Supplier<Future<?>> step) {
    return repeat(
        () -> condition.getAsBoolean() ? step.get().map(true) : Future.succeededFuture(false));
  }

  public static <T> Future<Void> forEach(Iterable<T> items, Function<T, Future<?>> step) {
    Iterator<T> rest = items.iterator();
    return whileTrue(rest::hasNext, () -> step.apply(rest.next()));
  }

  /// Runs a step for each item sequentially, and collects the results in order.
  public static <T, R extends @Nullable Object> Future<List<R>> map(
      Iterable<T> items, Function<T, Future<R>> step) {
    List<R> results = new ArrayList<>();
    return forEach(items, item -> step.apply(item).map(results::add)).map(results);
  }

  private static void repeat(Supplier<Future<Boolean>> step, Promise<Void> done) {
    Future<Boolean> last;
    do {
      last = start(step);
    } while (last.succeeded() && last.result());
    last.onComplete(
        more -> {
          if (more) {
            repeat(step, done);
          } else {
            done.complete();
          }
        },
        done::fail);
  }

  private static Future<Boolean> start(Supplier<Future<Boolean>> step) {
    return Future.succeededFuture().compose(_ -> step.get());
  }
}

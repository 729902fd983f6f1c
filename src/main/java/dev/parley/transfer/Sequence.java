package dev.parley.transfer;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs the steps for a page of files one after the other, so that they fill no queue. */
final class Sequence {

  private Sequence() {}

  /** The results in the order of the items; they may be null. Stops at the first failure. */
  static <T, R> Future<List<R>> map(List<T> items, Function<T, Future<R>> step) {
    List<R> results = new ArrayList<>();
    Future<?> done = Future.succeededFuture();
    for (T item : items) {
      done = done.compose(previous -> step.apply(item).map(results::add));
    }
    return done.map(results);
  }
}

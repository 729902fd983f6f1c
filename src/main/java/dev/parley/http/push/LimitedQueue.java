package dev.parley.http.push;

import io.vertx.core.Future;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs tasks in their order, a limited number at once. What waits already is not added again. For
 * one context.
 */
final class LimitedQueue<T> {

  private final int maxRunning;
  private final Function<T, Future<?>> task;
  private final Set<T> waiting = new LinkedHashSet<>();
  private int running;
  private boolean starting;

  LimitedQueue(int maxRunning, Function<T, Future<?>> task) {
    this.maxRunning = maxRunning;
    this.task = task;
  }

  void add(T subject) {
    waiting.add(subject);
    next();
  }

  private void next() {
    if (starting) {
      // A task that ended at once: the loop below goes on.
      return;
    }
    starting = true;
    while (running < maxRunning && !waiting.isEmpty()) {
      Iterator<T> first = waiting.iterator();
      T subject = first.next();
      first.remove();
      running++;
      task.apply(subject)
          .onComplete(
              done -> {
                running--;
                next();
              });
    }
    starting = false;
  }
}

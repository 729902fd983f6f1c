package dev.parley.node.push;

import io.vertx.core.Future;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs tasks in order, with limited concurrency. An item that is already waiting is not added
 * again. Confined to one Vert.x context.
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
      // A task completed synchronously: the loop below is still running.
      return;
    }
    starting = true;
    while (running < maxRunning && !waiting.isEmpty()) {
      Iterator<T> first = waiting.iterator();
      T subject = first.next();
      first.remove();
      running++;
      task.apply(subject)
          .onComplete(done -> {
            running--;
            next();
          });
    }
    starting = false;
  }
}

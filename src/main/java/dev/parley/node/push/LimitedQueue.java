package dev.parley.node.push;

import dev.parley.base.LogThrottle;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs tasks in order, with limited concurrency. An item that is already waiting is not added
/// again. A task that fails or throws stops no other. Confined to one Vert.x context.
final class LimitedQueue<T> {

  private static final Logger LOG = LoggerFactory.getLogger(LimitedQueue.class);

  private final int maxRunning;
  private final Function<T, Future<?>> task;
  private final Set<T> waiting = new LinkedHashSet<>();
  private int running;
  private boolean starting;
  private final LogThrottle failureLog = LogThrottle.oncePerMinute();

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
      Future.succeededFuture()
          .compose(_ -> task.apply(subject))
          .onFailure(this::log)
          .onComplete(_ -> {
            running--;
            next();
          });
    }
    starting = false;
  }

  /// Logs a failure. A store that is overloaded or unavailable reports that itself.
  private void log(Throwable failure) {
    if (!(failure instanceof ReplyException) && failureLog.tryAcquire()) {
      LOG.error("cannot process a push notification", failure);
    } else {
      LOG.debug("cannot process a push notification: {}", failure.toString());
    }
  }
}

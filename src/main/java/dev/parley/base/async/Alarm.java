package dev.parley.base.async;

import io.vertx.core.Vertx;

/// A re-armable one-shot timer, so that nothing is scheduled while there is no work. A task that
/// leaves work behind arms it again. Not thread-safe.
public final class Alarm {

  public interface Timers {

    /// Schedules a task after a delay, and returns an action that cancels it.
    Runnable schedule(long delayMs, Runnable task);
  }

  private static final long NOT_SET = Long.MAX_VALUE;

  private final Timers timers;
  private final Runnable task;
  private long setToMs = NOT_SET;
  private Runnable cancel = () -> {};
  private boolean isClosed;

  public Alarm(Timers timers, Runnable task) {
    this.timers = timers;
    this.task = task;
  }

  /// Creates an alarm that fires on the context that arms it, unless its verticle is undeployed.
  public static Alarm of(Vertx vertx, Runnable task) {
    return new Alarm(
        (delayMs, ring) -> {
          long timer = vertx.setTimer(Math.max(1, delayMs), _ -> ring.run());
          return () -> vertx.cancelTimer(timer);
        },
        task);
  }

  /// Ensures that the task runs within this delay. Unlike a debounce, repeated calls do not
  /// postpone it.
  public void within(long delayMs) {
    if (delayMs < setToMs && !isClosed) {
      cancel.run();
      setToMs = delayMs;
      cancel = timers.schedule(delayMs, this::ring);
    }
  }

  private void ring() {
    setToMs = NOT_SET;
    cancel = () -> {};
    task.run();
  }

  /// Cancels the alarm permanently.
  public void close() {
    isClosed = true;
    cancel.run();
  }
}

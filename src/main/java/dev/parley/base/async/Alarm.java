package dev.parley.base.async;

import io.vertx.core.Vertx;

/**
 * Runs a task once after it was set, so that no timer runs while there is no work. A task that
 * leaves work sets the alarm again. For one thread.
 */
public final class Alarm {

  /** A source of timers. */
  public interface Timers {

    /** Runs a task after a delay. Returns how to cancel that. */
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

  /** An alarm that rings on the context that sets it, unless its verticle is undeployed. */
  public static Alarm of(Vertx vertx, Runnable task) {
    return new Alarm(
        (delayMs, ring) -> {
          long timer = vertx.setTimer(Math.max(1, delayMs), fired -> ring.run());
          return () -> vertx.cancelTimer(timer);
        },
        task);
  }

  /** Makes sure that the task runs within this time. Calling it often does not put the task off. */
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

  /** Cancels the alarm for good. */
  public void close() {
    isClosed = true;
    cancel.run();
  }
}

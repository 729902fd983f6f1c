package dev.parley.libp2p;

import dev.parley.base.async.Alarm;
import java.util.Random;
import java.util.concurrent.Executor;

/**
 * The event loop of a host, with its clock and random source. The real one is an event loop of
 * Vert.x; the simulated one has virtual time and a seeded random source, so runs are reproducible.
 */
public interface Loop extends Executor {

  /** Runs a task on the loop, after what it is doing now. Safe from any thread. */
  @Override
  void execute(Runnable task);

  /** Whether the calling thread is the loop's. */
  boolean isHere();

  /** Runs a task once, on the loop, after a delay. Safe from any thread. */
  Timer schedule(long delayMillis, Runnable task);

  /** Runs a task again and again, the first time after one period. */
  default Timer every(long periodMillis, Runnable task) {
    return new PeriodicTask(this, periodMillis, task);
  }

  /** A task that runs only when it was asked for. Use it on the loop. */
  default Alarm alarm(Runnable task) {
    return new Alarm((delayMillis, ring) -> schedule(delayMillis, ring)::cancel, task);
  }

  /** Monotonic milliseconds from an arbitrary start. */
  long now();

  /** Milliseconds since 1970, as the host's clock has them. */
  long wallClock();

  /** A secure random source; seeded in simulations. */
  Random random();

  /** A scheduled task. */
  interface Timer {

    void cancel();
  }
}

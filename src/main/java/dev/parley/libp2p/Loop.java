package dev.parley.libp2p;

import dev.parley.base.async.Alarm;
import java.util.Random;
import java.util.concurrent.Executor;

/// The event loop of a host, with its clock and random source. The real one is an event loop of
/// Vert.x; the simulated one has virtual time and a seeded random source, so runs are reproducible.
public interface Loop extends Executor {

  /// Queues a task on the event loop. Thread-safe.
  @Override
  void execute(Runnable task);

  /// Whether the calling thread is the loop's.
  boolean isHere();

  /// Runs a task once, on the loop, after a delay. Safe from any thread.
  Timer schedule(long delayMillis, Runnable task);

  /// Runs a task periodically, starting after one period.
  default Timer every(long periodMillis, Runnable task) {
    return new PeriodicTask(this, periodMillis, task);
  }

  /// Creates an on-demand timer for a task. Use it only on the event loop.
  default Alarm alarm(Runnable task) {
    return new Alarm((delayMillis, ring) -> schedule(delayMillis, ring)::cancel, task);
  }

  /// Monotonic milliseconds from an arbitrary start.
  long now();

  /// Returns the host's wall clock, in Unix milliseconds.
  long wallClock();

  /// A secure random source; seeded in simulations.
  Random random();

  interface Timer {

    void cancel();
  }
}

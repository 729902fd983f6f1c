package dev.parley.node.monitoring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/// Measures how late the timers of an event loop run. Blocking code delays all its connections.
public final class LoopDelay {

  private static final String NAME = "parley.event.loop.delay";
  private static final long PERIOD_MS = 5_000;

  private volatile long delayNanos;
  private long dueNanos;

  private LoopDelay() {
    schedule();
  }

  /// Measures the caller's event loop until its verticle is undeployed.
  public static void measure(Vertx vertx, int instance, MeterRegistry registry) {
    LoopDelay delay = register(instance, registry);
    vertx.setPeriodic(PERIOD_MS, _ -> delay.fired());
  }

  public static LoopDelay register(int instance, MeterRegistry registry) {
    LoopDelay delay = new LoopDelay();
    Gauge.builder(NAME, delay, own -> own.delayNanos / 1e9)
        .description("Event loop lag: the delay of the last timer of an HTTP event loop")
        .baseUnit("seconds")
        .tag("loop", Integer.toString(instance))
        .strongReference(true)
        .register(registry);
    return delay;
  }

  /// Returns the lag of the slowest event loop that is measured in a registry.
  public static long longestMs(MeterRegistry registry) {
    return (long)
        (1e3 * registry.find(NAME).gauges().stream().mapToDouble(Gauge::value).max().orElse(0));
  }

  private void fired() {
    delayNanos = Math.max(0, System.nanoTime() - dueNanos);
    schedule();
  }

  private void schedule() {
    dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PERIOD_MS);
  }
}

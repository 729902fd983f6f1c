package dev.parley.node.push;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/// Metrics of Web Push.
public final class PushMetrics {

  enum Result {
    /// The push service accepted the notification.
    SENT,
    /// The browser has no subscription any more.
    GONE,
    /// The push service rejected the notification.
    REFUSED,
    /// The push service was not reached.
    UNREACHABLE
  }

  private final Map<Result, Counter> results = new EnumMap<>(Result.class);

  public PushMetrics(MeterRegistry registry, Subscriptions subscriptions) {
    Gauge.builder("parley.push.subscriptions", subscriptions, Subscriptions::size)
        .description("Browsers that get notifications")
        .strongReference(true)
        .register(registry);
    for (Result result : Result.values()) {
      results.put(
          result,
          Counter.builder("parley.push.notifications")
              .description("Notifications for browsers")
              .tag("result", result.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
  }

  void count(Result result) {
    requireNonNull(results.get(result)).increment();
  }
}

package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.confirm.ConfirmResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Metrics of the writes with `wait=replicated`, shared by all event loops.
public final class ReplicationMetrics {

  private final Map<ConfirmResult, Counter> records = new EnumMap<>(ConfirmResult.class);
  private final Timer waits;

  public ReplicationMetrics(MeterRegistry registry) {
    for (ConfirmResult result : ConfirmResult.values()) {
      records.put(
          result,
          Counter.builder("parley.replication.records")
              .description(
                  "Records written with wait=replicated: replicated, or why not (alone, refused, timeout, overloaded)")
              .tag("outcome", result.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
    waits =
        Timer.builder("parley.replication.wait")
            .description("Time that writes with wait=replicated wait for a second node")
            .serviceLevelObjectives(
                Duration.ofMillis(5), Duration.ofMillis(25), Duration.ofMillis(250))
            .register(registry);
  }

  /// Returns how many records a connected peer has failed to confirm since the start.
  public long unconfirmed() {
    return Stream.of(ConfirmResult.REFUSED, ConfirmResult.TIMEOUT, ConfirmResult.OVERLOADED)
        .mapToLong(result -> (long) requireNonNull(records.get(result)).count())
        .sum();
  }

  void answered(List<ConfirmResult> results, long nanos) {
    results.forEach(result -> requireNonNull(records.get(result)).increment());
    waits.record(nanos, TimeUnit.NANOSECONDS);
  }
}

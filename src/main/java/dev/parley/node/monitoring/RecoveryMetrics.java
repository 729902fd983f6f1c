package dev.parley.node.monitoring;

import dev.parley.node.bus.RecoveryState;
import dev.parley.node.monitoring.RecoveryCheck.Topic;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The metrics of the [RecoveryCheck]s. An unknown result is reported as 0.
public final class RecoveryMetrics {

  private volatile List<RecoveryCheck> facts = List.of();
  private volatile int admins;

  public RecoveryMetrics(MeterRegistry registry) {
    for (Topic topic : Topic.values()) {
      Gauge.builder("parley.survival.risk", () -> of(topic, fact -> fact.risk().ordinal()))
          .description(
              "Result of a disaster recovery check: 0 passed, 1 note, 2 single point of failure")
          .tag("fact", topic.toString())
          .register(registry);
      if (topic != Topic.ADMINS && topic != Topic.POOL) {
        Gauge.builder("parley.survival.timestamp", () -> of(topic, RecoveryCheck::timeMs) / 1e3)
            .description("The time that the check refers to, in seconds since 1970; 0 for never")
            .baseUnit("seconds")
            .tag("fact", topic.toString())
            .register(registry);
      }
    }
    Gauge.builder("parley.survival.admins", () -> admins)
        .description("People who are admins of the private network")
        .register(registry);
  }

  public void update(@Nullable RecoveryState state, List<RecoveryCheck> found) {
    admins = state == null || state.roster() == null ? 0 : state.roster().admins();
    facts = found;
  }

  private long of(Topic topic, ToLongFunction<RecoveryCheck> value) {
    return facts.stream().filter(fact -> fact.topic() == topic).mapToLong(value).sum();
  }
}

package dev.parley.node.startup;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Mirrors the node's meters into the registry of the host application, if it has given one.
///
/// The node keeps a registry of its own, because its health checks need cumulative counters, which
/// the host's registry may filter out or reset at each step.
final class MetricsPart implements NodePart {

  private final MeterRegistry own;
  private final @Nullable MeterRegistry host;
  private final KeyPart key;
  private final Map<Meter.Id, Meter> mirrors = new HashMap<>();
  private boolean closed;

  MetricsPart(MeterRegistry own, @Nullable MeterRegistry host, KeyPart key) {
    this.own = own;
    this.host = host;
    this.key = key;
  }

  @Override
  public Future<?> start(Closers closers) {
    if (host != null) {
      own.config().onMeterAdded(this::add).onMeterRemoved(this::remove);
      closers.add(this::close);
    }
    return Future.succeededFuture();
  }

  /// Mirrors one of the node's meters. JVM meters are left to the host application.
  private synchronized void add(Meter meter) {
    if (!closed && meter.getId().getName().startsWith("parley.")) {
      mirrors.put(meter.getId(), mirror(meter));
    }
  }

  private Meter mirror(Meter meter) {
    Meter.Id id = meter.getId();
    Tags tags = Tags.concat(id.getTags(), "node", key.node().id().toString());
    if (meter instanceof Timer timer) {
      return FunctionTimer.builder(
              id.getName(),
              timer,
              Timer::count,
              one -> one.totalTime(TimeUnit.SECONDS),
              TimeUnit.SECONDS)
          .description(id.getDescription())
          .tags(tags)
          .register(host());
    }
    if (meter instanceof Gauge gauge) {
      return Gauge.builder(id.getName(), gauge, Gauge::value)
          .description(id.getDescription())
          .baseUnit(id.getBaseUnit())
          .tags(tags)
          .register(host());
    }
    return FunctionCounter.builder(
            id.getName(), meter, counter -> counter.measure().iterator().next().getValue())
        .description(id.getDescription())
        .baseUnit(id.getBaseUnit())
        .tags(tags)
        .register(host());
  }

  private synchronized void remove(Meter meter) {
    Meter mirror = mirrors.remove(meter.getId());
    if (mirror != null) {
      host().remove(mirror);
    }
  }

  private synchronized Future<?> close() {
    closed = true;
    mirrors.values().forEach(host()::remove);
    mirrors.clear();
    return Future.succeededFuture();
  }

  private MeterRegistry host() {
    return requireNonNull(host);
  }
}

package dev.parley.node.http.events;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.events.EventPage.Resync;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/// Metrics of event streams, shared by all event loops.
public final class StreamMetrics {

  /// Why the node ends a stream.
  enum End {
    SLOW,
    STOPPING,
    LIMIT,
    REMOVED,
    /// The regular end of a long poll.
    POLL;

    /// Returns the name used in JSON.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Counter events;
  private final Map<End, Counter> ends = new EnumMap<>(End.class);
  private final Map<Resync, Counter> resyncs = new EnumMap<>(Resync.class);

  public StreamMetrics(MeterRegistry registry, StreamQuota open) {
    Gauge.builder("parley.http.streams", open, StreamQuota::size)
        .description("Open event streams")
        .strongReference(true)
        .register(registry);
    events =
        Counter.builder("parley.http.events")
            .description("Events written to streams")
            .register(registry);
    for (End end : End.values()) {
      ends.put(
          end,
          Counter.builder("parley.http.streams.ended")
              .description("Event streams that the node has ended")
              .tag("reason", end.toString())
              .register(registry));
    }
    for (Resync resync : Resync.values()) {
      resyncs.put(
          resync,
          Counter.builder("parley.http.resyncs")
              .description("Streams whose client had to resync")
              .tag("reason", resync.toString())
              .register(registry));
    }
  }

  void sent(int count) {
    events.increment(count);
  }

  void ended(End reason) {
    requireNonNull(ends.get(reason)).increment();
  }

  void resync(Resync reason) {
    requireNonNull(resyncs.get(reason)).increment();
  }
}

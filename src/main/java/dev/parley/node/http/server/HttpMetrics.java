package dev.parley.node.http.server;

import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Warning;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.monitoring.ErrorCounters;
import dev.parley.node.monitoring.Problem;
import dev.parley.protocol.records.Domain;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Metrics of the HTTP server, shared by all event loops. Every label has a fixed set of values, so
/// clients cannot create new time series.
public final class HttpMetrics {

  /// The label of requests for which there is no endpoint.
  private static final String UNKNOWN = "none";

  private static final int STATUSES = 600;

  /// The placeholder statistics of an unresponsive store.
  public static final StoreStats NO_STORE =
      new StoreStats(Collections.nCopies(Domain.values().length, 0L), 0, 0, 0, 0, false, List.of());

  private final MeterRegistry registry;
  private final Timer[] timers = new Timer[Endpoint.values().length + 1];
  private final AtomicReferenceArray<Counter> statuses =
      new AtomicReferenceArray<>(timers.length * STATUSES);
  private final Counter[] refusals = new Counter[ErrorCode.values().length];
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger connections = new AtomicInteger();
  private final Counter replaced;
  private final Counter refusedConnections;
  private final MemoryBudget.Gauges memory = new MemoryBudget.Gauges();
  private volatile StoreStats store = NO_STORE;
  private volatile StoreCondition condition = StoreCondition.UNKNOWN;
  private volatile List<Warning> network = List.of();
  private volatile List<Problem> problems = List.of();

  /// @param memoryBytes the limit for all requests and responses
  public HttpMetrics(MeterRegistry registry, long memoryBytes) {
    this.registry = registry;
    for (int i = 0; i < timers.length; i++) {
      timers[i] = timer(i);
    }
    for (ErrorCode code : ErrorCode.values()) {
      refusals[code.ordinal()] =
          Counter.builder("parley.http.refusals")
              .description("Error responses by code")
              .tag("code", code.toString())
              .register(registry);
    }
    gauge("parley.http.in.flight", "Requests in flight", inFlight);
    gauge("parley.http.connections", "Open connections", connections);
    replaced = closed("idle");
    refusedConnections = closed("new");
    Gauge.builder("parley.http.memory.limit", () -> memoryBytes)
        .description("Limit of the memory for requests and responses, in bytes")
        .register(registry);
    Gauge.builder("parley.http.memory", memory.used(), AtomicLong::get)
        .description("Memory of requests and responses, in bytes")
        .register(registry);
    gauge("parley.http.memory.waiting", "Requests that wait for memory", memory.waiting());
    FunctionCounter.builder("parley.http.memory.refused", memory.refused(), AtomicLong::get)
        .description("Requests that got no memory within 5 seconds")
        .register(registry);
    storeGauges();
  }

  public void answered(@Nullable Endpoint endpoint, int status, long nanos) {
    int row = endpoint == null ? timers.length - 1 : endpoint.ordinal();
    timers[row].record(nanos, TimeUnit.NANOSECONDS);
    int at = row * STATUSES + Math.min(status, STATUSES - 1);
    Counter counter = statuses.get(at);
    if (counter == null) {
      counter = statusCounter(row, status);
      statuses.set(at, counter);
    }
    counter.increment();
  }

  void refused(ErrorCode code) {
    refusals[code.ordinal()].increment();
  }

  public ErrorCounters incidents() {
    return new ErrorCounters(
        count(ErrorCode.OVERLOADED),
        count(ErrorCode.RATE_LIMITED),
        count(ErrorCode.INTERNAL),
        (long) (replaced.count() + refusedConnections.count()));
  }

  private long count(ErrorCode code) {
    return (long) refusals[code.ordinal()].count();
  }

  public int waitingForMemory() {
    return memory.waiting().get();
  }

  MemoryBudget.Gauges memory() {
    return memory;
  }

  AtomicInteger inFlight() {
    return inFlight;
  }

  AtomicInteger connections() {
    return connections;
  }

  /// Counts an idle connection that a new one replaced.
  void connectionReplaced() {
    replaced.increment();
  }

  /// Counts a new connection that was closed, because no other was idle.
  public void connectionRefused() {
    refusedConnections.increment();
  }

  private Counter closed(String which) {
    return Counter.builder("parley.http.connections.closed")
        .description(
            "Connections closed at the limit of open ones: an idle one for a new one, or the new one if none was idle")
        .tag("which", which)
        .register(registry);
  }

  /// Sets the values of the store for the next scrape.
  public void store(StoreStats stats, StoreCondition newCondition) {
    this.store = stats;
    this.condition = newCondition;
  }

  private Timer timer(int row) {
    return Timer.builder("parley.http.requests")
        .description("Request latency, from the headers to the response")
        .tag("endpoint", label(row))
        .serviceLevelObjectives(
            Duration.ofMillis(1),
            Duration.ofMillis(5),
            Duration.ofMillis(25),
            Duration.ofMillis(100),
            Duration.ofSeconds(1))
        .register(registry);
  }

  private Counter statusCounter(int row, int status) {
    return Counter.builder("parley.http.responses")
        .description("Responses by endpoint and status")
        .tag("endpoint", label(row))
        .tag("status", Integer.toString(status))
        .register(registry);
  }

  private String label(int row) {
    return row == timers.length - 1
        ? UNKNOWN
        : Endpoint.values()[row].name().toLowerCase(Locale.ROOT);
  }

  private void storeGauges() {
    for (Domain domain : Domain.values()) {
      Gauge.builder("parley.store.records", this, own -> own.store.records().get(domain.ordinal()))
          .description("Stored records")
          .tag("domain", domain.kind())
          .register(registry);
    }
    store("parley.store.disk", "Bytes of tables and logs on the disk", StoreStats::diskBytes);
    store(
        "parley.store.memory",
        "Bytes that the database uses outside of the Java heap",
        StoreStats::memoryBytes);
    store("parley.store.queued", "Records waiting for the writer", StoreStats::queued);
    store(
        "parley.store.writable",
        "1 while the store accepts writes",
        stats -> stats.writable() ? 1.0 : 0.0);
    condition("parley.store.disk.free", "Free bytes on the disk", StoreCondition::freeBytes);
    condition(
        "parley.store.disk.free.min",
        "Writes are refused with fewer free bytes",
        StoreCondition::minFreeBytes);

    commits("0.5", StoreCondition::commitP50Micros);
    commits("0.99", StoreCondition::commitP99Micros);
    for (Problem.Code code : Problem.Code.values()) {
      if (code.level() == Problem.Level.NOTE) {
        continue;
      }
      Gauge.builder("parley.warnings", this, own -> own.warns(code) ? 1 : 0)
          .description("1 while the node has this warning")
          .tag("code", code.toString())
          .register(registry);
    }
  }

  private void condition(String name, String description, ToLongFunction<StoreCondition> value) {
    Gauge.builder(name, this, own -> value.applyAsLong(own.condition))
        .description(description)
        .register(registry);
  }

  private void commits(String quantile, ToLongFunction<StoreCondition> micros) {
    Gauge.builder("parley.store.commit", this, own -> micros.applyAsLong(own.condition) / 1e6)
        .description("Commit latency of records, in the last minutes")
        .baseUnit("seconds")
        .tag("quantile", quantile)
        .register(registry);
  }

  /// Sets the warnings of the network for the next scrape.
  public void network(List<Warning> warnings) {
    this.network = warnings;
  }

  /// Sets the result of the last health check for the next scrape.
  public void problems(List<Problem> found) {
    this.problems = found;
  }

  /// The components' own warnings are read at each scrape, so they do not wait for a health check.
  private boolean warns(Problem.Code code) {
    return problems.stream().anyMatch(problem -> problem.code() == code)
        || Stream.concat(store.warnings().stream(), network.stream())
            .anyMatch(warning -> warning.code().name().equals(code.name()));
  }

  private void store(String name, String description, ToDoubleFunction<StoreStats> value) {
    Gauge.builder(name, this, own -> value.applyAsDouble(own.store))
        .description(description)
        .register(registry);
  }

  private void gauge(String name, String description, AtomicInteger value) {
    Gauge.builder(name, value, AtomicInteger::get).description(description).register(registry);
  }
}

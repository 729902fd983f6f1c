package dev.parley.cli.load;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/// The results of a load test.
///
/// @param seconds the length of the measurement window
/// @param throughput successful responses per second, in each interval
/// @param statuses the number of responses by HTTP status
/// @param unanswered requests that got no response, or were due and never sent
/// @param meanBodyBytes the mean size of a response body
/// @param latency the latency of successful requests, from the moment each was due
/// @param nodeMicros the node's CPU time per request, if its process is visible
/// @param ownMicros the load generator's CPU time per request
/// @param residentKib the node's resident memory at the end
/// @param peakKib the node's peak memory
/// @param failures the rejected and unanswered requests, by cause
public record LoadReport(
    double seconds,
    Samples throughput,
    SortedMap<Integer, Long> statuses,
    long unanswered,
    long meanBodyBytes,
    Latency latency,
    Optional<Double> nodeMicros,
    Optional<Double> ownMicros,
    Optional<Long> residentKib,
    Optional<Long> peakKib,
    SortedMap<String, Long> failures) {

  /// The environment in which a node has no rate limits.
  public static final Map<String, String> LIMITS_OFF =
      Map.of(
          "PARLEY_HTTP_LIMITS_ADDRESS_RATE",
          "0",
          "PARLEY_HTTP_LIMITS_IP_RATE",
          "0",
          "PARLEY_HTTP_LIMITS_IP_MB_PER_DAY",
          "0");

  /// The advice that is printed after responses with status 429.
  public static final String RATE_LIMITED =
      "The node's rate limits were hit: raise http.limits.address_rate, ip_rate and ip_mb_per_day, or"
          + " start it with "
          + LIMITS_OFF.keySet().stream()
              .sorted()
              .map(name -> name + "=0")
              .collect(Collectors.joining(" "));

  private static final int TOO_MANY_REQUESTS = 429;

  private static final double MIB = 1_024;

  /// Latencies in microseconds, by percentile.
  public record Latency(long p50, long p90, long p99, long p999, long max) {

    public void print(PrintWriter out) {
      out.printf(
          Locale.ROOT,
          "latency ms   p50 %.2f  p90 %.2f  p99 %.2f  p99.9 %.2f  max %.2f%n",
          p50 / 1e3,
          p90 / 1e3,
          p99 / 1e3,
          p999 / 1e3,
          max / 1e3);
    }
  }

  public static LoadReport of(
      LatencyRecorder recorder, double seconds, CpuWindow node, CpuWindow self) {
    Latency latency =
        new Latency(
            recorder.percentile(50),
            recorder.percentile(90),
            recorder.percentile(99),
            recorder.percentile(99.9),
            recorder.max());
    return new LoadReport(
        seconds,
        recorder.throughput(),
        recorder.statuses(),
        recorder.unansweredCount(),
        recorder.meanBodyBytes(),
        latency,
        node.microsPerRequest(),
        self.microsPerRequest(),
        node.usage().flatMap(ProcessUsage::residentKib),
        node.usage().flatMap(ProcessUsage::peakKib),
        recorder.failures());
  }

  /// Prints the CPU and memory usage of the processes.
  ///
  /// @param unit the unit of work for CPU time: a request or a message
  public void printUsage(PrintWriter out, String unit) {
    out.println("node CPU     " + micros(nodeMicros) + " a " + unit);
    out.println("own CPU      " + micros(ownMicros) + " a " + unit);
    out.println(
        "node memory  " + mebibytes(residentKib) + " resident, " + mebibytes(peakKib) + " at most");
  }

  public static String mebibytes(Optional<Long> kib) {
    return kib.map(value -> String.format(Locale.ROOT, "%.0f MiB", value / MIB)).orElse("unknown");
  }

  private static String micros(Optional<Double> micros) {
    return micros.map(value -> String.format(Locale.ROOT, "%.0f µs", value)).orElse("unknown");
  }

  /// Adds time, latency and usage to a report for scripts.
  public void addTo(JsonObject json, String unit) {
    json.put("seconds", seconds)
        .put(
            "latency_us",
            new JsonObject()
                .put("p50", latency.p50())
                .put("p90", latency.p90())
                .put("p99", latency.p99())
                .put("p999", latency.p999())
                .put("max", latency.max()));
    nodeMicros.ifPresent(value -> json.put("node_cpu_us_per_" + unit, value));
    ownMicros.ifPresent(value -> json.put("own_cpu_us_per_" + unit, value));
    residentKib.ifPresent(value -> json.put("node_rss_kib", value));
    peakKib.ifPresent(value -> json.put("node_peak_rss_kib", value));
  }

  public boolean rateLimited() {
    return statuses.containsKey(TOO_MANY_REQUESTS);
  }

  /// Whether a request failed, or none was answered. The other figures are then misleading.
  public boolean failed() {
    return !failures.isEmpty() || statuses.isEmpty();
  }

  /// The number of requests that were answered with 2xx.
  public long succeeded() {
    return statuses.headMap(300).values().stream().mapToLong(Long::longValue).sum();
  }
}

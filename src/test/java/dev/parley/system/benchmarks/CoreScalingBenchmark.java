package dev.parley.system.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.client.WriteConcern;
import dev.parley.system.benchmarks.ThreadTimes.Times;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.CpuCosts;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;

/// Measures durable sends at the maximum throughput with 1, 2, 4, 8 and more API verticles, up to
/// the number of cores. With fewer cores than verticles the throughput cannot grow, but the other
/// columns still show whether it would.
final class CoreScalingBenchmark {

  /// Every node is sized for this many cores, so that only the number of verticles differs.
  private static final int CORES = Math.max(8, Runtime.getRuntime().availableProcessors());

  private CoreScalingBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    Jar.useLauncher(CpuCosts.JAVA_OPTIONS, "-XX:ActiveProcessorCount=" + CORES);
    Path directory = Files.createTempDirectory("core-scaling");
    try {
      TemporaryCertificate certificate = Benchmarks.trustedCertificate(directory);
      System.out.println(
          "| API verticles | event loops | sends a second | CPU per send, µs | in event loops | in the writer"
              + " | in the generator | an event loop's share of the work | its time blocked on locks |");
      System.out.println("|---".repeat(9) + "|");
      for (int verticles = 1; verticles <= CORES; verticles *= 2) {
        Map<String, String> settings = new HashMap<>(certificate.nodeSettings());
        settings.putAll(LoadReport.LIMITS_OFF);
        settings.put("PARLEY_STORE_DURABILITY", "always");
        settings.put("PARLEY_HTTP_INSTANCES", Integer.toString(verticles));
        try (JarNode node = JarNode.start(directory.resolve("node" + verticles), settings)) {
          measure(node, verticles);
        }
      }
    } finally {
      Benchmarks.delete(directory);
    }
  }

  private static void measure(JarNode node, int verticles) throws Exception {
    LoadRun sends = Benchmarks.sends(WriteConcern.COMMITTED, node);
    sends.warmUp(0, Benchmarks.SECONDS);
    try (ThreadTimes threads = new ThreadTimes(node.pid())) {
      long storedBefore = node.messages();
      threads.take();
      long cpuBefore = CpuCosts.cpuMicros(node);
      LoadReport report = sends.measure(0, Benchmarks.SECONDS / 3);
      long cpuMicros = CpuCosts.cpuMicros(node) - cpuBefore;
      List<Times> times = threads.take();
      assertThat(report.failures()).as("failed requests").isEmpty();

      // This includes the sends of the lead-in, which the report leaves out.
      double count = node.messages() - storedBefore;
      double rate = report.throughput().median();
      List<Times> loops = busiest(times, "eventloop", verticles);
      LongSummaryStatistics loopCpu =
          loops.stream().mapToLong(Times::cpuMicros).summaryStatistics();
      double blockedSeconds =
          loops.stream().mapToLong(Times::waitingMillis).sum() / 1e3 / loops.size();
      System.out.printf(
          Locale.ROOT,
          "| %d | %d | %.0f | %.0f | %.0f | %.0f | %.0f | %.1f to %.1f %% | %.2f %% |%n",
          verticles,
          loops.size(),
          rate,
          cpuMicros / count,
          loopCpu.getSum() / count,
          ThreadTimes.cpuMicros(times, "writer") / count,
          report.ownMicros().orElseThrow(),
          100.0 * loopCpu.getMin() / loopCpu.getSum(),
          100.0 * loopCpu.getMax() / loopCpu.getSum(),
          100 * blockedSeconds / (count / rate));
    }
  }

  private static List<Times> busiest(List<Times> threads, String inName, int count) {
    return threads.stream()
        .filter(thread -> thread.name().contains(inName))
        .sorted(Comparator.comparingLong(Times::cpuMicros).reversed())
        .limit(count)
        .toList();
  }
}

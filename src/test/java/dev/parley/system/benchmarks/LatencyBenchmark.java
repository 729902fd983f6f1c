package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;

import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.client.WriteConcern;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.CpuCosts;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/// The latency of a durable send over TLS at rising rates, up to saturation, for one node and for
/// two that both fsync each message. It prints the JSON that `plot_latency.py` draws.
final class LatencyBenchmark {

  private static final int FIRST_RATE = 250;
  private static final int LARGEST_STEP = 1_000;

  /// A moderate rate leaves CPU time to the JIT compilers.
  private static final int WARM_UP_RATE = 1_500;

  private static final int MEASURED_SECONDS = Benchmarks.SECONDS / 5;

  /// A node whose median latency is higher has a growing queue, and so is saturated.
  private static final long SATURATED_MICROS = 100_000;

  /// The status of a send that is as durable as was requested.
  private static final int DURABLE = 201;

  private LatencyBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    Jar.useLauncher(CpuCosts.JAVA_OPTIONS);
    Path directory = Files.createTempDirectory("latency");
    Vertx vertx = Vertx.vertx();
    try {
      TemporaryCertificate certificate = Benchmarks.trustedCertificate(directory);
      JsonObject curves = new JsonObject();
      for (int nodes = 1; nodes <= 2; nodes++) {
        try (JarNetwork network = new JarNetwork(vertx, directory.resolve("of" + nodes), nodes)) {
          JarNode first = Benchmarks.startSiblings(network, certificate).getFirst();
          WriteConcern concern = nodes == 1 ? WriteConcern.COMMITTED : WriteConcern.REPLICATED;
          curves.put(nodes == 1 ? "one node" : "two nodes", curve(first, concern));
        }
      }
      System.out.println(curves.encode());
    } finally {
      await(vertx.close());
      Benchmarks.delete(directory);
    }
  }

  /// Ends with the first rate that saturates the node, or before one at which a send fails.
  private static JsonArray curve(JarNode node, WriteConcern concern) throws Exception {
    LoadRun sends = Benchmarks.sends(concern, node);
    Benchmarks.warmUp(sends, WARM_UP_RATE, node);
    // From now on, each measurement first uses its new connections for two seconds.
    sends.warmUp(WARM_UP_RATE, 2);
    JsonArray runs = new JsonArray();
    for (int rate = FIRST_RATE; ; rate += Math.min(rate, LARGEST_STEP)) {
      LoadReport report = sends.measure(rate, MEASURED_SECONDS);
      System.err.println(rate + "/s: " + report.statuses() + " " + report.failures());
      if (report.failed() || !report.statuses().keySet().equals(Set.of(DURABLE))) {
        return runs;
      }
      JsonObject run = JsonObject.of("offered", rate, "achieved", report.throughput().median());
      report.addTo(run, "request");
      runs.add(run);
      if (report.latency().p50() > SATURATED_MICROS) {
        return runs;
      }
    }
  }
}

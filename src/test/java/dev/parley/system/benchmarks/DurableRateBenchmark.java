package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;

import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.client.WriteConcern;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// The latency of a send that two nodes have fsynced, at several rates. The arguments are the
/// rates, in ascending order. It prints a table on standard error, and the input of
/// `plot_latency.py` on standard output.
final class DurableRateBenchmark {

  private static final List<Integer> RATES = List.of(250, 500, 1_000, 1_500, 2_000, 2_500, 3_000);
  private static final int WARM_UP_SECONDS = Benchmarks.SECONDS * 3 / 2;

  /// A moderate rate leaves CPU time to the JIT compilers.
  private static final int WARM_UP_RATE = 1_000;

  /// Three minutes by default, so that a pause that comes once a minute is always measured.
  private static final int MEASURED_SECONDS = Benchmarks.SECONDS * 3;

  /// The status of a send that the second node has confirmed.
  private static final int REPLICATED = 201;

  private DurableRateBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    List<Integer> rates =
        arguments.length == 0 ? RATES : Stream.of(arguments).map(Integer::valueOf).toList();
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("durable-rate");
    Vertx vertx = Vertx.vertx();
    try (JarNetwork network = new JarNetwork(vertx, directory, 2)) {
      Benchmarks.serveTls(network, Benchmarks.trustedCertificate(directory));
      network.set("PARLEY_STORE_DURABILITY", "always");
      network.set("PARLEY_P2P_PEER_KIB_PER_SECOND", "0");
      network.makeSiblings();
      network.bypassCables();
      network.startAll();
      network.awaitPeers();
      LoadRun sends = Benchmarks.sends(WriteConcern.REPLICATED, network.node(0));
      sends.warmUp(WARM_UP_RATE, WARM_UP_SECONDS);
      System.out.println(JsonObject.of("runs", measure(sends, rates)).encode());
    } finally {
      await(vertx.close());
      Benchmarks.delete(directory);
    }
  }

  /// Stops at the first rate at which a send is not confirmed.
  private static JsonArray measure(LoadRun sends, List<Integer> rates) throws Exception {
    PrintWriter table = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    JsonArray runs = new JsonArray();
    for (int rate : rates) {
      LoadReport report = sends.measure(rate, MEASURED_SECONDS);
      table.printf(Locale.ROOT, "%5d/s %s %s ", rate, report.statuses(), report.failures());
      report.latency().print(table);
      report.printUsage(table, "send");
      if (report.failed() || !report.statuses().keySet().equals(Set.of(REPLICATED))) {
        break;
      }
      JsonObject run =
          JsonObject.of(
              "requests_per_second", JsonObject.of("median", report.throughput().median()));
      report.addTo(run, "request");
      runs.add(run);
    }
    return runs;
  }
}

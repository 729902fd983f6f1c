package dev.parley.system.benchmarks.nostr;

import static dev.parley.Wait.await;

import dev.parley.cli.load.Samples;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/// Compares a new node with a Nostr relay on the same Linux machine, in alternating rounds, and
/// prints a Markdown table. Arguments: the relay's URL, its process id, and optionally the number
/// of rounds. The relay should be empty, and must accept 1 200 connections without rate limits.
final class NostrRelayBenchmark {

  private static final int WARM_UP_ROUNDS = 2;
  private static final int ROUNDS = 3;

  private interface Step {
    Map<String, Double> run(ComparedServer server) throws Exception;
  }

  private static final List<Step> STEPS =
      List.of(Workload::sends, Workload::reads, Workload::deliveries);

  /// The samples of one figure. Those with the same index are from the same round.
  private record Row(List<Double> node, List<Double> relay) {}

  private final Map<String, Row> rows = new LinkedHashMap<>();

  private NostrRelayBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    if (arguments.length < 2) {
      throw new IllegalArgumentException("usage: ws://HOST:PORT PID [ROUNDS]");
    }
    URI url = URI.create(arguments[0]);
    long pid = Long.parseLong(arguments[1]);
    int rounds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : ROUNDS;
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("nostr");
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    NostrRelayBenchmark benchmark = new NostrRelayBenchmark();
    try (JarNode node = ParleyNode.start(directory.resolve("data"))) {
      benchmark.recordMemory(node.pid(), pid, "when empty");
      benchmark.compare(new ParleyNode(vertx, node), new NostrRelay(vertx, url, pid), rounds);
      benchmark.recordMemory(node.pid(), pid, "at the end");
    } finally {
      await(vertx.close());
      Benchmarks.delete(directory);
    }
    benchmark.print();
  }

  private void compare(ComparedServer node, ComparedServer relay, int rounds) throws Exception {
    Workload.fill(node);
    Workload.fill(relay);
    for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
      System.err.println(round < 0 ? "warming up" : "round " + (round + 1) + " of " + rounds);
      // The order alternates, because a server's background work may slow the next one down.
      boolean nodeFirst = round % 2 == 0;
      for (Step step : STEPS) {
        Map<String, Double> first = step.run(nodeFirst ? node : relay);
        Map<String, Double> second = step.run(nodeFirst ? relay : node);
        if (round >= 0) {
          record(nodeFirst ? first : second, nodeFirst ? second : first);
        }
      }
    }
  }

  private void recordMemory(long nodePid, long relayPid, String when) throws Exception {
    record(Workload.memory(nodePid, when), Workload.memory(relayPid, when));
  }

  private void record(Map<String, Double> node, Map<String, Double> relay) {
    for (String name : node.keySet()) {
      Row row = rows.computeIfAbsent(name, _ -> new Row(new ArrayList<>(), new ArrayList<>()));
      row.node().add(node.get(name));
      row.relay().add(relay.get(name));
    }
  }

  private void print() {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    out.println("| median (range) | Parley | relay | Parley / relay |");
    out.println("|---|---|---|---|");
    rows.forEach((name, row) -> {
      List<Double> ratios =
          IntStream.range(0, row.node().size())
              .mapToObj(round -> row.node().get(round) / row.relay().get(round))
              .toList();
      out.printf(
          Locale.ROOT,
          "| %s | %s | %s | %s |%n",
          name,
          cell("%.1f", row.node()),
          cell("%.1f", row.relay()),
          cell("%.2f", ratios));
    });
  }

  private static String cell(String number, List<Double> values) {
    Samples samples = new Samples(values);
    String format = values.size() == 1 ? number : number + " (" + number + " to " + number + ")";
    return String.format(Locale.ROOT, format, samples.median(), samples.min(), samples.max());
  }
}

package dev.parley.system.benchmarks.nostr;

import static dev.parley.Wait.await;

import dev.parley.system.benchmarks.Comparison;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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
      List.of(
          Workload::sends,
          Workload::pacedSends,
          Workload::reads,
          Workload::pacedReads,
          Workload::uncompressedReads,
          Workload::deliveries);

  private final Comparison comparison = new Comparison(List.of("relay", "Parley"));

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
    benchmark.comparison.print();
  }

  private void compare(ComparedServer node, ComparedServer relay, int rounds) throws Exception {
    Workload.fill(node);
    Workload.fill(relay);
    for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
      System.err.println(round < 0 ? "warming up" : "round " + (round + 1) + " of " + rounds);
      for (Step step : STEPS) {
        comparison.measure(round, List.of(() -> step.run(relay), () -> step.run(node)));
      }
    }
  }

  private void recordMemory(long nodePid, long relayPid, String when) throws Exception {
    comparison.measure(
        0, List.of(() -> Workload.memory(relayPid, when), () -> Workload.memory(nodePid, when)));
  }
}

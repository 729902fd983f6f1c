package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.GcLog;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.ProcessResources;
import dev.parley.system.fixtures.TlsListeners;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// What event streams cost in memory and GC pauses. The argument is their number.
public final class EventsBenchmark {

  private final Path directory;
  private final Vertx vertx;

  public EventsBenchmark(Vertx vertx, Path directory) {
    this.vertx = vertx;
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("events");
    EventsBenchmark benchmark = new EventsBenchmark(Vertx.vertx(), directory);
    try {
      benchmark.streams(arguments.length == 0 ? 10_000 : Integer.parseInt(arguments[0]));
    } finally {
      await(benchmark.vertx.close());
      Benchmarks.delete(directory);
    }
  }

  /// Opens streams over TLS at a node with 2 GB and default limits, and sends each a message. Fails
  /// unless all receive theirs.
  public void streams(int count) throws Exception {
    TemporaryCertificate certificate = TemporaryCertificate.create(directory);
    GcLog gc = new GcLog(directory.resolve("gc.log"));
    ProcessBuilder launcher =
        Jar.launcher(
            "-XX:MaxRAM=2g " + gc.option(),
            directory,
            certificate.nodeSettings(),
            "node",
            "--http=127.0.0.1:0");
    try (JarNode node = new JarNode(launcher);
        TlsListeners listeners = new TlsListeners(vertx, node, certificate, count)) {
      ProcessResources before = ProcessResources.of(node);
      int open = listeners.connect();
      listeners.sendToEach();
      int delivered = listeners.awaitMessage();
      System.out.printf(
          Locale.ROOT,
          "streams=%d refused=%d delivered=%d failures=%s%n",
          count,
          count - open,
          delivered,
          listeners.failures());
      List<GcLog.Pause> pauses =
          gc.pauses().stream().sorted(Comparator.comparingDouble(GcLog.Pause::ms)).toList();
      System.out.printf(
          Locale.ROOT,
          "GC pauses=%d median=%.1f ms longest=%.1f ms: %s%n",
          pauses.size(),
          pauses.get(pauses.size() / 2).ms(),
          pauses.getLast().ms(),
          pauses.getLast().description());
      ProcessResources after = ProcessResources.of(node);
      System.out.printf(
          Locale.ROOT,
          "live heap per stream=%.1f KiB, live heap=%d MiB, RSS before=%.0f MiB, RSS=%.0f MiB%n",
          (after.liveHeapBytes() - before.liveHeapBytes()) / 1024.0 / open,
          after.liveHeapBytes() >> 20,
          before.residentMib(),
          after.residentMib());
      assertThat(delivered).as("streams that received their message").isEqualTo(count);
    }
  }
}

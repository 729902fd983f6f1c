package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.NeedsLinux;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.ProcessUsage;
import dev.parley.client.WriteConcern;
import dev.parley.node.store.db.OpenFiles;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.EventListeners;
import dev.parley.system.fixtures.GcLog;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node's heap follows its live data without full collections, although the launcher allows it
/// gigabytes.
@Tag("slow")
@NeedsLinux
class MemoryIT {

  private static final int ROUNDS = 6;
  private static final int CONNECTIONS = 64;
  private static final int READS = 4_000;
  private static final int STREAMS = 500;

  /// Their live data fills the initial heap.
  private static final int MANY_STREAMS = 14_000;

  /// The heap needs two or three cycles to grow.
  private static final int MAX_MARKING_CYCLES = 4;

  /// The young generation depends on the number of cores.
  private static final String MACHINE = "-XX:MaxRAM=8g -XX:ActiveProcessorCount=2";

  /// About four times the live data.
  private static final double MAX_HEAP_MIB = 130;

  /// With its default options, G1 commits more.
  private static final double MAX_COMMITTED_MIB = 2 * MAX_HEAP_MIB;

  @TempDir private Path directory;

  @Test
  void the_heap_stays_small_without_a_full_collection() throws Exception {
    GcLog gc = new GcLog(directory.resolve("gc.log"));
    try (JarNode node = start(gc, 2 * STREAMS)) {
      runLoad(node);

      // Between collections, the used heap depends on how full the young generation happens to be.
      assertThat((double) gc.pauses().getLast().heapAfterMib()).isLessThan(MAX_HEAP_MIB);
      assertThat(heapMib(node, "committed")).isLessThan(MAX_COMMITTED_MIB);
      assertThat(gc.pauses())
          .isNotEmpty()
          .filteredOn(pause -> pause.description().contains("Full"))
          .isEmpty();
    }
  }

  @Test
  void many_listeners_do_not_keep_the_collector_marking() throws Exception {
    assumeTrue(OpenFiles.limit() >= MANY_STREAMS + 3_000, "ulimit -n is too low for this");
    GcLog gc = new GcLog(directory.resolve("gc.log"));
    try (JarNode node = start(gc, MANY_STREAMS);
        EventListeners listeners = new EventListeners(MANY_STREAMS)) {
      LoadPlan plan = Benchmarks.plan(LoadPlan.Mode.READS, WriteConcern.ACCEPTED, 4, 4, "identity");
      LoadRun load = Benchmarks.load(plan, node.url(), node);
      load.prefill();

      listeners.connect(node);
      Benchmarks.requests(load, 300, 15);

      assertThat(gc.pauses())
          .filteredOn(pause -> pause.description().contains("Concurrent Start"))
          .filteredOn(pause -> !pause.description().contains("Metadata GC Threshold"))
          .hasSizeLessThanOrEqualTo(MAX_MARKING_CYCLES);
    }
  }

  private JarNode start(GcLog gc, int streams) throws IOException {
    String[] command = {"node", "--http=127.0.0.1:0", "--data=node"};
    String options = MACHINE + " " + gc.option();
    return new JarNode(
        Jar.launcher(options, directory, EventListeners.settingsFor(streams), command));
  }

  /// Prints the node's memory after each round.
  private static void runLoad(JarNode node) throws Exception {
    LoadRun load =
        Benchmarks.load(LoadPlan.Mode.READS, WriteConcern.ACCEPTED, CONNECTIONS, node.url(), node);
    for (int round = 1; round <= ROUNDS; round++) {
      // This sends 5 000 messages.
      load.prefill();
      long reads = 0;
      while (reads < READS) {
        reads += Benchmarks.requests(load, 0, 1);
      }
      try (EventListeners listeners = new EventListeners(STREAMS)) {
        listeners.connect(node);
      }
      long residentMib = new ProcessUsage(node.pid()).residentKib().orElseThrow() >> 10;
      System.out.printf(
          Locale.ROOT,
          "round %d: heap %.0f MiB, resident %d MiB%n",
          round,
          heapMib(node, "used"),
          residentMib);
    }
  }

  private static double heapMib(JarNode node, String figure) throws Exception {
    double bytes = node.metric("jvm_memory_" + figure + "_bytes{area=\"heap\"");
    assertThat(bytes).isPositive();
    return bytes / (1 << 20);
  }
}

package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.Wait;
import dev.parley.client.WriteConcern;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.StoreContents;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random nodes die while all are written to: nothing that was committed is lost anywhere.
/// `-Dparley.kills` sets the number of kills.
@Order(2)
@Tag("smoke")
class NetworkKillIT {

  private static final int KILLS = Integer.getInteger("parley.kills", 2);
  private static final int WRITES_BETWEEN_KILLS = TestSize.of(200, 3_000);
  private static final int NODES = 3;

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final Random random = new Random(4);
  private final List<ContinuousWriter> writings = new ArrayList<>();
  private final List<Future<Void>> ends = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
  }

  @Test
  void nothing_committed_is_lost_when_random_nodes_die() throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, NODES)) {
      network.startAll();
      for (int node = 0; node < NODES; node++) {
        write(network, node);
      }
      for (int kill = 0; kill < KILLS; kill++) {
        int before = committed();
        await().until(() -> committed() >= before + WRITES_BETWEEN_KILLS);
        int victim = random.nextInt(NODES);
        network.kill(victim);
        network.start(victim);
        write(network, victim);
      }
      writings.forEach(ContinuousWriter::enough);
      await(Future.all(ends), Wait.LONG);
      long quietSince = System.nanoTime();
      network.converged();
      System.out.printf(
          Locale.ROOT,
          "equal %d ms after the last write, messages=%d committed=%d%n",
          (System.nanoTime() - quietSince) / 1_000_000,
          network.node(0).messages(),
          committed());
      for (int node = 0; node < NODES; node++) {
        for (ContinuousWriter writing : writings) {
          writing.requireAllOn(network.url(node));
        }
      }

      network.terminateAll();
      for (int node = 1; node < NODES; node++) {
        assertThat(StoreContents.of(network.data(node)))
            .isEqualTo(StoreContents.of(network.data(0)));
      }
    }
  }

  private int committed() {
    return writings.stream().mapToInt(ContinuousWriter::count).sum();
  }

  private void write(JarNetwork network, int node) throws Exception {
    ContinuousWriter writing =
        new ContinuousWriter(vertx, WriteConcern.COMMITTED, 200, new CountDownLatch(1));
    writing.pauses(Duration.ofMillis(TestSize.of(1_500, 200)));
    writings.add(writing);
    ends.add(writing.until(network.url(node)));
  }
}

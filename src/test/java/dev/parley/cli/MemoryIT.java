package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.NeedsLinux;
import dev.parley.cli.load.ProcessUsage;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's heap follows its live data, although the launcher allows it gigabytes. */
@Tag("slow")
@NeedsLinux
class MemoryIT {

  private static final int ROUNDS = 6;
  private static final int CLIENTS = 64;
  private static final int SENDS = 5_000;
  private static final int READS = 4_000;
  private static final int STREAMS = 500;

  /** The young generation depends on the number of cores. */
  private static final String MACHINE = "-XX:MaxRAM=8g -XX:ActiveProcessorCount=2";

  /** About four times the live data. */
  private static final double MAX_HEAP_MIB = 130;

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void the_heap_stays_small_on_the_java_that_releases_bundle() throws Exception {
    assertThat(heapAfterLoad(ReleaseJava.home())).isLessThan(MAX_HEAP_MIB);
  }

  @Test
  void the_heap_stays_small_on_the_java_of_this_build() throws Exception {
    assertThat(heapAfterLoad(Path.of(System.getProperty("java.home")))).isLessThan(MAX_HEAP_MIB);
  }

  /**
   * Prints the node's memory after each round, and returns the MiB that its heap uses after the
   * last.
   */
  private double heapAfterLoad(Path java) throws Exception {
    ProcessBuilder launcher =
        Jar.launcher(
            java,
            MACHINE,
            directory,
            EventListeners.settingsFor(2 * STREAMS),
            "node",
            "--http=127.0.0.1:0",
            "--data=node");
    try (JarNode node = new JarNode(launcher)) {
      URI url = node.url();
      List<ParleyClient> clients =
          Stream.generate(
                  () -> ParleyClient.create(vertx, ClientOptions.of(url, SigningKey.random())))
              .limit(CLIENTS)
              .toList();
      Recipient peer = new Recipient.Peer(SigningKey.random().address());
      for (int round = 1; round <= ROUNDS; round++) {
        request(
            clients,
            SENDS,
            client -> client.send(peer, Draft.text("x".repeat(256)), WriteConcern.COMMITTED));
        request(clients, READS, client -> client.messages(peer, MessageFilter.latest(10)));
        try (EventListeners listeners = new EventListeners(STREAMS)) {
          listeners.connect(node);
        }
        long residentMib = new ProcessUsage(node.pid()).residentKib().orElseThrow() >> 10;
        System.out.printf(
            Locale.ROOT,
            "%s, round %d: heap %.0f MiB, resident %d MiB%n",
            java.getFileName(),
            round,
            heapMib(node),
            residentMib);
      }
      return heapMib(node);
    }
  }

  private static void request(
      List<ParleyClient> clients, int count, Function<ParleyClient, Future<?>> request) {
    for (int done = 0; done < count; done += clients.size()) {
      await(Future.all(clients.stream().map(request).toList()));
    }
  }

  private static double heapMib(JarNode node) throws Exception {
    double bytes = node.metric("jvm_memory_used_bytes{area=\"heap\"");
    assertThat(bytes).isPositive();
    return bytes / (1 << 20);
  }
}

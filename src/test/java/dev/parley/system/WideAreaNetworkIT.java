package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.NeedsLinux;
import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Convergence;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.CpuCosts;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.WideAreaNetwork;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A private network of twenty nodes with the default settings, on slow and lossy links. While it
/// grows, the test prints how long a message takes to the last node, and what it costs each node.
/// Then the network is partitioned under writes, and a third of the nodes are killed.
@Tag("release")
@NeedsLinux
class WideAreaNetworkIT {

  private static final List<Integer> SIZES = List.of(3, 10, 20);
  private static final int NODES = 20;
  private static final int MESSAGES_PER_SECOND = 2;

  /// Long enough for every connection across the partition to time out.
  private static final int PARTITION_SECONDS = 120;

  /// A message that has not reached all nodes yet.
  private record InFlight(long sentNanos, AtomicInteger missingNodes) {}

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final SigningKey author = SigningKey.random();
  private final SigningKey reader = SigningKey.random();
  private final Random random = new Random(1);
  private final List<JarNode> nodes = new ArrayList<>();
  private final List<ParleyClientImpl> authorAt = new ArrayList<>();
  private final Map<String, InFlight> inFlight = new ConcurrentHashMap<>();
  private final Histogram delayMillis = new ConcurrentHistogram(3);
  private final Set<Hash> acknowledged = ConcurrentHashMap.newKeySet();
  private WideAreaNetwork network;

  @AfterEach
  void stop() throws IOException {
    await(vertx.close());
    for (JarNode node : nodes) {
      node.close();
    }
    if (network != null) {
      network.close();
    }
  }

  @Test
  void nothing_acknowledged_is_lost_and_no_honest_node_is_banned() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "network namespaces need root");
    network = new WideAreaNetwork(NODES);
    found();
    for (int size : SIZES) {
      growTo(size);
      deliver(Benchmarks.SECONDS / 2);
      measure(size + " nodes");
    }

    partitionAndKill();

    long healed = System.nanoTime();
    for (JarNode node : nodes) {
      await()
          .atMost(Wait.LONG)
          .pollInterval(Duration.ofSeconds(1))
          .until(node::messages, count -> count >= acknowledged.size());
    }
    System.out.printf(
        Locale.ROOT,
        "all nodes had the %d acknowledged messages %d s after the healing%n",
        acknowledged.size(),
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - healed));
    nodes.forEach(node -> node.awaitPeers(NODES - 1));
    Convergence.awaitSame(IntStream.range(0, NODES).mapToObj(this::dataOf).toList());
    assertThat(acknowledged).allMatch(id -> await(authorAt.getFirst().isStored(id)));
    measure("after the faults");
    for (JarNode node : nodes) {
      assertNoBanBy(node);
    }
  }

  private void found() throws Exception {
    JarNode first = start(0);
    nodes.add(first);
    authorAt.add(client(0, author));
    await(LinkClient.of(authorAt.getFirst()).join(first.firstLink()));
    await(NetworkClient.of(authorAt.getFirst()).add(reader.address(), Role.MEMBER));
    listenAt(0);
  }

  private void growTo(int size) throws Exception {
    for (int host = nodes.size(); host < size; host++) {
      JoinLink link = await(LinkClient.of(authorAt.getFirst()).forNode(LinkOptions.NODE)).link();
      nodes.add(start(host, "--join=" + link.url()));
      authorAt.add(client(host, author));
      listenAt(host);
    }
    nodes.forEach(node -> node.awaitPeers(size - 1));
  }

  private JarNode start(int host, String... flags) throws IOException {
    String address = network.address(host);
    ProcessBuilder launcher =
        Jar.launcher(
            Jar.SMALL_MACHINE + " " + CpuCosts.JAVA_OPTIONS,
            directory,
            Map.of("PARLEY_HTTP_METRICS_LISTEN", address + ":9464"),
            "node",
            "--http=" + urlOf(host).getAuthority(),
            "--data=" + dataOf(host));
    launcher.command().addAll(List.of(flags));
    return new JarNode(network.on(host, launcher));
  }

  private Path dataOf(int host) {
    return directory.resolve("node" + host);
  }

  private URI urlOf(int host) {
    return URI.create("http://" + network.address(host) + ":3000");
  }

  private ParleyClientImpl client(int host, SigningKey key) {
    return ParleyClientImpl.create(vertx, ClientOptions.of(urlOf(host), key));
  }

  /// Opens the reader's event stream at a node, which reconnects by itself after a restart.
  private void listenAt(int host) {
    ParleyClient client = client(host, reader);
    // A node that has just joined may not know the reader yet.
    await().ignoreExceptions().until(() -> await(client.signedStatus()) != null);
    Promise<Void> ready = Promise.promise();
    client
        .events()
        .exceptionHandler(ready::tryFail)
        .handler(event -> {
          if (event instanceof LiveEvent.NewMessage message) {
            noteArrival(message.message().text());
          } else if (event instanceof LiveEvent.Ready) {
            ready.tryComplete();
          }
        });
    await(ready.future());
  }

  private void noteArrival(String text) {
    InFlight message = inFlight.get(text);
    if (message != null && message.missingNodes().decrementAndGet() == 0) {
      delayMillis.recordValue(
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - message.sentNanos()));
      inFlight.remove(text);
    }
  }

  private void measure(String name) throws Exception {
    delayMillis.reset();
    network.takeTraffic();
    long cpuBefore = cpuMicros();
    deliver(Benchmarks.SECONDS);
    double messagesAtNodes = (double) delayMillis.getTotalCount() * nodes.size();
    long median = delayMillis.getValueAtPercentile(50);
    System.out.printf(
        Locale.ROOT,
        "%s: until the last node p50=%d ms (%.1f longest round trips) p90=%d ms max=%d ms;"
            + " per message and node: sent=%.0f bytes cpu=%.1f ms%n",
        name,
        median,
        (double) median / WideAreaNetwork.LONGEST_ROUND_TRIP.toMillis(),
        delayMillis.getValueAtPercentile(90),
        delayMillis.getMaxValue(),
        network.takeTraffic() / messagesAtNodes,
        (cpuMicros() - cpuBefore) / 1e3 / messagesAtNodes);
  }

  private long cpuMicros() throws IOException {
    long sum = 0;
    for (JarNode node : nodes) {
      sum += CpuCosts.cpuMicros(node);
    }
    return sum;
  }

  /// Writes, and waits until the reader has got every message at every node.
  private void deliver(int seconds) {
    inFlight.clear();
    await(Future.all(write(seconds)));
    await().untilAsserted(() -> assertThat(inFlight).isEmpty());
  }

  /// Sends texts of 256 bytes to the running nodes in turn, and returns without waiting.
  private List<Future<?>> write(int seconds) {
    List<ParleyClientImpl> running =
        IntStream.range(0, nodes.size())
            .filter(host -> nodes.get(host).process().isAlive())
            .mapToObj(authorAt::get)
            .toList();
    Recipient to = new Recipient.Peer(reader.address());
    List<Future<?>> sends = new ArrayList<>();
    long start = System.nanoTime();
    for (int i = 0; i < seconds * MESSAGES_PER_SECOND; i++) {
      LockSupport.parkNanos(start + i * 1_000_000_000L / MESSAGES_PER_SECOND - System.nanoTime());
      byte[] noise = new byte[192];
      random.nextBytes(noise);
      String text = Base64.getEncoder().encodeToString(noise);
      inFlight.put(text, new InFlight(System.nanoTime(), new AtomicInteger(nodes.size())));
      sends.add(
          running
              .get(i % running.size())
              .send(to, Draft.text(text), WriteConcern.COMMITTED)
              .onSuccess(receipt -> acknowledged.add(receipt.key())));
    }
    return sends;
  }

  /// The killed nodes restart during the partition, and include the one that all have joined.
  private void partitionAndKill() throws Exception {
    network.partition(everyNth(2));
    List<Future<?>> beforeKill = write(PARTITION_SECONDS / 2);
    for (int host : everyNth(3)) {
      nodes.get(host).kill();
      assertNoBanBy(nodes.get(host));
    }
    await(Future.all(write(PARTITION_SECONDS / 2)));
    await(Future.join(beforeKill).otherwiseEmpty());
    assertThat(nodes.get(1).messages()).as("behind the partition").isLessThan(acknowledged.size());

    for (int host : everyNth(3)) {
      nodes.get(host).close();
      nodes.set(host, start(host));
    }
    network.heal();
  }

  private static List<Integer> everyNth(int n) {
    return IntStream.range(0, NODES).filter(host -> host % n == 0).boxed().toList();
  }

  /// Sync logs the first of these phrases when it bans a peer, and gossip the second.
  private static void assertNoBanBy(JarNode node) throws IOException {
    assertThat(node.log()).doesNotContain(" is banned for ", " is disconnected for ");
  }
}

package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.EventListeners;
import dev.parley.system.fixtures.GcLog;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.ProcessResources;
import dev.parley.system.fixtures.TlsListeners;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.HdrHistogram.ConcurrentHistogram;

/// What streams of events cost, and how late events are. Arguments: `streams [count]`, `latency
/// [messages a second]`, `fanout [listeners]`.
public final class EventsBenchmark {

  private static final int FAN_OUT_WARM_UP = 1_000;

  private final Path directory;
  private final Vertx vertx;

  public EventsBenchmark(Vertx vertx, Path directory) {
    this.vertx = vertx;
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    String what = arguments.length == 0 ? "streams" : arguments[0];
    int number = arguments.length < 2 ? 0 : Integer.parseInt(arguments[1]);
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("events");
    EventsBenchmark benchmark = new EventsBenchmark(Vertx.vertx(), directory);
    try {
      switch (what) {
        case "streams" -> benchmark.streams(number == 0 ? 10_000 : number);
        case "latency" -> benchmark.latency(number == 0 ? 200 : number);
        case "fanout" -> benchmark.fanOut(number == 0 ? 1_000 : number);
        default -> throw new IllegalArgumentException(what);
      }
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

  private static long residentKib(JarNode node) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + node.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0);
  }

  /// The CPU time of a delivery, when all listeners are in one group with 10 messages a second.
  private void fanOut(int count) throws Exception {
    try (EventListeners listeners = new EventListeners(count);
        JarNode node =
            JarNode.start(directory.resolve("data"), EventListeners.settingsFor(count))) {
      ParleyClient writer =
          ParleyClient.create(vertx, ClientOptions.of(node.url(), SigningKey.random()));
      Hash chat = await(writer.groups().create(ChatKind.GROUP, "all")).chat();
      for (Address user : listeners.users()) {
        await(writer.groups().add(chat, user, Role.MEMBER));
      }
      listeners.connect(node);
      Recipient group = new Recipient.Group(chat);
      deliver(writer, group, listeners, FAN_OUT_WARM_UP, 0);
      for (int round = 0; round < 5; round++) {
        CpuTime before = CpuTime.of(node);
        deliver(writer, group, listeners, 100, 100);
        CpuTime after = CpuTime.of(node);
        double user = (after.userMicros() - before.userMicros()) / (100.0 * count);
        double system = (after.systemMicros() - before.systemMicros()) / (100.0 * count);
        System.out.printf(
            Locale.ROOT,
            "CPU a delivery=%.1f us, of it the kernel=%.1f us, ratio=%.2f, memory=%d MiB%n",
            user + system,
            system,
            (user + system) / system,
            residentKib(node) >> 10);
      }
    }
  }

  private static void deliver(
      ParleyClient writer, Recipient to, EventListeners listeners, int messages, long everyMs)
      throws Exception {
    for (int i = 0; i < messages; i++) {
      long next = System.currentTimeMillis() + everyMs;
      await(writer.send(to, Draft.text("x".repeat(256)), WriteConcern.ACCEPTED));
      listeners.awaitMessage();
      Thread.sleep(Math.max(0, next - System.currentTimeMillis()));
    }
  }

  /// What Linux has counted for a process, in steps of 10 ms.
  private record CpuTime(long userMicros, long systemMicros) {

    static CpuTime of(JarNode node) throws IOException {
      String stat = Files.readString(Path.of("/proc/" + node.pid() + "/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return new CpuTime(Long.parseLong(fields[11]) * 10_000, Long.parseLong(fields[12]) * 10_000);
    }
  }

  /// From the sender's request to the event, on the same node and on another. This JVM warms up
  /// against nodes that are then discarded, so that the later rounds measure only the nodes.
  private void latency(int rate) throws Exception {
    TemporaryCertificate certificate = Benchmarks.trustedCertificate(directory);
    latency(rate, certificate, "discarded", List.of("cold generator"));
    latency(rate, certificate, "measured", List.of("cold nodes", "warm nodes"));
  }

  private void latency(int rate, TemporaryCertificate certificate, String name, List<String> rounds)
      throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory.resolve(name), 2)) {
      Benchmarks.serveTls(network, certificate);
      network.bypassCables();
      network.startAll();
      network.awaitPeers();
      SigningKey bob = SigningKey.random();
      ParleyClient writer =
          ParleyClient.create(
              vertx, ClientOptions.of(network.node(0).httpsUrl(), SigningKey.random()));
      Map<String, Long> sent = new ConcurrentHashMap<>();
      List<ConcurrentHistogram> late = new ArrayList<>();
      List<ParleyClient> readers = new ArrayList<>();
      for (int node = 0; node < 2; node++) {
        late.add(new ConcurrentHistogram(60_000_000, 3));
        readers.add(
            ParleyClient.create(vertx, ClientOptions.of(network.node(node).httpsUrl(), bob)));
        await(listen(readers.get(node), sent, late.get(node)));
      }
      for (String round : rounds) {
        sent.clear();
        late.forEach(ConcurrentHistogram::reset);
        write(writer, new Recipient.Peer(bob.address()), sent, rate, round);
        // A backlog must not delay the next round.
        await().until(() -> late.stream().allMatch(one -> one.getTotalCount() == sent.size()));
        print(round + ", same node", late.get(0));
        print(round + ", other node", late.get(1));
      }
      await(Future.all(readers.stream().map(ParleyClient::close).toList()));
    }
  }

  /// Completes when the stream is open.
  private static Future<Void> listen(
      ParleyClient reader, Map<String, Long> sent, ConcurrentHistogram late) {
    Promise<Void> ready = Promise.promise();
    reader
        .events()
        .handler(event -> {
          if (event instanceof NewMessage message) {
            long sentAt = sent.get(message.message().text());
            late.recordValue((System.nanoTime() - sentAt) / 1_000);
          } else if (event instanceof LiveEvent.Ready) {
            ready.tryComplete();
          }
        });
    return ready.future();
  }

  private static void print(String what, ConcurrentHistogram late) {
    System.out.printf(
        Locale.ROOT,
        "%s: told=%d p50=%.1f ms p90=%.1f ms p99=%.1f ms max=%.1f ms%n",
        what,
        late.getTotalCount(),
        late.getValueAtPercentile(50) / 1e3,
        late.getValueAtPercentile(90) / 1e3,
        late.getValueAtPercentile(99) / 1e3,
        late.getMaxValue() / 1e3);
  }

  private static void write(
      ParleyClient writer, Recipient to, Map<String, Long> sent, int rate, String round)
      throws InterruptedException {
    long start = System.nanoTime();
    for (int i = 0; i < rate * Benchmarks.SECONDS; i++) {
      long early = start + i * 1_000_000_000L / rate - System.nanoTime();
      if (early > 0) {
        Thread.sleep(early / 1_000_000, (int) (early % 1_000_000));
      }
      String text = round + " " + i + "x".repeat(200);
      sent.put(text, System.nanoTime());
      writer.send(to, Draft.text(text), WriteConcern.ACCEPTED);
    }
  }
}

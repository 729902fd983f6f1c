package dev.parley.cli;

import static dev.parley.Wait.await;

import dev.parley.Wait;
import dev.parley.client.ClientOptions;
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
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * What streams of events cost, and how late events are. Arguments: {@code idle [streams]}, {@code
 * latency [messages a second]}, {@code fanout [listeners]}.
 */
final class EventsBenchmark {

  private static final int SECONDS = 20;
  private static final int WARM_UP_WRITES = 100_000;
  private static final int WRITES = 10_000;
  private static final int ROUNDS = 11;
  private static final int FAN_OUT_WARM_UP = 1_000;

  private final Path directory;
  private final Vertx vertx = Vertx.vertx();

  private EventsBenchmark(Path directory) {
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    String what = arguments.length == 0 ? "idle" : arguments[0];
    int number = arguments.length < 2 ? 0 : Integer.parseInt(arguments[1]);
    if (System.getProperty(Jar.FLAGS) == null) {
      System.setProperty(Jar.FLAGS, "-Xmx400m -XX:+UseSerialGC");
    }
    Path directory = Files.createTempDirectory("events");
    EventsBenchmark benchmark = new EventsBenchmark(directory);
    try {
      switch (what) {
        case "idle" -> benchmark.idle(number == 0 ? 10_000 : number);
        case "latency" -> benchmark.latency(number == 0 ? 200 : number);
        case "fanout" -> benchmark.fanOut(number == 0 ? 1_000 : number);
        default -> throw new IllegalArgumentException(what);
      }
    } finally {
      await(benchmark.vertx.close());
      ReplicationBenchmark.delete(directory);
    }
  }

  /** Memory and CPU time with many streams, and how long it takes until all are back. */
  private void idle(int count) throws Exception {
    Map<String, String> environment = EventListeners.settingsFor(count);
    EventListeners listeners = new EventListeners(count);
    Path data = directory.resolve("data");
    try (JarNode node = JarNode.start(data, environment)) {
      sendCost(node, WARM_UP_WRITES);
      long before = residentKib(node);
      long took = listeners.connect(node);
      Thread.sleep(SECONDS * 1_000);
      System.out.printf(
          "streams=%d open after=%.1f s memory before=%d MiB with them=%d MiB%n",
          count, took / 1e9, before >> 10, residentKib(node) >> 10);
      compareSends(node, environment);
      node.terminate();
    }
    listeners.close();
    try (JarNode node = JarNode.start(data, environment)) {
      Writing writing = new Writing(vertx, WriteConcern.ACCEPTED, 200, new CountDownLatch(0));
      writing.pauses(Duration.ofMillis(500));
      var written = writing.until(node.url());
      long took = listeners.connect(node);
      int meanwhile = writing.count();
      writing.enough();
      await(written, Wait.LONG);
      System.out.printf(
          "all back after=%.1f s, meanwhile messages written=%d, memory=%d MiB%n",
          took / 1e9, meanwhile, residentKib(node) >> 10);
      System.out.println(node.log());
    }
  }

  /** Compares the CPU time of a send with that on a node without streams, alternating. */
  private void compareSends(JarNode node, Map<String, String> environment) throws Exception {
    try (JarNode alone = JarNode.start(directory.resolve("alone"), environment)) {
      sendCost(alone, WARM_UP_WRITES);
      double[] ratios = new double[ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        double without = sendCost(alone, WRITES);
        double with = sendCost(node, WRITES);
        ratios[round] = with / without;
        System.out.printf("CPU a send: without streams=%.0f us with them=%.0f us%n", without, with);
      }
      Arrays.sort(ratios);
      System.out.printf("median ratio=%.2f%n", ratios[ROUNDS / 2]);
    }
  }

  /** Sends messages, and returns the node's CPU time for each in microseconds. */
  private double sendCost(JarNode node, int count) throws Exception {
    double before = ReplicationBenchmark.cpuSeconds(node);
    await(
        new Writing(vertx, WriteConcern.ACCEPTED, 200, new CountDownLatch(0))
            .until(node.url(), count));
    return (ReplicationBenchmark.cpuSeconds(node) - before) * 1e6 / count;
  }

  private static long residentKib(JarNode node) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + node.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0);
  }

  /** The CPU time of a delivery, when all listeners are in one group with 10 messages a second. */
  private void fanOut(int count) throws Exception {
    try (EventListeners listeners = new EventListeners(count);
        JarNode node =
            JarNode.small(
                directory.resolve("data"), EventListeners.settingsFor(count), "127.0.0.1:0")) {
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
            "CPU a delivery=%.1f us, of it the kernel=%.1f us, ratio=%.2f, memory=%d MiB%n",
            user + system, system, (user + system) / system, residentKib(node) >> 10);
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

  /** What Linux has counted for a process, in steps of 10 ms. */
  private record CpuTime(long userMicros, long systemMicros) {

    static CpuTime of(JarNode node) throws IOException {
      String stat = Files.readString(Path.of("/proc/" + node.pid() + "/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return new CpuTime(Long.parseLong(fields[11]) * 10_000, Long.parseLong(fields[12]) * 10_000);
    }
  }

  /** From the sender's request to the event, on the same node and on another. */
  private void latency(int rate) throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, 2)) {
      network.startAll();
      Thread.sleep(5_000);
      SigningKey bob = SigningKey.random();
      ParleyClient writer =
          ParleyClient.create(vertx, ClientOptions.of(network.url(0), SigningKey.random()));
      Map<String, Long> sent = new ConcurrentHashMap<>();
      List<ConcurrentHistogram> late = new ArrayList<>();
      for (int node = 0; node < 2; node++) {
        late.add(new ConcurrentHistogram(60_000_000, 3));
        ParleyClient reader = ParleyClient.create(vertx, ClientOptions.of(network.url(node), bob));
        listen(reader, sent, late.get(node));
      }
      for (String round : List.of("warming up", "still warming up", "measured")) {
        late.forEach(ConcurrentHistogram::reset);
        write(writer, new Recipient.Peer(bob.address()), sent, rate, round);
        Thread.sleep(2_000);
        print(round + ", same node", late.get(0));
        print(round + ", other node", late.get(1));
      }
    }
  }

  private static void listen(
      ParleyClient reader, Map<String, Long> sent, ConcurrentHistogram late) {
    reader
        .events()
        .handler(
            event -> {
              if (event instanceof NewMessage message) {
                long sentAt = sent.get(message.message().text());
                late.recordValue((System.nanoTime() - sentAt) / 1_000);
              }
            });
  }

  private static void print(String what, ConcurrentHistogram late) {
    System.out.printf(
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
    for (int i = 0; i < rate * SECONDS; i++) {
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

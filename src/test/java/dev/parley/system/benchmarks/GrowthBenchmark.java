package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static dev.parley.system.fixtures.Benchmarks.cpuSeconds;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.InlineStore;
import dev.parley.node.sync.HostileAsker;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.LargeNodes;
import dev.parley.system.fixtures.LargeStore;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Nodes with a heap of 160 MB on a store that has grown for years: their start, their sync, and
/// the expiry of a large day. Arguments: how many messages (30 000 000), a directory that keeps the
/// store for the next run (a temporary one), and the parts to run (start, sync, late, expiry).
final class GrowthBenchmark {

  private static final int STARTS = 5;
  private static final int LATE_BATCHES = 40;
  private static final int BATCH = 1_000;
  private static final int SEND_INTERVAL_MS = 20;
  private static final int SENDS_PER_ROUND = 50;
  private static final int QUIET_ROUNDS = 30;
  private static final int MAX_COMPACTION_ROUNDS = 900;

  private final LargeStore large;
  private final Path work;
  private final LargeNodes nodes;
  private final Vertx vertx;

  private GrowthBenchmark(LargeStore large, Path work, Vertx vertx) {
    this.large = large;
    this.work = work;
    this.nodes = new LargeNodes(large, work);
    this.vertx = vertx;
  }

  public static void main(String[] arguments) throws Exception {
    long records = arguments.length < 1 ? 30_000_000 : Long.parseLong(arguments[0]);
    Path directory =
        arguments.length < 2 ? Files.createTempDirectory("growth") : Path.of(arguments[1]);
    String parts = arguments.length < 3 ? "start,sync,late,expiry" : arguments[2];
    Jar.useLauncher(Jar.SMALL_MACHINE);
    LargeStore large = LargeStore.in(directory.resolve("large"), records, GrowthBenchmark::written);
    print("store: %d messages, %d MB", records, LargeStore.bytesIn(large.data()) >> 20);
    Path work = Files.createTempDirectory(directory, "nodes");
    Vertx vertx = Vertx.vertx();
    try {
      new GrowthBenchmark(large, work, vertx).run(parts);
    } finally {
      await(vertx.close());
      Benchmarks.delete(arguments.length < 2 ? directory : work);
    }
  }

  private static void written(long records) {
    if (records % 1_000_000 == 0) {
      print("written: %d", records);
    }
  }

  private void run(String parts) throws Exception {
    for (String part : parts.split(",")) {
      switch (part) {
        case "start" -> start();
        case "sync" -> sync();
        case "late" -> late();
        case "expiry" -> expiry();
        default -> throw new IllegalArgumentException("there is no part " + part);
      }
    }
  }

  /// Each node is killed, so each start is one after a crash.
  private void start() throws Exception {
    List<Path> stores = List.of(work.resolve("empty"), nodes.copy("start"));
    List<List<Double>> seconds = List.of(new ArrayList<>(), new ArrayList<>());
    List<List<Double>> cpu = List.of(new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < 2 * STARTS; i++) {
      long before = System.nanoTime();
      try (JarNode node = nodes.start(stores.get(i % 2))) {
        seconds.get(i % 2).add((System.nanoTime() - before) / 1e9);
        cpu.get(i % 2).add(cpuSeconds(node));
        node.kill();
      }
    }
    print(
        "start: empty %.2f s (CPU %.2f s), large %.2f s (CPU %.2f s), ratio %.2f",
        median(seconds.get(0)),
        median(cpu.get(0)),
        median(seconds.get(1)),
        median(cpu.get(1)),
        median(seconds.get(1)) / median(seconds.get(0)));
  }

  private void sync() throws Exception {
    Path ahead = nodes.copy("ahead");
    nodes.addTen(ahead);
    HostileAsker strangers = new HostileAsker();
    try (JarNode first = nodes.start(ahead);
        JarNode second = nodes.start(nodes.copy("behind"), first)) {
      LargeNodes.sessions(first, second).forEach(line -> print("sync: %s", line));
      print(
          "sync: %d of %d missing records arrived",
          second.messages() - large.records(), LargeNodes.MISSING);
      double cpu = cpuSeconds(first);
      await(strangers.attack(vertx, first.address()));
      print(
          "strangers: %.1f s of the node's CPU; it still answers, with %d messages",
          cpuSeconds(first) - cpu, first.messages());
    } finally {
      await(strangers.close());
    }
  }

  /// Writes batches of new messages, of those of an outage a year ago, and of any time, in turns.
  private void late() throws IOException {
    Random random = new Random(2);
    long now = System.currentTimeMillis() - Hlc.DAY_MS / 100;
    long[] written = {0};
    List<LongSupplier> times =
        List.of(
            () -> now + written[0]++,
            () -> now - 365 * Hlc.DAY_MS + written[0]++,
            () -> now - random.nextLong(LargeStore.DAYS * Hlc.DAY_MS));
    List<List<Double>> micros = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    try (InlineStore store = LargeStore.open(nodes.copy("late"))) {
      for (int i = 0; i < 3 * LATE_BATCHES; i++) {
        LongSupplier time = times.get(i % 3);
        List<Message> batch =
            Stream.generate(() -> LargeStore.message(random.nextLong(), time.getAsLong(), random))
                .limit(BATCH)
                .toList();
        long before = threads.getCurrentThreadCpuTime();
        store.apply(batch, Source.REPLICA);
        micros.get(i % 3).add((threads.getCurrentThreadCpuTime() - before) / 1e3 / BATCH);
      }
    }
    print(
        "late: microseconds of the writer for a message: new %.0f, after an outage %.0f, scattered %.0f",
        median(micros.get(0)), median(micros.get(1)), median(micros.get(2)));
  }

  private void expiry() throws Exception {
    Path data = nodes.copy("expiry");
    long bytesBefore = LargeStore.bytesIn(data);
    long share = bytesBefore * large.onFirstDay() / large.records();
    try (JarNode node = nodes.startExpiring(data)) {
      Sender sender = new Sender(node);
      sender.warmUp(() -> sender.expired() > 0);
      double cpu = cpuSeconds(node);
      List<Double> deleting = sender.until(() -> sender.expired() >= large.onFirstDay());
      report("deleting", deleting);
      print(
          "expiry: %d messages, %.1f s of CPU with the sends",
          sender.expired(), cpuSeconds(node) - cpu);
      int[] rounds = {0};
      cpu = cpuSeconds(node);
      report(
          "compacting",
          sender.until(
              () -> node.log().contains("compacted") || ++rounds[0] > MAX_COMPACTION_ROUNDS));
      print("expiry: compaction took %.1f s of CPU with the sends", cpuSeconds(node) - cpu);
      rounds[0] = 0;
      List<Double> quiet = sender.until(() -> ++rounds[0] > QUIET_ROUNDS);
      report("afterwards", quiet);
      print("expiry: median while deleting / afterwards = %.2f", median(deleting) / median(quiet));
      print(
          "expiry: %d MB are free; the day's share of the store was %d MB",
          bytesBefore - LargeStore.bytesIn(data) >> 20, share >> 20);
    }
  }

  /// Sends one message after the other, and waits until each is stored.
  private final class Sender {
    private final JarNode node;
    private final ParleyClient client;
    private final Recipient to = new Recipient.Peer(SigningKey.random().address());
    private long sent;

    Sender(JarNode node) throws IOException {
      this.node = node;
      this.client = ParleyClient.create(vertx, ClientOptions.of(node.url(), SigningKey.random()));
    }

    long expired() throws Exception {
      return large.records() + sent - node.messages();
    }

    /// Sends without pauses, so that the node's code is compiled.
    void warmUp(Callable<Boolean> done) throws Exception {
      while (!done.call()) {
        for (int i = 0; i < SENDS_PER_ROUND; i++) {
          send();
        }
      }
    }

    /// The milliseconds of each send, at 50 sends a second.
    List<Double> until(Callable<Boolean> done) throws Exception {
      List<Double> millis = new ArrayList<>();
      do {
        for (int i = 0; i < SENDS_PER_ROUND; i++) {
          millis.add(send());
          Thread.sleep(SEND_INTERVAL_MS);
        }
      } while (!done.call());
      return millis;
    }

    private double send() throws Exception {
      long before = System.nanoTime();
      await(client.send(to, Draft.text("number " + sent++), WriteConcern.COMMITTED));
      return (System.nanoTime() - before) / 1e6;
    }
  }

  private static void report(String when, List<Double> millis) {
    print(
        "expiry: %s, %d sends, median %.2f ms, p99 %.1f ms",
        when, millis.size(), median(millis), percentile(millis, 99));
  }

  private static double median(List<Double> values) {
    return percentile(values, 50);
  }

  private static double percentile(List<Double> values, int percent) {
    return values.stream().sorted().toList().get(values.size() * percent / 100);
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}

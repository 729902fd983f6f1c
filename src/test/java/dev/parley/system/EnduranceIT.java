package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.NeedsLinux;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Role;
import dev.parley.system.fixtures.EventListeners;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.ProcessResources;
import dev.parley.system.fixtures.SoakUsers;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three processes of a private network serve the people of [SoakUsers]: no request fails, and each
/// message reaches its listener.
///
/// There are 1 000 listeners. The test first measures the capacity of the nodes, and then sends a
/// third of that for an hour, or `-Dparley.minutes`. It prints 30 rows, and fails if memory, open
/// files, threads or the CPU time per message have grown. Latency depends on what else the host is
/// doing, so its limit only detects a stall.
@Tag("release")
@NeedsLinux
class EnduranceIT {

  private static final int MINUTES = Integer.getInteger("parley.minutes", 60);
  private static final int LISTENERS = 1_000;
  private static final int ROWS = 30;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /// The limit for the slowest response and the slowest delivery.
  private static final double STALL_MS = 30_000;

  /// Java compiles for some minutes before a node is as fast as it can be.
  private static final int FULL_SPEED_MINUTES = Math.max(1, Math.min(6, MINUTES / 2));

  /// The documented bounds of the index of arrivals, and of RocksDB's cache with some slack.
  private static final double INDEX_MIB = 40;

  private static final double ROCKS_MIB = 96 * 1.1;

  /// Without the second option a collection leaves gaps, which count as live objects.
  private static final String JAVA_OPTIONS =
      Jar.SMALL_MACHINE
          + " -XX:MarkSweepDeadRatio=0"
          // The heap grows to its maximum at the first marking, and is resident at once. So all
          // later growth is native.
          + " -XX:MinHeapFreeRatio=99 -XX:MaxHeapFreeRatio=100 -XX:+AlwaysPreTouch";

  private record Row(
      long messages,
      Histogram answer,
      Histogram delivery,
      double generatorCpuSeconds,
      List<ProcessResources> nodes) {}

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final List<JarNode> nodes = new ArrayList<>();
  private final List<String> exceeded = new ArrayList<>();
  private SoakUsers chatter;

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
    for (JarNode node : nodes) {
      node.close();
    }
  }

  @Test
  void three_nodes_deliver_every_message_and_nothing_grows() throws Exception {
    startNetwork();
    await().atMost(PATIENCE).until(chatter::allListen);

    List<Row> rows = run(capacity(FULL_SPEED_MINUTES) / 3).subList(ROWS / 3, ROWS);
    judge(rows);
    limit("slowest response in ms:", most(rows, row -> ms(row.answer(), 100)), STALL_MS);
    limit("slowest delivery in ms:", most(rows, row -> ms(row.delivery(), 100)), STALL_MS);
    // This shows whether the nodes had reached their full speed at the start.
    capacity(1);

    await()
        .atMost(PATIENCE)
        .until(() -> chatter.outstanding() == 0 || chatter.firstFailure.get() != null);
    System.out.printf(
        Locale.ROOT,
        "sent=%d answers=%s delivered=%s repeated=%s moves=%s failures=%s%n",
        chatter.sent(),
        chatter.statuses,
        chatter.delivered,
        chatter.repeated,
        chatter.moves,
        chatter.failures);
    for (JarNode node : nodes) {
      node.log().lines().filter(line -> !line.contains("INFO")).forEach(System.out::println);
    }
    assertThat(chatter.firstFailure).hasNullValue();
    assertThat(chatter.delivered.sum()).isEqualTo(chatter.sent());
    for (JarNode node : nodes) {
      await().atMost(PATIENCE).until(() -> node.messages() == chatter.sent());
    }
    assertThat(exceeded).isEmpty();
  }

  private void startNetwork() throws Exception {
    JarNode first = start("--private");
    ParleyClientImpl admin =
        ParleyClientImpl.create(vertx, ClientOptions.of(first.url(), SigningKey.random()));
    await(LinkClient.of(admin).join(first.firstLink()));
    List<SigningKey> people = Stream.generate(SigningKey::random).limit(LISTENERS).toList();
    for (SigningKey person : people) {
      await(NetworkClient.of(admin).add(person.address(), Role.MEMBER));
    }
    List<URI> urls = new ArrayList<>(List.of(first.url()));
    while (urls.size() < 3) {
      JoinLink link = await(LinkClient.of(admin).forNode(LinkOptions.NODE)).link();
      urls.add(start("--join=" + link.url()).url());
    }
    // A node that has just joined lacks people, and cannot continue the streams of the others yet.
    SigningKey last = people.get(LISTENERS - 1);
    // Whoever moves twice before the first stream is live takes the cursor to the third node.
    for (URI from : urls) {
      for (URI to : urls) {
        await()
            .atMost(PATIENCE)
            .pollInterval(Duration.ofSeconds(1))
            .pollDelay(Duration.ZERO)
            .ignoreExceptions()
            .until(
                () -> open(to, last, open(from, last, null).cursor()) instanceof LiveEvent.Ready);
      }
    }
    chatter = new SoakUsers(vertx, urls, people);
  }

  /// Opens a stream, and returns the first event that says how that went.
  private LiveEvent open(URI node, SigningKey key, String cursor) throws Exception {
    ParleyClientImpl client = ParleyClientImpl.create(vertx, ClientOptions.of(node, key));
    Promise<LiveEvent> first = Promise.promise();
    client
        .events(cursor)
        .exceptionHandler(first::tryFail)
        .handler(event -> {
          if (event instanceof LiveEvent.Ready || event instanceof LiveEvent.Resync) {
            first.tryComplete(event);
          }
        });
    return await(first.future().eventually(client::close));
  }

  private JarNode start(String flag) throws IOException {
    Map<String, String> settings = EventListeners.settingsFor(1_000);
    String data = "--data=node" + nodes.size();
    ProcessBuilder starting =
        Jar.launcher(JAVA_OPTIONS, directory, settings, "node", "--http=127.0.0.1:0", data, flag);
    nodes.add(new JarNode(starting));
    return nodes.getLast();
  }

  /// The messages that reach their listeners in a second, in the best minute at full speed.
  private double capacity(int minutes) {
    double best = 0;
    for (int minute = 1; minute <= minutes; minute++) {
      long before = chatter.delivered.sum();
      chatter.sendAtFullSpeed(60);
      double rate = (chatter.delivered.sum() - before) / 60.0;
      System.out.printf(
          Locale.ROOT, "full speed, minute %d: %.0f a second, load %.1f%n", minute, rate, load());
      best = Math.max(best, rate);
    }
    return best;
  }

  private List<Row> run(double rate) throws Exception {
    System.out.printf(
        Locale.ROOT,
        "%.0f messages a second for %d minutes, %d listeners, %d cores%n"
            + "minute messages failed load | answer p50 p99 ms | delivery p50 p99 ms"
            + " | for each node, in MiB: heap | index | resident | RocksDB;"
            + " files | threads | CPU s | CPU s of the load generator%n",
        rate,
        MINUTES,
        LISTENERS,
        Runtime.getRuntime().availableProcessors());
    chatter.answerMicros.reset();
    chatter.deliveryMicros.reset();
    long start = System.nanoTime();
    CompletableFuture<Void> sending =
        CompletableFuture.runAsync(
            () -> chatter.send((long) (rate * MINUTES * 60), rate),
            task -> new Thread(task, "chatter").start());
    List<Row> rows = new ArrayList<>();
    while (rows.size() < ROWS) {
      double minute = (rows.size() + 1.0) * MINUTES / ROWS;
      TimeUnit.NANOSECONDS.sleep(start + (long) (minute * 60e9) - System.nanoTime());
      Row row =
          new Row(
              chatter.sent(),
              chatter.answerMicros.getIntervalHistogram(),
              chatter.deliveryMicros.getIntervalHistogram(),
              ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3,
              new ArrayList<>());
      for (JarNode node : nodes) {
        row.nodes().add(ProcessResources.of(node));
      }
      rows.add(row);
      print(minute, row);
    }
    sending.join();
    return rows;
  }

  private void print(double minute, Row row) {
    System.out.printf(
        Locale.ROOT,
        "%4.0f %8d %d %4.1f | %5.1f %6.1f | %5.1f %6.1f | %s | %s | %s | %s | %s | %s | %s | %.0f%n",
        minute,
        row.messages(),
        chatter.failures.sum(),
        load(),
        ms(row.answer(), 50),
        ms(row.answer(), 99),
        ms(row.delivery(), 50),
        ms(row.delivery(), 99),
        each(row, ProcessResources::heapMib),
        each(row, ProcessResources::indexMib),
        each(row, ProcessResources::residentMib),
        each(row, ProcessResources::rocksMib),
        each(row, ProcessResources::openFiles),
        each(row, ProcessResources::threads),
        each(row, ProcessResources::cpuSeconds),
        row.generatorCpuSeconds());
  }

  /// Compares the first half of the rows with the second. The index of arrivals and RocksDB's cache
  /// may grow, but only to their bounds.
  private void judge(List<Row> rows) {
    System.out.printf(
        Locale.ROOT, "the medians of both halves of the last %d rows:%n", rows.size());
    for (int i = 0; i < nodes.size(); i++) {
      int node = i;
      List<ProcessResources> all = rows.stream().map(row -> row.nodes().get(node)).toList();
      String of = " of node " + node;
      double rocksEarly = most(all.subList(0, all.size() / 2), ProcessResources::rocksMib);
      double rocksGrowth = most(all, ProcessResources::rocksMib) - rocksEarly;
      // The cache of signatures alone goes up and down by more than these 4 MiB.
      compare(all, "heap" + of, ProcessResources::heapMib, 1, 4);
      compare(all, "resident" + of, ProcessResources::residentMib, 1.03, rocksGrowth);
      compare(all, "files" + of, ProcessResources::openFiles, 1.1, 0);
      compare(all, "threads" + of, ProcessResources::threads, 1, 2);
      compare(relativeCpu(rows, node), "relative CPU" + of, percent -> percent, 1.25, 0);
      limit("index" + of + ": at most", most(all, ProcessResources::indexMib), INDEX_MIB);
      limit("RocksDB" + of + ": at most", most(all, ProcessResources::rocksMib), ROCKS_MIB);
      System.out.println("      grown most, KiB: " + all.getLast().grownSince(all.getFirst()));
    }
  }

  /// A node's CPU time between the rows, in percent of the load generator's. The generator's work
  /// per message is constant, so the varying speed of a shared host cancels out.
  private static List<Double> relativeCpu(List<Row> rows, int node) {
    List<Double> percents = new ArrayList<>();
    for (int i = 1; i < rows.size(); i++) {
      Row from = rows.get(i - 1);
      Row to = rows.get(i);
      double seconds = to.nodes().get(node).cpuSeconds() - from.nodes().get(node).cpuSeconds();
      percents.add(100 * seconds / (to.generatorCpuSeconds() - from.generatorCpuSeconds()));
    }
    return percents;
  }

  private <T> void compare(
      List<T> rows, String name, ToDoubleFunction<T> value, double factor, double plus) {
    double early = median(rows.subList(0, rows.size() / 2), value);
    double late = median(rows.subList(rows.size() / 2, rows.size()), value);
    limit(String.format(Locale.ROOT, "%s: %.1f, then", name, early), late, early * factor + plus);
  }

  private void limit(String what, double value, double limit) {
    String line = String.format(Locale.ROOT, "%s %.1f, limit %.1f", what, value, limit);
    System.out.println((value <= limit ? "ok    " : "OVER  ") + line);
    if (value > limit) {
      exceeded.add(line);
    }
  }

  private static <T> double median(List<T> rows, ToDoubleFunction<T> value) {
    return rows.stream().mapToDouble(value).sorted().toArray()[rows.size() / 2];
  }

  private static <T> double most(List<T> rows, ToDoubleFunction<T> value) {
    return rows.stream().mapToDouble(value).max().orElseThrow();
  }

  private static String each(Row row, ToDoubleFunction<ProcessResources> value) {
    return row.nodes().stream()
        .map(node -> String.format(Locale.ROOT, "%3.0f", value.applyAsDouble(node)))
        .collect(Collectors.joining(" "));
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1e3;
  }

  private static double load() {
    return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
  }
}

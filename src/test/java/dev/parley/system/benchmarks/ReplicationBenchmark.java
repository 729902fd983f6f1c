package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static dev.parley.system.fixtures.Benchmarks.delete;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.ProcessUsage;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import dev.parley.system.fixtures.Balancer;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.CpuCosts;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;

/// How fast records get from process to process, all on this machine. Arguments: `latency [writes a
/// second]`, `catchup [messages]`, `outage [messages]`, `bootstrap [messages]`, `cost [nodes]`,
/// `scaling [requests a second]`.
final class ReplicationBenchmark {

  private static final int SECONDS = 20;
  private static final int USERS = 500;
  private static final int BATCH = 1_000;
  private static final long DAY_MS = 86_400_000;
  private static final int OUTAGES = 8;

  /// The size of a short text when it is encrypted.
  private static final int ENCRYPTED_BYTES = 196;

  /// Sync leaves what is younger to gossip, so a shorter outage takes several sessions.
  private static final int EDGE_MS = 20_000;

  /// The metrics asked for more often cost a node as much as a thousand messages a second.
  private static final int POLL_MS = 250;

  private final Path directory;
  private final Vertx vertx = Vertx.vertx();

  private ReplicationBenchmark(Path directory) {
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    String what = arguments.length == 0 ? "latency" : arguments[0];
    int number = arguments.length < 2 ? 0 : Integer.parseInt(arguments[1]);
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("replication");
    ReplicationBenchmark benchmark = new ReplicationBenchmark(directory);
    try {
      switch (what) {
        case "latency" -> benchmark.latency(number == 0 ? 200 : number);
        case "catchup" -> benchmark.catchUp(number == 0 ? 10_000 : number);
        case "outage" -> benchmark.outages(number == 0 ? 10_000 : number);
        case "bootstrap" -> benchmark.bootstrap(number == 0 ? 1_000_000 : number);
        case "cost" -> benchmark.cost(number == 0 ? 3 : number);
        case "scaling" -> benchmark.scaling(number == 0 ? 500 : number);
        default -> throw new IllegalArgumentException(what);
      }
    } finally {
      await(benchmark.vertx.close());
      delete(directory);
    }
  }

  /// From the client's send on one node to a read on each of the others.
  private void latency(int rate) throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, 3)) {
      network.startAll();
      Thread.sleep(5_000);
      Recipient.Peer to = new Recipient.Peer(SigningKey.random().address());
      ConcurrentHistogram seen = new ConcurrentHistogram(60_000_000, 3);
      List<ParleyClient> writers = new ArrayList<>();
      List<Map<Hash, Long>> sent = new ArrayList<>();
      for (int from = 0; from < 3; from++) {
        SigningKey author = SigningKey.random();
        Map<Hash, Long> awaited = new ConcurrentHashMap<>();
        sent.add(awaited);
        writers.add(ParleyClient.create(vertx, ClientOptions.of(network.url(from), author)));
        for (int at = 0; at < 3; at++) {
          if (at != from) {
            ParleyClient reader =
                ParleyClient.create(vertx, ClientOptions.of(network.url(at), author));
            watch(reader, to, awaited, new ConcurrentHashMap<>(), seen);
          }
        }
      }
      for (int round = 0; round < 2; round++) {
        seen.reset();
        write(writers, sent, to, rate);
        Thread.sleep(2_000);
        System.out.printf(
            Locale.ROOT,
            "%s writes/s=%d seen=%d p50=%.1f ms p99=%.1f ms max=%.1f ms%n",
            round == 0 ? "warming up" : "measured",
            rate,
            seen.getTotalCount(),
            seen.getValueAtPercentile(50) / 1e3,
            seen.getValueAtPercentile(99) / 1e3,
            seen.getMaxValue() / 1e3);
      }
    }
  }

  private void write(List<ParleyClient> writers, List<Map<Hash, Long>> sent, Recipient to, int rate)
      throws InterruptedException {
    long start = System.nanoTime();
    for (int i = 0; i < rate * SECONDS; i++) {
      long due = start + i * 1_000_000_000L / rate;
      long early = due - System.nanoTime();
      if (early > 0) {
        Thread.sleep(early / 1_000_000, (int) (early % 1_000_000));
      }
      int from = i % writers.size();
      long now = System.nanoTime();
      writers
          .get(from)
          .send(to, Draft.text("number " + i + "x".repeat(200)), WriteConcern.ACCEPTED)
          .onSuccess(receipt -> sent.get(from).put(receipt.key(), now));
    }
  }

  /// Reads again and again; a message counts when it is there and its sending is known.
  private void watch(
      ParleyClient reader,
      Recipient to,
      Map<Hash, Long> sent,
      Map<Hash, Boolean> done,
      ConcurrentHistogram seen) {
    reader
        .messages(to, MessageFilter.latest(20))
        .onComplete(page -> {
          if (page.succeeded()) {
            long now = System.nanoTime();
            for (SignedMessage message : page.result().messages()) {
              Long at = sent.get(message.key());
              if (at != null && done.put(message.key(), true) == null) {
                seen.recordValue((now - at) / 1_000);
              }
            }
          }
          vertx.setTimer(20, _ -> watch(reader, to, sent, done, seen));
        });
  }

  /// What each node spends at several rates of the whole network, spread over all nodes. The first
  /// rounds warm up. More nodes get lower rates, since they share the machine.
  private void cost(int nodes) throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, nodes)) {
      Benchmarks.serveTls(network, Benchmarks.trustedCertificate(directory));
      network.hide();
      network.startAll();
      List<ParleyClient> writers = new ArrayList<>();
      for (int i = 0; i < nodes; i++) {
        writers.add(
            ParleyClient.create(
                vertx, ClientOptions.of(network.node(i).httpsUrl(), SigningKey.random())));
      }
      for (int rate :
          nodes > 3 ? List.of(8, 8, 8) : List.of(300, 600, 1_000, 1_000, 1_000, 100, 1, 0)) {
        cost(network, writers, rate);
      }
      network.terminateAll();
    }
  }

  private void cost(JarNetwork network, List<ParleyClient> writers, int rate) throws Exception {
    int nodes = writers.size();
    double cpu = cpuSeconds(network, nodes);
    network.takeTraffic();
    Random random = new Random(rate);
    List<Future<?>> sends = new ArrayList<>();
    long start = System.nanoTime();
    for (int i = 0; i < rate * SECONDS; i++) {
      LockSupport.parkNanos(start + i * 1_000_000_000L / rate - System.nanoTime());
      byte[] control = new byte[ENCRYPTED_BYTES];
      random.nextBytes(control);
      Address to = Address.of(Arrays.copyOf(new byte[] {(byte) i}, Address.LENGTH));
      Draft draft = Draft.control(1, Bytes.of(control));
      sends.add(writers.get(i % nodes).send(new Recipient.Peer(to), draft, WriteConcern.COMMITTED));
    }
    await(Future.join(sends).otherwiseEmpty(), Wait.LONG);
    Thread.sleep(Math.max(0, SECONDS * 1_000L - (System.nanoTime() - start) / 1_000_000));
    double seconds = (System.nanoTime() - start) / 1e9;
    System.out.printf(
        Locale.ROOT,
        "messages/s=%.0f each node: cpu=%.1f %% of a core, sent to peers=%.0f bytes/s%n",
        sends.stream().filter(Future::succeeded).count() / seconds,
        100 * (cpuSeconds(network, nodes) - cpu) / nodes / seconds,
        network.takeTraffic() / seconds / nodes);
  }

  /// The CPU time of three siblings, for sends to the first and for reads through nginx. Then
  /// counts the reads that fail when a node is killed.
  private void scaling(int rate) throws Exception {
    Jar.useLauncher(CpuCosts.JAVA_OPTIONS);
    try (JarNetwork network = new JarNetwork(vertx, directory, 3)) {
      Benchmarks.serveTls(network, Benchmarks.trustedCertificate(directory));
      network.makeSiblings();
      network.startAll();
      JarNode first = network.node(0);
      LoadRun sends = Benchmarks.load(LoadPlan.Mode.WRITES, first.httpsUrl(), first);
      sends.prefill();
      printCosts(network, "message", sends, rate);
      System.out.printf(
          Locale.ROOT,
          "messages stored: %d, %d, %d%n",
          first.messages(),
          network.node(1).messages(),
          network.node(2).messages());

      int port = FreePort.next();
      List<Integer> ports =
          List.of(network.url(0).getPort(), network.url(1).getPort(), network.url(2).getPort());
      Balancer nginx = new Balancer(Balancer.Kind.NGINX, directory, port, ports);
      try (nginx) {
        LoadRun reads =
            Benchmarks.load(LoadPlan.Mode.READS, URI.create("http://127.0.0.1:" + port), first);
        printCosts(network, "balanced read", reads, rate);
        int seconds = Benchmarks.SECONDS / 3;
        vertx.setTimer(seconds * 1_000L / 2, _ -> first.process().destroyForcibly());
        LoadReport report = reads.measure(rate, seconds);
        System.out.printf(
            Locale.ROOT,
            "node killed: succeeded=%d failed=%d %s slowest=%d ms, response=%d bytes%n",
            report.succeeded(),
            report.failures().values().stream().mapToLong(Long::longValue).sum(),
            report.failures(),
            report.latency().max() / 1_000,
            report.meanBodyBytes());
      }
    }
  }

  private static void printCosts(JarNetwork network, String operation, LoadRun load, int rate)
      throws Exception {
    Map<String, JarNode> nodes =
        Map.of("node 1", network.node(0), "node 2", network.node(1), "node 3", network.node(2));
    // The first run is the warm-up.
    load.measure(rate, Benchmarks.SECONDS * 2 / 3);
    CpuCosts costs = new CpuCosts();
    for (int round = 0; round < CpuCosts.ROUNDS; round++) {
      costs.measure(
          operation,
          nodes,
          () -> Benchmarks.requests(load, rate, Benchmarks.SECONDS / CpuCosts.ROUNDS));
    }
    costs.print();
  }

  /// A node that was down while others wrote so many messages within the last minutes.
  private void catchUp(int count) throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, 2)) {
      fill(network, 0, count, 600_000);
      network.start(0);
      measure(network, 1, count);
    }
  }

  /// A node that runs on, cut off again and again while so many messages are written elsewhere.
  private void outages(int count) throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, 2)) {
      network.hide();
      network.startAll();
      for (int round = 1; round <= OUTAGES; round++) {
        network.partition(Set.of(1));
        await(
            new ContinuousWriter(vertx, WriteConcern.COMMITTED, 250, new CountDownLatch(0))
                .until(network.url(0), count));
        Thread.sleep(EDGE_MS);
        double cpu = cpuSeconds(network, 2);
        network.heal(Set.of(1));
        long before = System.nanoTime();
        while (network.node(1).messages() < (long) round * count) {
          Thread.sleep(POLL_MS);
        }
        System.out.printf(
            Locale.ROOT,
            "outage=%d messages=%d healed to equal=%.2f s cpu of both=%.2f s%n",
            round,
            count,
            (System.nanoTime() - before) / 1e9,
            cpuSeconds(network, 2) - cpu);
        Thread.sleep(3_000);
      }
      System.out.println(network.node(0).log());
      System.out.println(network.node(1).log());
    }
  }

  /// An empty node, and a month of messages.
  private void bootstrap(int count) throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, 2)) {
      fill(network, 0, count, 29 * DAY_MS);
      network.start(0);
      measure(network, 1, count);
    }
  }

  private void measure(JarNetwork network, int node, int count) throws Exception {
    Thread.sleep(3_000);
    long launched = System.nanoTime();
    network.start(node);
    long start = System.nanoTime();
    long first = 0;
    long held = 0;
    while (held < count) {
      Thread.sleep(POLL_MS);
      held = network.node(node).messages();
      if (held > 0 && first == 0) {
        first = System.nanoTime();
      }
    }
    long end = System.nanoTime();
    System.out.printf(
        Locale.ROOT,
        "messages=%d start=%d ms until first=%d ms all=%.2f s messages/s=%d cpu of both=%.1f s"
            + " resident=%d MiB%n",
        count,
        (start - launched) / 1_000_000,
        (first - start) / 1_000_000,
        (end - start) / 1e9,
        Math.round(count / ((end - start) / 1e9)),
        cpuSeconds(network, 2),
        new ProcessUsage(network.node(node).pid()).residentKib().orElseThrow() >> 10);
    System.out.println(network.node(node).log());
  }

  private static double cpuSeconds(JarNetwork network, int nodes) {
    return IntStream.range(0, nodes).mapToDouble(i -> Benchmarks.cpuSeconds(network.node(i))).sum();
  }

  private static void fill(JarNetwork network, int node, int count, long overMs)
      throws IOException {
    dev.parley.protocol.NodeId origin =
        dev.parley.protocol.NodeId.of(PeerId.parse(network.peerId(node)).bytes());
    long now = System.currentTimeMillis() - 15_000;
    Random random = new Random(1);
    List<RequestSigner> authors =
        Stream.generate(() -> new RequestSigner(SigningKey.random(), SigningString.PLAIN, origin))
            .limit(USERS)
            .toList();
    Path data = network.data(node);
    try (InlineStore store =
        Store.open(StoreOptions.at(NodeOptions.database(data)), InstantSource.system()).inline()) {
      for (int i = 0; i < count; i += BATCH) {
        int from = i;
        long[] times = random.longs(BATCH, now - overMs, now).toArray();
        List<Message> batch =
            IntStream.range(0, Math.min(BATCH, count - i))
                .parallel()
                .mapToObj(j -> message(authors, from + j, times[j]))
                .sorted(Comparator.comparing(Message::hlc))
                .toList();
        store.apply(batch, Source.REPLICA);
      }
    }
  }

  private static Message message(List<RequestSigner> authors, int number, long ts) {
    RequestSigner author = authors.get(number % USERS);
    Address to = authors.get((number * 7 + 1) % USERS).address();
    String text = String.format(Locale.ROOT, "%08d", number).repeat(32);
    return author
        .record(ts, signed -> Message.dialog(to, 0, text, Bytes.EMPTY, signed))
        .withHlc(Hlc.of(ts, number % 16));
  }
}

package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static dev.parley.system.fixtures.Benchmarks.delete;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.system.fixtures.Balancer;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.CpuCosts;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// What replication costs each node, with all nodes on this machine. Arguments: `cost [nodes]` or
/// `scaling [requests a second]`.
final class ReplicationBenchmark {

  private static final int SECONDS = 20;

  /// The size of a short text when it is encrypted.
  private static final int ENCRYPTED_BYTES = 196;

  private final Path directory;
  private final Vertx vertx = Vertx.vertx();

  private ReplicationBenchmark(Path directory) {
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    String what = arguments.length == 0 ? "cost" : arguments[0];
    int number = arguments.length < 2 ? 0 : Integer.parseInt(arguments[1]);
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("replication");
    ReplicationBenchmark benchmark = new ReplicationBenchmark(directory);
    try {
      switch (what) {
        case "cost" -> benchmark.cost(number == 0 ? 3 : number);
        case "scaling" -> benchmark.scaling(number == 0 ? 500 : number);
        default -> throw new IllegalArgumentException(what);
      }
    } finally {
      await(benchmark.vertx.close());
      delete(directory);
    }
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

  private static double cpuSeconds(JarNetwork network, int nodes) {
    return IntStream.range(0, nodes).mapToDouble(i -> Benchmarks.cpuSeconds(network.node(i))).sum();
  }
}

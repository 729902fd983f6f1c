package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.CpuCosts;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.ProcessResources;
import dev.parley.system.fixtures.TlsListeners;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The CPU time and memory of a node in one process, against those of a store with an HTTP process
/// in front. Clients use TLS, and the two setups take turns. Argument: the number of listeners.
final class ClusterBenchmark {

  private static final int GROUP_MESSAGES = 100;
  private static final int RATE = 1_000;

  private final Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final List<JarNode> started = new ArrayList<>();

  private ClusterBenchmark(Path directory) {
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    Jar.useLauncher(CpuCosts.JAVA_OPTIONS);
    ClusterBenchmark benchmark = new ClusterBenchmark(Files.createTempDirectory("cluster"));
    try {
      benchmark.run(arguments.length == 0 ? 300 : Integer.parseInt(arguments[0]));
    } finally {
      for (JarNode node : benchmark.started) {
        node.kill();
        node.close();
      }
      await(benchmark.vertx.close());
      Benchmarks.delete(benchmark.directory);
    }
  }

  private void run(int listeners) throws Exception {
    TemporaryCertificate certificate = Benchmarks.trustedCertificate(directory);
    JarNode single = start("one", "store,p2p,http", certificate.nodeSettings());
    HexSecretFile.create(directory.resolve("secret"), new byte[32]);
    int first = FreePort.next();
    JarNode store = start("store", "store,p2p", member(first, first));
    Map<String, String> settings = new HashMap<>(certificate.nodeSettings());
    settings.putAll(member(FreePort.next(), first));
    JarNode http = start("http", "http", settings);
    List<Setup> setups =
        List.of(
            new Setup(Map.of("single process", single), single, certificate, listeners),
            new Setup(Map.of("store", store, "http", http), http, certificate, listeners));
    for (Setup setup : setups) {
      setup.warmUp();
    }
    CpuCosts costs = new CpuCosts();
    for (int round = 0; round < CpuCosts.ROUNDS; round++) {
      for (Setup setup : setups) {
        setup.measureListeners(costs);
        setup.measureSends(costs);
      }
    }
    costs.print();
    for (Setup setup : setups) {
      setup.measureMemory();
    }
  }

  private static Map<String, String> member(int port, int first) {
    return Map.of(
        "PARLEY_CLUSTER_ENABLED", "true",
        "PARLEY_CLUSTER_PORT", String.valueOf(port),
        "PARLEY_CLUSTER_MEMBERS", "127.0.0.1:" + first,
        "PARLEY_CLUSTER_SECRET_FILE", "secret",
        "PARLEY_NODE_KEY_FILE", "node.key");
  }

  private JarNode start(String name, String roles, Map<String, String> more) throws Exception {
    Map<String, String> settings = new HashMap<>(LoadReport.LIMITS_OFF);
    settings.putAll(more);
    JarNode node = JarNode.in(directory, settings, "--open", "--data", name, "--roles", roles);
    started.add(node);
    return node;
  }

  /// The processes of one node, with listeners who are all in one group.
  private final class Setup {

    private final Map<String, JarNode> processes;
    private final TlsListeners listeners;
    private final int count;
    private final ParleyClient writer;
    private final Recipient group;
    private final LoadRun sends;
    private final Map<String, ProcessResources> baseline = new HashMap<>();
    private long sent;

    Setup(
        Map<String, JarNode> processes, JarNode front, TemporaryCertificate certificate, int count)
        throws Exception {
      this.processes = processes;
      this.count = count;
      listeners = new TlsListeners(vertx, front, certificate, count);

      sends = Benchmarks.load(LoadPlan.Mode.WRITES, front.httpsUrl(), front);
      writer = ParleyClient.create(vertx, ClientOptions.of(front.httpsUrl(), SigningKey.random()));
      Map<Address, Role> members = new HashMap<>();
      listeners.users().forEach(user -> members.put(user, Role.MEMBER));
      group =
          new Recipient.Group(
              await(writer.groups().create(ChatKind.GROUP, "all", members), Wait.LONG).chat());
    }

    void warmUp() throws Exception {
      baseline.putAll(vitals());
      measureListeners(new CpuCosts());
      sent += sends.measure(2 * RATE, Benchmarks.SECONDS / 2).succeeded();
    }

    void measureListeners(CpuCosts costs) throws Exception {
      costs.measure("new listener", processes, this::connect);
      costs.measure("delivery", processes, this::deliver);
      listeners.disconnect();
    }

    void measureSends(CpuCosts costs) throws Exception {
      costs.measure("message", processes, this::send);
    }

    /// Runs last, when classes and pools no longer add to the heap.
    void measureMemory() throws Exception {
      Map<String, ProcessResources> idle = vitals();
      printHeapGrowth("message", baseline, idle, sent);
      connect();
      printHeapGrowth("listener", idle, vitals(), count);
      listeners.disconnect();
    }

    private long connect() throws InterruptedException {
      assertThat(listeners.connect()).as("%s", listeners.failures()).isEqualTo(count);
      return count;
    }

    private long deliver() throws InterruptedException {
      for (int i = 0; i < GROUP_MESSAGES; i++) {
        await(writer.send(group, Draft.text(i + "x".repeat(256)), WriteConcern.ACCEPTED));
        assertThat(listeners.awaitMessage()).isEqualTo(count);
      }
      return (long) GROUP_MESSAGES * count;
    }

    private long send() throws IOException {
      long requests = Benchmarks.requests(sends, RATE, Benchmarks.SECONDS / CpuCosts.ROUNDS);
      sent += requests;
      return requests;
    }

    private Map<String, ProcessResources> vitals() throws Exception {
      Map<String, ProcessResources> all = new TreeMap<>();
      for (var process : processes.entrySet()) {
        all.put(process.getKey(), ProcessResources.withoutRocksDb(process.getValue()));
      }
      return all;
    }
  }

  private static void printHeapGrowth(
      String unit,
      Map<String, ProcessResources> before,
      Map<String, ProcessResources> after,
      long count) {
    after.forEach((name, now) ->
        System.out.printf(
            Locale.ROOT,
            "live heap per %s, %s: bytes=%d RSS=%.0f MiB%n",
            unit,
            name,
            (now.liveHeapBytes() - before.get(name).liveHeapBytes()) / count,
            now.residentMib()));
  }
}

package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.ProcessUsage;
import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.client.WriteConcern;
import dev.parley.client.http.RequestSigner;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.CpuCosts;
import dev.parley.system.fixtures.EventListeners;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/// Compares builds under the same load, on Linux. The arguments are a scenario and the launchers,
/// of which the first is the baseline. CPU times exclude the JIT compiler.
///
/// - `start`: the time until a node is ready, and its memory then.
/// - `reads`: pages of 50 messages with Chromium's headers, 300 a second and then as many as
///   possible.
/// - `sends`: 1 000 durable messages a second over TLS, to one node.
/// - `replicated`: as `sends`, but two nodes make them durable.
/// - `listeners`: as `replicated`, but half of the users have an event stream.
/// - `full-load`: as many durable sends as one node takes.
final class BuildsBenchmark {

  private static final int ROUNDS = Integer.getInteger("parley.rounds", 7);
  private static final int ROUND_SECONDS = Benchmarks.SECONDS / 15;
  private static final int CONNECTIONS = 32;
  private static final int READ_RATE = 300;
  private static final int SEND_RATE = Integer.getInteger("parley.rate", 1_000);
  private static final int UNLIMITED_RATE = 0;

  /// One round of a scenario with one build.
  private interface Round extends Callable<Map<String, Double>> {}

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final Path directory = Files.createTempDirectory("builds");
  private final TemporaryCertificate certificate = Benchmarks.trustedCertificate(directory);

  private BuildsBenchmark() throws Exception {}

  public static void main(String[] arguments) throws Exception {
    if (arguments.length < 2) {
      throw new IllegalArgumentException("usage: SCENARIO LAUNCHER...");
    }
    BuildsBenchmark benchmark = new BuildsBenchmark();
    try {
      benchmark.compare(arguments[0], List.of(arguments).subList(1, arguments.length));
    } finally {
      benchmark.close();
    }
  }

  private void compare(String scenario, List<String> launchers) throws Exception {
    Jar.useLauncher(scenario.equals("start") ? "" : CpuCosts.JAVA_OPTIONS);
    List<Round> builds = new ArrayList<>();
    for (String launcher : launchers) {
      Jar.useBuild(Path.of(launcher));
      builds.add(
          switch (scenario) {
            case "start" -> start(Path.of(launcher));
            case "reads" -> reads();
            case "sends" -> sends(1, false);
            case "replicated" -> sends(2, false);
            case "listeners" -> sends(2, true);
            case "full-load" -> fullLoad();
            default -> throw new IllegalArgumentException("unknown scenario: " + scenario);
          });
    }
    Comparison comparison = new Comparison(launchers);
    for (int round = -1; round < ROUNDS; round++) {
      comparison.measure(round, builds);
    }
    comparison.print();
  }

  /// The warm-up round is the first start, after which the launcher has its cache.
  private Round start(Path launcher) throws IOException {
    Path home = Files.createTempDirectory(directory, "start");
    Map<String, String> settings = Map.of("XDG_CACHE_HOME", home.resolve("cache").toString());
    return () -> {
      Jar.useBuild(launcher);
      long before = System.nanoTime();
      try (JarNode node =
          JarNode.starting(Jar.process(home, settings, "node", "--http=127.0.0.1:0"))) {
        while (!node.output().startsWith("ready ")) {
          assertThat(node.process().isAlive()).as(node.log()).isTrue();
          Thread.sleep(10);
        }
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("until ready, ms", (System.nanoTime() - before) / 1e6);
        figures.put("CPU until ready, ms", Benchmarks.cpuSeconds(node) * 1e3);
        figures.put("resident, MiB", residentMib(node));
        node.terminate();
        return figures;
      }
    };
  }

  private Round reads() throws Exception {
    JarNode node = startNodes(1).getFirst();
    LoadRun load = load(LoadPlan.Mode.READS, WriteConcern.ACCEPTED, node);
    load.prefill();
    Benchmarks.warmUp(load, 3 * READ_RATE, node);
    return () -> {
      Map<String, Double> figures = measure(load, READ_RATE, List.of(node));
      measure(load, UNLIMITED_RATE, List.of(node))
          .forEach((name, value) -> figures.put("at full load: " + name, value));
      return figures;
    };
  }

  private Round sends(int count, boolean hasListeners) throws Exception {
    List<JarNode> nodes = startNodes(count);
    JarNode first = nodes.getFirst();
    WriteConcern concern = count == 1 ? WriteConcern.COMMITTED : WriteConcern.REPLICATED;
    LoadRun load = load(LoadPlan.Mode.WRITES, concern, first);
    if (hasListeners) {
      listen(first, load.users());
    }
    Benchmarks.warmUp(load, SEND_RATE, first);
    return () -> measure(load, SEND_RATE, nodes);
  }

  private Round fullLoad() throws Exception {
    JarNode node = startNodes(1).getFirst();
    LoadRun load = Benchmarks.sends(WriteConcern.COMMITTED, node);
    Benchmarks.warmUp(load, 3 * SEND_RATE, node);
    ThreadTimes threads = new ThreadTimes(node.pid());
    resources.add(threads);
    return () -> {
      long stored = node.messages();
      threads.take();
      Map<String, Double> figures = measure(load, UNLIMITED_RATE, List.of(node));
      double writerMicros = ThreadTimes.cpuMicros(threads.take(), "writer");
      figures.put("CPU of the writer, µs", writerMicros / (node.messages() - stored));
      return figures;
    };
  }

  private List<JarNode> startNodes(int count) throws Exception {
    JarNetwork network =
        new JarNetwork(vertx, Files.createTempDirectory(directory, "nodes"), count);
    resources.add(network);
    EventListeners.settingsFor(Benchmarks.CHATS).forEach(network::set);
    return Benchmarks.startSiblings(network, certificate);
  }

  private static LoadRun load(LoadPlan.Mode mode, WriteConcern concern, JarNode node)
      throws Exception {
    LoadPlan plan =
        Benchmarks.plan(mode, concern, CONNECTIONS, Benchmarks.CHATS, LoadPlan.BROWSER_ENCODINGS);
    return Benchmarks.load(plan, node.httpsUrl(), node);
  }

  /// Opens an event stream for every second user, and discards the events.
  private void listen(JarNode node, List<RequestSigner> users) throws IOException {
    HttpClient client =
        vertx.createHttpClient(
            new HttpClientOptions().setDefaultPort(node.url().getPort()),
            new PoolOptions().setHttp1MaxSize(users.size()));
    resources.add(() -> await(client.close()));
    for (int i = 0; i < users.size(); i += 2) {
      await(
          client
              .request(Benchmarks.signedGet(users.get(i), "/events"))
              .compose(HttpClientRequest::send)
              .expecting(HttpResponseExpectation.SC_OK)
              .onSuccess(stream -> stream.exceptionHandler(_ -> {})));
    }
  }

  private static Map<String, Double> measure(LoadRun load, int rate, List<JarNode> nodes)
      throws IOException {
    long micros = cpuMicros(nodes);
    long switches = contextSwitches(nodes);
    LoadReport report = load.measure(rate, ROUND_SECONDS);
    assertThat(report.failures()).as("failed requests").isEmpty();
    double count = report.succeeded();
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("CPU, µs", (cpuMicros(nodes) - micros) / count);
    figures.put("context switches", (contextSwitches(nodes) - switches) / count);
    figures.put("median latency, µs", (double) report.latency().p50());
    figures.put("requests a second", count / ROUND_SECONDS);
    figures.put("response, bytes", (double) report.meanBodyBytes());
    figures.put("resident, MiB", residentMib(nodes.getFirst()));
    return figures;
  }

  private static long cpuMicros(List<JarNode> nodes) throws IOException {
    long sum = 0;
    for (JarNode node : nodes) {
      sum += CpuCosts.cpuMicros(node);
    }
    return sum;
  }

  private static long contextSwitches(List<JarNode> nodes) throws IOException {
    long sum = 0;
    for (JarNode node : nodes) {
      sum += CpuCosts.voluntaryContextSwitches(node);
    }
    return sum;
  }

  private static double residentMib(JarNode node) {
    return new ProcessUsage(node.pid()).residentKib().orElseThrow() / 1024.0;
  }

  private void close() throws Exception {
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
    await(vertx.close());
    Benchmarks.delete(directory);
  }
}

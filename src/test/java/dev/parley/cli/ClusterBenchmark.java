package dev.parley.cli;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.Programs;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.ProcessUsage;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;

/**
 * The CPU time of a node in one process, against that of a store with an HTTP process beside it.
 * The two take turns. Argument: the number of rounds, of which the first half warms up.
 */
final class ClusterBenchmark {

  private static final int LISTENERS = 200;
  private static final int GROUP_MESSAGES = 100;
  private static final int TLS_CONNECTIONS = 100;
  private static final int SECONDS = 4;
  private static final int CHATS = 10;

  /** A node: its processes by name, and the one that serves clients. */
  private record Setup(Map<String, JarNode> processes, JarNode front, int httpsPort) {}

  private final Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final List<JarNode> started = new ArrayList<>();

  /** Microseconds of CPU time in each round, by the work and the process. */
  private final Map<String, Map<String, List<Double>>> results = new LinkedHashMap<>();

  private ClusterBenchmark(Path directory) {
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    Jar.useLauncher();
    ClusterBenchmark benchmark = new ClusterBenchmark(Files.createTempDirectory("cluster"));
    try {
      benchmark.run(Integer.parseInt(arguments[0]));
    } finally {
      for (JarNode node : benchmark.started) {
        node.kill();
        node.close();
      }
      await(benchmark.vertx.close());
      ReplicationBenchmark.delete(benchmark.directory);
    }
  }

  private void run(int rounds) throws Exception {
    String openssl =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost"
            + " -addext subjectAltName=DNS:localhost -keyout tls.key -out tls.pem";
    Programs.run(new ProcessBuilder(openssl.split(" ")).directory(directory.toFile()));
    List<Setup> setups = List.of(oneProcess(), twoProcesses());
    printMemory("at the start", setups);
    for (Setup setup : setups) {
      load(setup, LoadPlan.Mode.READS, 300, CHATS * LoadPlan.PAGE);
    }
    for (int round = 0; round < rounds; round++) {
      if (round == rounds / 2) {
        results.clear();
      }
      for (Setup setup : setups) {
        measure("a send", setup, () -> load(setup, LoadPlan.Mode.WRITES, 1_000, 0));
        measure("a read of 50 messages", setup, () -> load(setup, LoadPlan.Mode.READS, 300, 0));
        measureListeners(setup);
        measure("a new TLS connection", setup, () -> connectWithTls(setup));
      }
    }
    results.forEach(
        (work, processes) -> {
          System.out.println(work + ", CPU in us:");
          processes.forEach(ClusterBenchmark::print);
        });
    printMemory("at the end", setups);
  }

  private Setup oneProcess() throws Exception {
    int https = FreePort.next();
    JarNode node = start("one", "store,p2p,http", withTls(https));
    return new Setup(Map.of("one process", node), node, https);
  }

  private Setup twoProcesses() throws Exception {
    HexSecretFile.create(directory.resolve("secret"), new byte[32]);
    int first = FreePort.next();
    int https = FreePort.next();
    Map<String, String> settings = withTls(https);
    settings.putAll(member(FreePort.next(), first));
    Map<String, JarNode> processes = new LinkedHashMap<>();
    processes.put("store", start("store", "store,p2p", member(first, first)));
    processes.put("http", start("http", "http", settings));
    return new Setup(processes, processes.get("http"), https);
  }

  private static Map<String, String> member(int port, int first) {
    return Map.of(
        "PARLEY_CLUSTER_ENABLED", "true",
        "PARLEY_CLUSTER_PORT", String.valueOf(port),
        "PARLEY_CLUSTER_MEMBERS", "127.0.0.1:" + first,
        "PARLEY_CLUSTER_SECRET_FILE", "secret",
        "PARLEY_NODE_KEY_FILE", "node.key");
  }

  private static Map<String, String> withTls(int port) {
    Map<String, String> settings = new HashMap<>();
    settings.put("PARLEY_DOMAIN", "localhost");
    settings.put("PARLEY_HTTPS_HOST", "127.0.0.1");
    settings.put("PARLEY_HTTPS_PORT", String.valueOf(port));
    settings.put("PARLEY_HTTPS_REDIRECT_PORT", "0");
    settings.put("PARLEY_HTTPS_CERTIFICATE", "tls.pem");
    settings.put("PARLEY_HTTPS_KEY", "tls.key");
    return settings;
  }

  private JarNode start(String name, String roles, Map<String, String> more) throws Exception {
    Map<String, String> settings = EventListeners.settingsFor(2 * LISTENERS);
    LoadReport.LIMITS_OFF.forEach(off -> settings.put(off.split("=")[0], off.split("=")[1]));
    settings.putAll(more);
    JarNode node = JarNode.in(directory, settings, "--open", "--data", name, "--roles", roles);
    started.add(node);
    return node;
  }

  /**
   * @param task returns how often it did the work
   */
  private void measure(String work, Setup setup, Callable<Long> task) throws Exception {
    Map<String, Double> before = new HashMap<>();
    setup
        .processes()
        .forEach((name, node) -> before.put(name, ReplicationBenchmark.cpuSeconds(node)));
    long count = task.call();
    setup
        .processes()
        .forEach(
            (name, node) ->
                results
                    .computeIfAbsent(work, first -> new LinkedHashMap<>())
                    .computeIfAbsent(name, first -> new ArrayList<>())
                    .add((ReplicationBenchmark.cpuSeconds(node) - before.get(name)) * 1e6 / count));
  }

  private long load(Setup setup, LoadPlan.Mode mode, int rate, int prefill) throws Exception {
    LoadPlan plan =
        new LoadPlan(
            mode,
            WriteConcern.ACCEPTED,
            32,
            rate,
            rate,
            SECONDS,
            0,
            100,
            CHATS,
            256,
            false,
            false,
            prefill,
            1);
    ParleyClientImpl client = client(setup);
    LoadReport report =
        new LoadRun(
                plan,
                setup.front().url(),
                await(client.node().eventually(client::close)).peerId(),
                OptionalLong.empty(),
                new PrintWriter(Writer.nullWriter()))
            .run();
    System.out.printf("%s: %s, %d bytes each%n", mode, report.statuses(), report.meanBodyBytes());
    return report.statuses().headMap(300).values().stream().mapToLong(count -> count).sum();
  }

  private void measureListeners(Setup setup) throws Exception {
    ParleyClientImpl writer = client(setup);
    try (EventListeners listeners = new EventListeners(LISTENERS)) {
      Hash chat = await(writer.groups().create(ChatKind.GROUP, "all")).chat();
      for (Address user : listeners.users()) {
        await(writer.groups().add(chat, user, Role.MEMBER));
      }
      measure(
          "a listener that connects",
          setup,
          () -> {
            listeners.connect(setup.front());
            return (long) LISTENERS;
          });
      measure(
          "a message to one listener",
          setup,
          () -> {
            for (int i = 0; i < GROUP_MESSAGES; i++) {
              Draft draft = Draft.text(i + "x".repeat(256));
              await(writer.send(new Recipient.Group(chat), draft, WriteConcern.ACCEPTED));
              listeners.awaitMessage();
            }
            return (long) GROUP_MESSAGES * LISTENERS;
          });
    } finally {
      await(writer.close());
    }
  }

  private static long connectWithTls(Setup setup) throws Exception {
    String request = "GET /node HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n";
    for (int i = 0; i < TLS_CONNECTIONS; i++) {
      // A new context has no session to resume.
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
      try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", setup.httpsPort())) {
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        socket.getInputStream().readAllBytes();
      }
    }
    return TLS_CONNECTIONS;
  }

  private ParleyClientImpl client(Setup setup) throws Exception {
    return ParleyClientImpl.create(
        vertx, ClientOptions.of(setup.front().url(), SigningKey.random()));
  }

  private static void print(String process, List<Double> rounds) {
    List<Double> sorted = rounds.stream().sorted().toList();
    System.out.printf(
        "  %-12s median=%.1f least=%.1f most=%.1f%n",
        process, sorted.get(sorted.size() / 2), sorted.get(0), sorted.get(sorted.size() - 1));
  }

  private static void printMemory(String when, List<Setup> setups) {
    for (Setup setup : setups) {
      setup
          .processes()
          .forEach(
              (name, node) ->
                  System.out.printf(
                      "memory %s: %s %s%n",
                      when,
                      name,
                      LoadReport.mebibytes(new ProcessUsage(node.pid()).residentKib())));
    }
  }
}

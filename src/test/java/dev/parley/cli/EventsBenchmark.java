package dev.parley.cli;

import static dev.parley.cli.Writing.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.SigningString;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * What streams of events cost, and how late events are. Arguments: {@code idle [streams]}, {@code
 * latency [messages a second]}.
 */
final class EventsBenchmark {

  private static final int SECONDS = 20;
  private static final int WRITES = 5_000;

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
        default -> throw new IllegalArgumentException(what);
      }
    } finally {
      await(benchmark.vertx.close());
      ReplicationBenchmark.delete(directory);
    }
  }

  /** A client that shows nothing: a user, a connection, and the last cursor. */
  private static final class Listener {

    final SigningKey key = SigningKey.random();
    private SocketChannel socket;
    private String last = "";

    void connect(URI node, String peerId) throws IOException {
      String path = last.isEmpty() ? "/events" : "/events?after=" + last;
      long now = System.currentTimeMillis();
      byte[] text = SigningString.ofRequest("GET", path, key.address(), now, peerId, new byte[0]);
      String request =
          "GET %s HTTP/1.1\r\nhost: localhost\r\nX-User: %s\r\nX-Ts: %d\r\nX-Node: %s\r\nX-Sig: %s\r\n"
                  .formatted(path, key.address(), now, peerId, key.sign(1, text).toHex())
              + "X-Sig-Version: 1\r\n\r\n";
      socket = SocketChannel.open(new InetSocketAddress(node.getHost(), node.getPort()));
      socket.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Waits until it has missed nothing; false if the node had no place. */
    boolean awaitReady() throws IOException {
      StringBuilder read = new StringBuilder();
      ByteBuffer bytes = ByteBuffer.allocate(8_192);
      while (read.indexOf("event: ready\ndata: {}\n\n") < 0) {
        if (socket.read(bytes.clear()) < 0 || read.indexOf("HTTP/1.1 200") < 0 && !read.isEmpty()) {
          socket.close();
          return false;
        }
        read.append(StandardCharsets.UTF_8.decode(bytes.flip()));
      }
      int id = read.lastIndexOf("id: ") + 4;
      last = read.substring(id, read.indexOf("\n", id));
      return true;
    }

    void close() throws IOException {
      socket.close();
    }
  }

  /** Memory and CPU time with many streams, and how long it takes until all are back. */
  private void idle(int count) throws Exception {
    Map<String, String> environment = new HashMap<>(JarNode.UNLIMITED);
    environment.put("PARLEY_HTTP_CONNECTIONS", String.valueOf(count * 3 / 2));
    environment.put("PARLEY_HTTP_LIMITS_IP_CONNECTIONS", String.valueOf(count * 2));
    environment.put("PARLEY_HTTP_LIMITS_IP_STREAMS", String.valueOf(count));
    List<Listener> listeners = Stream.generate(Listener::new).limit(count).toList();
    Path data = directory.resolve("data");
    try (JarNode node = JarNode.start(data, environment)) {
      write(node, "warming up");
      write(node, "without streams");
      long before = residentKib(node);
      long took = connect(node, listeners);
      Thread.sleep(SECONDS * 1_000);
      System.out.printf(
          "streams=%d open after=%.1f s memory before=%d MiB with them=%d MiB%n",
          count, took / 1e9, before >> 10, residentKib(node) >> 10);
      write(node, "with streams");
      node.terminate();
    }
    for (Listener listener : listeners) {
      listener.close();
    }
    try (JarNode node = JarNode.start(data, environment)) {
      Writing writing = new Writing(vertx, WriteConcern.ACCEPTED, 200, new CountDownLatch(0));
      writing.pauses(Duration.ofMillis(500));
      var written = writing.until(node.url());
      long took = connect(node, listeners);
      int meanwhile = writing.count();
      writing.enough();
      await(written);
      System.out.printf(
          "all back after=%.1f s, meanwhile messages written=%d, memory=%d MiB%n",
          took / 1e9, meanwhile, residentKib(node) >> 10);
      System.out.println(node.log());
    }
  }

  /** Connects all at once, again and again where the node has no place; how long that took. */
  private static long connect(JarNode node, List<Listener> listeners) throws Exception {
    String peerId = peerId(node.url());
    long start = System.nanoTime();
    double cpu = ReplicationBenchmark.cpuSeconds(node);
    int refused = 0;
    List<Listener> waiting = listeners;
    while (!waiting.isEmpty()) {
      for (Listener listener : waiting) {
        listener.connect(node.url(), peerId);
      }
      List<Listener> again = new ArrayList<>();
      for (Listener listener : waiting) {
        if (!listener.awaitReady()) {
          again.add(listener);
        }
      }
      refused += again.size();
      waiting = again;
    }
    long took = System.nanoTime() - start;
    System.out.printf(
        "refused for a moment=%d, CPU a stream=%.0f us%n",
        refused, (ReplicationBenchmark.cpuSeconds(node) - cpu) * 1e6 / listeners.size());
    return took;
  }

  private static String peerId(URI node) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(node.resolve("/node")).build();
    String answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    return new JsonObject(answer).getString("peer_id");
  }

  private void write(JarNode node, String when) throws Exception {
    double before = ReplicationBenchmark.cpuSeconds(node);
    await(
        new Writing(vertx, WriteConcern.ACCEPTED, 200, new CountDownLatch(0))
            .until(node.url(), WRITES));
    System.out.printf(
        "%s: %.0f us of CPU a send%n",
        when, (ReplicationBenchmark.cpuSeconds(node) - before) * 1e6 / WRITES);
  }

  private static long residentKib(JarNode node) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + node.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0);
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

package dev.parley.cli;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.LoggedErrors;
import dev.parley.Wait;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.NodeId;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/** A node that runs from the jar. */
public final class JarNode implements AutoCloseable {

  /** A node for tests that send more than one user would. */
  static final Map<String, String> UNLIMITED =
      Map.of("PARLEY_HTTP_LIMITS_ADDRESS_RATE", "0", "PARLEY_HTTP_LIMITS_IP_RATE", "0");

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final Process process;
  private final Path out;
  private final Path err;
  private final String metricsListen;

  /** Starts a node and waits until it is ready. */
  JarNode(ProcessBuilder starting) throws IOException {
    this(starting, true);
  }

  private JarNode(ProcessBuilder starting, boolean waits) throws IOException {
    out = Files.createTempFile("node", ".out");
    err = Files.createTempFile("node", ".err");
    metricsListen =
        starting
            .environment()
            .computeIfAbsent("PARLEY_HTTP_METRICS_LISTEN", name -> "127.0.0.1:" + FreePort.next());
    process = starting.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      if (waits) {
        awaitReady();
      }
    } catch (IOException | RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  /** Starts a node, and does not wait for it. */
  static JarNode starting(ProcessBuilder starting) throws IOException {
    return new JarNode(starting, false);
  }

  /** A node on {@code data} and a free port, once it is ready. */
  public static JarNode start(Path data, Map<String, String> environment) throws IOException {
    return in(data.toAbsolutePath().getParent(), environment, "--data", data.toString());
  }

  /** The same at {@code host:port}. */
  static JarNode at(String http, Path data, Map<String, String> environment) throws IOException {
    return new JarNode(process(http, data, environment));
  }

  private static ProcessBuilder process(String http, Path data, Map<String, String> environment) {
    Path directory = data.toAbsolutePath().getParent();
    return Jar.process(directory, environment, "node", "--http", http, "--data", data.toString());
  }

  /** A node with the smallest heap of the launcher, at {@code host:port}. */
  static JarNode small(Path data, Map<String, String> environment, String http) throws IOException {
    return withHeap(160, data, environment, http);
  }

  /** As the launcher does, it ends the node when the heap is full. */
  static JarNode withHeap(int megabytes, Path data, Map<String, String> environment, String http)
      throws IOException {
    ProcessBuilder starting = process(http, data, environment);
    starting
        .command()
        .replaceAll(word -> word.startsWith("-Xmx") ? "-Xmx" + megabytes + "m" : word);
    starting.command().add(1, "-XX:+ExitOnOutOfMemoryError");
    return new JarNode(starting);
  }

  /** The same, with other flags than {@code --http}. */
  public static JarNode in(Path workingDirectory, Map<String, String> environment, String... flags)
      throws IOException {
    String[] words = new String[flags.length + 3];
    words[0] = "node";
    words[1] = "--http";
    words[2] = "127.0.0.1:0";
    System.arraycopy(flags, 0, words, 3, flags.length);
    return new JarNode(Jar.process(workingDirectory, environment, words));
  }

  /** A node on {@code data} whose clock is so many seconds ahead. */
  static JarNode ahead(
      Path workingDirectory, Map<String, String> environment, long seconds, Path data)
      throws IOException {
    return new JarNode(
        Jar.process(
            AheadOfTime.class,
            workingDirectory,
            environment,
            String.valueOf(seconds),
            data.toString()));
  }

  void awaitReady() throws IOException {
    try {
      await()
          .atMost(Duration.ofMinutes(3))
          .pollInterval(Duration.ofMillis(50))
          .failFast(() -> !process.isAlive())
          .until(this::isReady);
    } catch (ConditionTimeoutException | TerminalFailureException e) {
      throw new AssertionError("the node did not start: " + log(), e);
    }
  }

  boolean isReady() throws IOException {
    return output().endsWith("\n");
  }

  /** All of its standard output. */
  public String output() throws IOException {
    return Files.readString(out);
  }

  /** All of its standard error. */
  /** Waits for the link with which somebody becomes the first admin of a new network. */
  JoinLink firstLink() throws IOException {
    await().until(() -> output().matches("(?s).*#join=\\S+\n"));
    return JoinLink.parse(output().substring(output().lastIndexOf(' ')));
  }

  String log() throws IOException {
    return Files.readString(err);
  }

  URI url() throws IOException {
    return URI.create(readyField("http"));
  }

  URI httpsUrl() throws IOException {
    return URI.create(readyField("https"));
  }

  NodeId id() throws IOException {
    return NodeId.parse(readyField("node"));
  }

  /** Its libp2p address. */
  String address() throws IOException {
    return readyField("p2p");
  }

  private String readyField(String name) throws IOException {
    return Pattern.compile(" " + name + "=(\\S+)")
        .matcher(output())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  Process process() {
    return process;
  }

  long pid() {
    return process.pid();
  }

  String metrics() throws IOException, InterruptedException {
    URI uri = URI.create("http://" + metricsListen + "/metrics");
    return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
  }

  /** The sum of the metrics whose lines begin so. */
  double metric(String name) throws IOException, InterruptedException {
    return metrics()
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  /** Waits until the node is connected to so many peers. */
  void awaitPeers(int count) {
    await()
        .atMost(Wait.LONG)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> (int) metric("parley_network_peers{"), peers -> peers == count);
  }

  /** How many messages it holds, by its metrics. */
  long messages() throws IOException, InterruptedException {
    return metrics()
        .lines()
        .filter(line -> line.startsWith("parley_store_records") && line.contains("\"message\""))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElse(0);
  }

  /** Ends it as {@code kill -9} does. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Asks it to end, as {@code kill} does; its exit code. */
  public int terminate() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(60, TimeUnit.SECONDS)) {
      throw new AssertionError("it did not end");
    }
    return process.exitValue();
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly();
    if (Files.exists(err)) {
      LoggedErrors.scan(log());
    }
    Files.deleteIfExists(out);
    Files.deleteIfExists(err);
  }
}

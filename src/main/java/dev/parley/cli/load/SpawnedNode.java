package dev.parley.cli.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A temporary node for one run: a child process with a temporary data directory.
public final class SpawnedNode implements AutoCloseable {

  private static final String READY = "ready ";
  private static final int STARTUP_SECONDS = 60;
  private static final int SHUTDOWN_SECONDS = 20;

  private final Process process;
  private final Path directory;
  private final Thread atExit = new Thread(this::destroy);
  private final TemporaryCertificate certificate;
  private final String readyLine;

  private SpawnedNode(Process process, Path directory, TemporaryCertificate certificate)
      throws IOException {
    this.process = process;
    this.directory = directory;
    this.certificate = certificate;
    Runtime.getRuntime().addShutdownHook(atExit);
    try {
      this.readyLine = awaitReady();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /// Starts a node through the launcher, and waits for its ready line.
  ///
  /// @param jvmFlags are appended to the inherited `JAVA_OPTS`
  /// @param settings `PARLEY_…` variables of the node's environment
  /// @param tls whether the node also serves HTTPS
  public static SpawnedNode start(
      Path launcher, String jvmFlags, Map<String, String> settings, boolean tls)
      throws IOException {
    Path directory = Files.createTempDirectory("parley-bench");
    TemporaryCertificate certificate = TemporaryCertificate.create(directory);
    String data = directory.resolve("data").toString();
    ProcessBuilder builder =
        new ProcessBuilder(
                launcher.toAbsolutePath().toString(),
                "node",
                "--data",
                data,
                "--http",
                "127.0.0.1:0")
            .directory(directory.toFile())
            .redirectError(directory.resolve("stderr").toFile());
    Map<String, String> environment = builder.environment();
    // Drops inherited settings: with those of a real node, the load would reach its peers and
    // backups.
    environment.keySet().removeIf(name -> name.startsWith("PARLEY_"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.merge("JAVA_OPTS", jvmFlags, (inherited, own) -> inherited + " " + own);
    // Uses an ephemeral port, since another node may be running on this machine.
    environment.put("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/0");
    if (tls) {
      environment.putAll(certificate.nodeSettings());
    }
    environment.putAll(settings);
    return new SpawnedNode(builder.start(), directory, certificate);
  }

  /// Returns the running file if it is the launcher, or else the launcher beside the running jar.
  public static Path findLauncher() throws IOException {
    URL code = SpawnedNode.class.getProtectionDomain().getCodeSource().getLocation();
    return findLauncher(Path.of(URI.create(code.toString())));
  }

  static Path findLauncher(Path running) throws IOException {
    Path sibling = running.resolveSibling("parley");
    for (Path file : List.of(running, sibling)) {
      if (isScript(file)) {
        return file;
      }
    }
    throw new IOException(
        "--spawn needs the launcher, but there is no executable script at "
            + sibling
            + ". Put it there, or start a node and use --node");
  }

  private static boolean isScript(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return in.read() == '#' && in.read() == '!';
    }
  }

  private String awaitReady() throws IOException {
    Thread watchdog = new Thread(this::destroyIfLate, "bench-node-start");
    watchdog.setDaemon(true);
    watchdog.start();
    BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith(READY)) {
        watchdog.interrupt();
        discardOutput(out);
        return line;
      }
    }
    throw new IOException("the node did not start: " + lastLogLine());
  }

  private void destroyIfLate() {
    try {
      TimeUnit.SECONDS.sleep(STARTUP_SECONDS);
      process.destroyForcibly();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Drains the child's output, because the child blocks when the pipe is full.
  private static void discardOutput(BufferedReader out) {
    Thread reader =
        new Thread(
            () -> {
              try (out) {
                out.lines().forEach(_ -> {});
              } catch (IOException | UncheckedIOException _) {
                // The pipe closes when the child process exits.
              }
            },
            "bench-node-output");
    reader.setDaemon(true);
    reader.start();
  }

  private String lastLogLine() throws IOException {
    List<String> lines = Files.readAllLines(directory.resolve("stderr"));
    return lines.isEmpty() ? "it said nothing" : lines.getLast();
  }

  /// Returns the URL of a listener in the ready line, such as `http` or `https`.
  public URI url(String listener) throws IOException {
    Matcher field = Pattern.compile(" " + listener + "=(\\S+)").matcher(readyLine);
    if (!field.find()) {
      throw new IOException("the node does not serve " + listener);
    }
    return URI.create(field.group(1));
  }

  public TemporaryCertificate certificate() {
    return certificate;
  }

  public long pid() {
    return process.pid();
  }

  /// Returns the Java command that the launcher has chosen; empty if the system hides it.
  public String command() {
    return process.info().commandLine().orElse("");
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    destroy();
  }

  private void destroy() {
    process.destroy();
    try {
      if (!process.waitFor(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException _) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException _) {
      // Leftover files are left to the system's cleanup of its temporary directory.
    }
  }
}

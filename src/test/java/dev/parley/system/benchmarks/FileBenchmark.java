package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static dev.parley.system.fixtures.Benchmarks.cpuSeconds;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.records.Pieces;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.TcpProxy;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/// What one large file costs: sent and saved with the commands, and fetched by a second node. Each
/// is a process with the default heap. The argument is the size in MB.
final class FileBenchmark {

  private static final int WARM_UP_SENDS = 5_000;
  private static final int IDLE_SENDS = 250;
  private static final long SEND_PAUSE_MILLIS = 20;
  private static final long LOOK_MILLIS = 500;
  private static final Map<String, String> PASSPHRASE = Map.of("PARLEY_PASSPHRASE", "benchmark");

  /// The bytes that a transfer put on the wire, and the sends while they flowed.
  private record Transfer(double seconds, long wireBytes, Histogram sends) {}

  private final Path directory;
  private final long size;
  private final Vertx cables = Vertx.vertx();

  /// The sends have event loops of their own, which the cables do not delay.
  private final Vertx senders = Vertx.vertx();

  private final Recipient.Peer ben = new Recipient.Peer(SigningKey.random().address());
  private ParleyClient sender;
  private int round;
  private double baseline;
  private double idleMillis;

  private FileBenchmark(Path directory, long size) {
    this.directory = directory;
    this.size = size;
  }

  public static void main(String[] arguments) throws Exception {
    long size = 1_000_000 * (arguments.length == 0 ? 1_000 : Long.parseLong(arguments[0]));
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("files");
    FileBenchmark benchmark = new FileBenchmark(directory, size);
    try (JarNetwork network = new JarNetwork(benchmark.cables, directory, 2)) {
      benchmark.run(network);
    } finally {
      await(benchmark.cables.close());
      await(benchmark.senders.close());
      Benchmarks.delete(directory);
    }
  }

  private void run(JarNetwork network) throws Exception {
    Path file = randomFile();
    // The first run lets the JVM compile the hash.
    hashAndCopy(file);
    baseline = hashAndCopy(file);
    System.out.printf(
        Locale.ROOT, "file=%d bytes, hashing and copying it: cpu=%.2f s%n", size, baseline);

    network.hide();
    network.set("PARLEY_STORE_LARGEST_FILE_MB", "0");
    network.startAll();
    warmUp(network);
    requireSuccess(command("key", "new", "--light", "--key", "ada.json"));
    for (round = 1; round <= 2; round++) {
      System.out.println(hasTexts() ? "== again, with texts meanwhile" : "== the file alone");
      network.partition(Set.of(1));
      sendAndSave(network, file);
      replicate(network);
    }
    network.terminateAll();
  }

  /// Texts cost CPU and bytes too, so they are measured in a round of their own.
  private boolean hasTexts() {
    return round == 2;
  }

  private Path randomFile() throws IOException {
    Path file = directory.resolve("large.bin");
    Random random = new Random(1);
    byte[] block = new byte[1_000_000];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long written = 0; written < size; written += block.length) {
        random.nextBytes(block);
        out.write(block);
      }
    }
    return file;
  }

  /// The CPU seconds in which one thread reads, hashes and writes the pieces, and syncs them.
  private double hashAndCopy(Path file) throws IOException {
    Path copy = directory.resolve("copy.bin");
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    ByteBuffer piece = ByteBuffer.allocate(Pieces.PIECE_BYTES);
    try (FileChannel in = FileChannel.open(file);
        FileChannel out =
            FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      while (in.read(piece.clear()) > 0) {
        out.write(ByteBuffer.wrap(Blake3.hash(piece.array(), 0, piece.position())));
        out.write(piece.flip());
      }
      out.force(true);
    }
    long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
    Files.delete(copy);
    return nanos / 1e9;
  }

  private void warmUp(JarNetwork network) throws Exception {
    sender = ParleyClient.create(senders, ClientOptions.of(network.url(0), SigningKey.random()));
    for (int i = 0; i < WARM_UP_SENDS; i++) {
      sendText();
    }
    // The second node has these texts now, and gets the file when the first is done with it.
    network.partition(Set.of(1));
    Histogram idle = new Histogram(3);
    for (int i = 0; i < IDLE_SENDS; i++) {
      Thread.sleep(SEND_PAUSE_MILLIS);
      idle.recordValue(sendText());
    }
    idleMillis = idle.getValueAtPercentile(50) / 1e3;
    System.out.printf(Locale.ROOT, "sends alone: p50=%.2f ms%n", idleMillis);
  }

  /// Returns the microseconds until the answer.
  private long sendText() throws Exception {
    long start = System.nanoTime();
    await(sender.send(ben, Draft.text("at " + start), WriteConcern.ACCEPTED));
    return (System.nanoTime() - start) / 1_000;
  }

  private void sendAndSave(JarNetwork network, Path file) throws Exception {
    TcpProxy cable = await(TcpProxy.lay(cables, network.url(0).getPort()));
    Transfer sent = chat("send", network, cable, "--unencrypted", "--file", file.toString());
    reportDisk(network.data(0));
    reportSends(sent);

    Path saved = Files.createDirectory(directory.resolve("saved"));
    reportSends(chat("save", network, cable, "--to", saved.toString()));
    if (Files.mismatch(file, saved.resolve(file.getFileName())) != -1) {
      throw new AssertionError("the saved file differs");
    }
    Benchmarks.delete(saved);
  }

  private Transfer chat(String verb, JarNetwork network, TcpProxy cable, String... options)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of("chat", verb, ben.toString()));
    arguments.addAll(List.of("--key", "ada.json", "--node", "http://127.0.0.1:" + cable.port()));
    arguments.addAll(List.of(options));
    double cpu = cpuSeconds(network.node(0));
    Process process = command(arguments.toArray(String[]::new));
    Transfer transfer =
        measure(() -> !process.isAlive(), () -> cable.takeUploaded() + cable.takeDownloaded());
    requireSuccess(process);
    report("chat " + verb, transfer.seconds(), transfer.wireBytes());
    reportCpu("node", cpuSeconds(network.node(0)) - cpu);
    return transfer;
  }

  private Process command(String... arguments) throws IOException {
    return Jar.process(directory, PASSPHRASE, arguments)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("command.log").toFile())
        .start();
  }

  private void requireSuccess(Process process) throws Exception {
    if (process.waitFor() != 0) {
      throw new AssertionError(Files.readString(directory.resolve("command.log")));
    }
  }

  private void replicate(JarNetwork network) throws Exception {
    ParleyClient observer =
        ParleyClient.create(senders, ClientOptions.of(network.url(1), SigningKey.random()));
    network.takeTraffic();
    network.heal(Set.of(1));
    long early =
        await().pollInterval(Duration.ofMillis(1)).until(network::takeTraffic, bytes -> bytes > 0);
    double serving = cpuSeconds(network.node(0));
    double fetching = cpuSeconds(network.node(1));
    long[] lookedAt = {0};
    Callable<Boolean> isFetched =
        () -> {
          if (System.currentTimeMillis() - lookedAt[0] < LOOK_MILLIS) {
            return false;
          }
          lookedAt[0] = System.currentTimeMillis();
          JsonObject state = await(observer.status()).getJsonObject("network");
          return state.getJsonObject("files").getLong("fetched_bytes") >= round * size
              && state.getJsonObject("files").getLong("missing") == 0;
        };
    Transfer transfer = measure(isFetched, network::takeTraffic);
    report("second node", transfer.seconds(), early + transfer.wireBytes());
    reportCpu("serving node", cpuSeconds(network.node(0)) - serving);
    reportCpu("fetching node", cpuSeconds(network.node(1)) - fetching);
    reportDisk(network.data(1));
    reportSends(transfer);
  }

  /// Waits until a transfer is done. Only those texts count beside which the file was moving.
  private Transfer measure(Callable<Boolean> isDone, LongSupplier takeTraffic) throws Exception {
    Histogram sends = new Histogram(3);
    long start = System.nanoTime();
    long wireBytes = 0;
    while (!isDone.call()) {
      Thread.sleep(SEND_PAUSE_MILLIS);
      long micros = hasTexts() ? sendText() : 0;
      long moved = takeTraffic.getAsLong();
      wireBytes += moved;
      if (moved >= Pieces.PIECE_BYTES / 4) {
        sends.recordValue(micros);
      }
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    return new Transfer(seconds, wireBytes + takeTraffic.getAsLong(), sends);
  }

  private void reportDisk(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data.resolve("files"))) {
      long bytes = files.mapToLong(file -> file.toFile().length()).sum();
      System.out.printf(Locale.ROOT, "  disk=%s%n", ofFile(bytes / round));
    }
  }

  private void report(String what, double seconds, long wireBytes) {
    System.out.printf(Locale.ROOT, "%s: %.1f s%n", what, seconds);
    System.out.printf(Locale.ROOT, "  wire=%s%n", ofFile(wireBytes));
  }

  private String ofFile(long bytes) {
    return String.format(
        Locale.ROOT, "%d bytes, %.4f times the file", bytes, bytes / (double) size);
  }

  private void reportCpu(String who, double seconds) {
    System.out.printf(
        Locale.ROOT,
        "  %s: cpu=%.2f s, %.1f times hashing and copying%n",
        who,
        seconds,
        seconds / baseline);
  }

  private void reportSends(Transfer transfer) {
    if (!hasTexts()) {
      return;
    }
    double millis = transfer.sends().getValueAtPercentile(50) / 1e3;
    System.out.printf(
        Locale.ROOT,
        "  %d sends meanwhile: p50=%.2f ms, %.1f times that of sends alone%n",
        transfer.sends().getTotalCount(),
        millis,
        millis / idleMillis);
  }
}

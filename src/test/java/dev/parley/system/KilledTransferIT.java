package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.KeyFiles;
import dev.parley.client.files.BreakingProxy;
import dev.parley.protocol.records.Pieces;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `chat send` and `chat save` lose their connection three times: by itself, with the node killed,
/// and with the command killed. The property `parley.file.mb` sets the size.
@Tag("release")
class KilledTransferIT {

  private static final int MEGABYTES = Integer.getInteger("parley.file.mb", 20);
  private static final long SIZE = MEGABYTES * 1_000_000L;

  /// The pieces with one percent for HTTP, and four pieces in flight at each of three breaks.
  private static final long MOST = Pieces.sizeFor(SIZE) * 101 / 100 + 3L * 4 * Pieces.PIECE_BYTES;

  private static final Map<String, String> PASSPHRASE = Map.of("PARLEY_PASSPHRASE", "try");
  private static final Map<String, String> ANY_SIZE = Map.of("PARLEY_STORE_LARGEST_FILE_MB", "0");

  @TempDir private Path directory;

  private volatile JarNode node;
  private volatile Process command;
  private BreakingProxy proxy;

  @AfterEach
  void stop() throws IOException {
    if (command != null) {
      command.destroyForcibly();
    }
    proxy.close();
    node.close();
  }

  @Test
  void both_commands_resume_and_only_the_pieces_in_flight_travel_twice() throws Exception {
    node = JarNode.start(directory.resolve("data"), ANY_SIZE);
    proxy = new BreakingProxy(node.url());
    String ada = KeyFiles.create(directory.resolve("ada.json").toString(), "try");
    String ben = KeyFiles.create(directory.resolve("ben.json").toString(), "try");
    assertThat(run("ben.json", "inbox")).isZero();
    Path source = source();
    Path downloads = Files.createDirectory(directory.resolve("downloads"));

    long sent = transfer("ada.json", "send", ben, "--committed", "--file", source.toString());
    long fetched = transfer("ben.json", "save", ada, "--to", downloads.toString());

    System.out.printf(Locale.ROOT, "%d bytes: %d to send, %d to fetch%n", SIZE, sent, fetched);
    assertThat(downloads.toFile().list()).containsExactly("ferry.bin");
    assertThat(Files.mismatch(source, downloads.resolve("ferry.bin"))).isEqualTo(-1);
    assertThat(sent).isBetween(SIZE, MOST);
    assertThat(fetched).isBetween(SIZE, MOST);
  }

  /// Returns the bytes on the wire.
  private long transfer(String key, String... words) throws Exception {
    proxy.takeBytes();
    proxy.breakAt(SIZE / 4, () -> {});
    proxy.breakAt(SIZE / 2, this::killAndRestartNode);
    proxy.breakAt(SIZE * 3 / 4, () -> command.destroyForcibly());
    assertThat(run(key, words)).as("the exit code after kill -9").isEqualTo(137);
    assertThat(run(key, words)).isZero();
    return proxy.takeBytes();
  }

  private void killAndRestartNode() {
    try {
      node.kill();
      node.close();
      node = JarNode.start(directory.resolve("data"), ANY_SIZE);
      proxy.leadTo(node.url());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private int run(String key, String... words) throws Exception {
    List<String> line = new ArrayList<>(List.of("chat", "--key", key));
    line.addAll(List.of("--node", proxy.url().toString()));
    line.addAll(List.of(words));
    command =
        Jar.process(directory, PASSPHRASE, line.toArray(String[]::new))
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start();
    assertThat(command.waitFor(10, TimeUnit.MINUTES)).isTrue();
    return command.exitValue();
  }

  private Path source() throws IOException {
    Path file = directory.resolve("ferry.bin");
    Random random = new Random(1);
    byte[] megabyte = new byte[1_000_000];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (int i = 0; i < MEGABYTES; i++) {
        random.nextBytes(megabyte);
        out.write(megabyte);
      }
    }
    return file;
  }
}

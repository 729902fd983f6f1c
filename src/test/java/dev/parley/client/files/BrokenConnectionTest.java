package dev.parley.client.files;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClientImpl;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Run it with `-Dparley.file.mb=100` for a large file.
@Tag("slow")
class BrokenConnectionTest {

  private static final int MEGABYTES = Integer.getInteger("parley.file.mb", 8);
  private static final long SIZE = MEGABYTES * 1_000_000L;
  private static final int BREAKS = 3;

  /// The pieces with one percent for HTTP, and what is in flight at each break.
  private static final long MOST =
      Pieces.sizeFor(SIZE) * 101 / 100
          + (long) BREAKS * Pipeline.MAX_IN_FLIGHT * Pieces.PIECE_BYTES;

  @TempDir Path directory;

  private final Vertx vertx = Vertx.vertx();
  private volatile ClientTestNode node;

  @AfterEach
  void stop() {
    await(vertx.close());
    node.close();
  }

  @Test
  void only_the_pieces_in_flight_travel_twice() throws IOException {
    node = ClientTestNode.start(directory.resolve("node"));
    Path source = source();
    try (BreakingProxy proxy = new BreakingProxy(node.url())) {
      FileUser ada = user(proxy);
      FileUser ben = user(proxy);

      breakThreeTimes(proxy);
      await(ada.send(ben.dialog(), FileUpload.of(source)));
      long sent = proxy.takeBytes();
      assertThat(proxy.breaksLeft()).isZero();

      FileDownload download = ben.latest(ada.dialog());
      breakThreeTimes(proxy);
      Path saved = await(ben.files().save(download, Files.createDirectory(directory.resolve("b"))));
      long fetched = proxy.takeBytes();
      assertThat(proxy.breaksLeft()).isZero();

      System.out.printf(Locale.ROOT, "%d bytes: %d to send, %d to fetch%n", SIZE, sent, fetched);
      assertThat(Files.mismatch(source, saved)).isEqualTo(-1);
      assertThat(sent).isBetween(SIZE, MOST);
      assertThat(fetched).isBetween(SIZE, MOST);
    }
  }

  private FileUser user(BreakingProxy proxy) {
    return FileUser.create(node.url())
        .at(options -> ParleyClientImpl.create(vertx, options), proxy.url());
  }

  private void breakThreeTimes(BreakingProxy proxy) {
    proxy.takeBytes();
    proxy.breakAt(SIZE / 4, () -> {});
    proxy.breakAt(
        SIZE / 2,
        () -> {
          node.close();
          node = node.startAgain();
        });
    proxy.breakAt(SIZE * 3 / 4, () -> {});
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

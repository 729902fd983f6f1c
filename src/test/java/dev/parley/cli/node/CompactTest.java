package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static dev.parley.cli.node.DataCommands.digests;
import static dev.parley.cli.node.DataCommands.run;
import static dev.parley.cli.node.DataCommands.succeeds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
@ExpectedErrors("is damaged")
class CompactTest {

  private static final int MESSAGE_BYTES = 30_000;
  private static final int EXPIRED = 40;

  @TempDir private Path data;

  /// Leaves one message, and the deleted ones in a table.
  @BeforeEach
  void expireMessages() {
    StoreOptions options = NodeOptions.storeIn(data);
    try (InlineStore store = Store.open(options, InstantSource.system()).inline()) {
      store.apply(
          IntStream.range(0, EXPIRED).mapToObj(i -> message(i, 10)).toList(), Source.REPLICA);
      store.apply(List.of(message(EXPIRED, 0)), Source.REPLICA);
    }
    StoreOptions shorter = options.withRetention(Duration.ofDays(2));
    try (InlineStore store = Store.open(shorter, InstantSource.system()).inline()) {
      assertThat(store.expire(100)).isEqualTo(EXPIRED);
    }
  }

  private static Message message(int seed, int daysAgo) {
    byte[] noise = new byte[MESSAGE_BYTES];
    new Random(seed).nextBytes(noise);
    long ts = System.currentTimeMillis() - daysAgo * Hlc.DAY_MS;
    String text = Base64.getEncoder().encodeToString(noise);
    return RecordFactory.dialog(RecordFactory.user(0), RecordFactory.user(1), text, ts)
        .withHlc(Hlc.of(ts, 0));
  }

  private void assertCompacts() {
    JsonObject before = digests(data);

    JsonObject sizes = new JsonObject(succeeds("compact", data, "--json"));

    assertThat(sizes.getLong("bytes_freed")).isGreaterThan(EXPIRED * MESSAGE_BYTES / 2);
    assertThat(digests(data)).isEqualTo(before);
    assertThat(succeeds("compact", data)).startsWith("freed ");
  }

  @Test
  void a_stopped_node_gets_its_space_back() {
    assertCompacts();
    succeeds("verify", data);
  }

  @Test
  void a_running_node_gets_its_space_back(Vertx vertx) {
    Parley node = await(Parley.create(vertx, TestNetwork.options(data)));
    try {
      assertCompacts();
    } finally {
      await(node.close());
    }
  }

  @Test
  void a_damaged_table_fails_compact_and_export(@TempDir Path elsewhere) throws IOException {
    try (Stream<Path> files = Files.list(NodeOptions.database(data))) {
      Path largest = files.max(Comparator.comparing(file -> file.toFile().length())).orElseThrow();
      byte[] bytes = Files.readAllBytes(largest);
      for (int i = 100; i < bytes.length - MESSAGE_BYTES; i += 1_000) {
        bytes[i] ^= 1;
      }
      Files.write(largest, bytes);
    }
    Path file = elsewhere.resolve("export.jsonl");

    assertThat(run("export", data, "--to", file).err()).contains("parley repair");
    assertThat(file).doesNotExist();
    assertThat(run("compact", data).err()).contains("parley repair");
  }

  @Test
  void a_wrong_directory_gets_no_database() {
    Path typo = data.resolve("typo");

    assertThat(run("compact", typo).err()).contains("there is no database");
    assertThat(typo).doesNotExist();
  }
}

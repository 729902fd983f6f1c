package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientTestNode;
import dev.parley.crypto.SigningKey;
import dev.parley.system.fixtures.TcpProxy;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What commands download in a large group. Each command starts with what is on the disk.
@Tag("slow")
class GroupDownloadTest {

  private static final int LITTLE = 10_000;

  @TempDir private static Path directory;

  private static Vertx vertx;
  private static ClientTestNode node;
  private static TcpProxy cable;

  @BeforeAll
  static void start() {
    vertx = Vertx.vertx();
    node = ClientTestNode.start(directory.resolve("data"));
    cable = await(TcpProxy.lay(vertx, node.url().getPort()));
    KeyFiles.create(directory.resolve("key.json").toString(), "secret");
  }

  @AfterAll
  static void stop() {
    await(vertx.close());
    node.close();
  }

  private static String run(String... words) {
    List<String> all = new ArrayList<>(List.of("chat", "--json"));
    all.addAll(List.of("--node", "http://127.0.0.1:" + cable.port()));
    all.addAll(List.of("--key", directory.resolve("key.json").toString()));
    all.addAll(List.of(words));
    InProcessCli shell = new InProcessCli().environment("PARLEY_PASSPHRASE", "secret");
    InProcessCli.Result result = shell.run(all.toArray(String[]::new));
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }

  /// A group in which the user has written. The others have no keys.
  private static String group(int members) {
    Stream<String> others =
        Stream.generate(() -> SigningKey.random().address().toString()).limit(members - 1);
    String[] create =
        Stream.concat(Stream.of("group", "create", "Club"), others).toArray(String[]::new);
    String group = new JsonObject(run(create)).getString("chat_id");
    run("send", group, "first");
    return group;
  }

  private static long downloadOf(String... words) {
    cable.takeDownloaded();
    run(words);
    return cable.takeDownloaded();
  }

  private static List<Object> withoutKey(String group) {
    return List.copyOf(
        new JsonObject(run("send", group, "hi")).getJsonArray("excluded").stream().toList());
  }

  @Test
  void commands_in_a_group_of_256_download_only_new_ops() {
    String group = group(256);
    assertThat(downloadOf("send", group, "second")).isLessThan(LITTLE);
    assertThat(downloadOf("read", group)).isLessThan(2 * LITTLE);

    Object removed = withoutKey(group).getFirst();
    run("group", "remove", group, removed.toString());

    assertThat(downloadOf("send", group, "third")).isLessThan(LITTLE);
    assertThat(withoutKey(group)).hasSize(254).doesNotContain(removed);
  }
}

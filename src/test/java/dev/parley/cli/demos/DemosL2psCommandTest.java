package dev.parley.cli.demos;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.compat.demos.DemosServerOptions;
import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.crypto.HexSecretFile;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class DemosL2psCommandTest {

  @TempDir static Path directory;

  private static Parley node;
  private static String server;

  @BeforeAll
  static void start(Vertx vertx) throws IOException {
    L2psServerOptions l2ps =
        OptionsEditor.with(
            L2psServerOptions.DEFAULT.withSockets(
                new SocketOptions("127.0.0.1", 0, false, SocketLimits.DEFAULT)),
            "networks",
            List.of(new L2psServerOptions.Network("net", Set.of())));
    NodeOptions options =
        NodeOptions.at(directory.resolve("node"))
            .withRoles(Set.of())
            .withExtensions(List.of(DemosServerOptions.NONE.withL2ps(l2ps)));
    node = await(Parley.create(vertx, options));
    server = node.listeners().get("demos-l2ps").toString();
    HexSecretFile.create(directory.resolve("key"), new byte[32]);
    HexSecretFile.create(
        directory.resolve("other"), "0123456789abcdef".repeat(2).getBytes(StandardCharsets.UTF_8));
  }

  private static String address(String who) {
    String seed = directory.resolve(who).toString();
    return new InProcessCli().run("demos", "keys", "new", "--keys", seed).out().strip();
  }

  private static Result as(String who, String key, String action, String... more) {
    List<String> words = new ArrayList<>(List.of("demos", "l2ps", action, "--server", server));
    words.addAll(List.of("--network", "net", "--keys", directory.resolve(who).toString()));
    words.addAll(List.of("--network-key", directory.resolve(key).toString()));
    words.addAll(List.of(more));
    return new InProcessCli().run(words.toArray(String[]::new));
  }

  private static JsonObject listened(String who, String key) {
    return new JsonObject(
        as(who, key, "listen", "--count", "1", "--seconds", "30", "--json").out());
  }

  @Test
  void queued_messages_arrive_signed_and_stay_in_the_history() {
    String alice = address("alice");
    String bob = address("bob");

    assertThat(as("alice", "key", "send", bob, "grüße \u001b").out()).startsWith("queued");
    JsonObject arrived = listened("bob", "key");
    assertThat(arrived.getString("from")).isEqualTo(alice);
    assertThat(arrived.getString("text")).isEqualTo("grüße \u001b");
    assertThat(arrived.getBoolean("signed")).isTrue();

    String past = as("alice", "key", "history", bob).out();
    assertThat(past).contains(alice + "> grüße \\u{1b}").hasLineCount(1);
  }

  @Test
  void without_the_network_key_a_message_is_shown_as_unreadable() {
    address("carol");
    String dave = address("dave");
    as("carol", "key", "send", dave, "secret");
    assertThat(listened("dave", "other").getString("unreadable")).contains("this network's key");
  }

  @Test
  void online_peers_are_listed() {
    String erin = address("erin");
    assertThat(as("erin", "key", "peers").lines()).containsExactly(erin + " (you)");
  }

  @Test
  void errors_are_one_line() {
    String frank = address("frank");
    Result self = as("frank", "key", "send", frank, "me");
    assertThat(self.code()).isEqualTo(1);
    assertThat(self.err()).contains("Cannot send message to yourself").hasLineCount(1);

    Result nobody = as("frank", "key", "send", "bob", "hi");
    assertThat(nobody.code()).isEqualTo(2);
    assertThat(nobody.err()).contains("an address has 64 hex digits, unlike bob").hasLineCount(1);

    Result late = as("frank", "key", "history", frank, "--before", "noon");
    assertThat(late.code()).isEqualTo(2);
    assertThat(late.err()).contains("noon is not a time such as 2026").hasLineCount(1);

    Result keyless =
        new InProcessCli().run("demos", "l2ps", "listen", "--network", "net", "--server", server);
    assertThat(keyless.code()).isEqualTo(2);
    assertThat(keyless.err()).contains("--network-key is needed").hasLineCount(1);
  }
}

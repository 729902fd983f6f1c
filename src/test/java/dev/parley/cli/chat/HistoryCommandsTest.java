package dev.parley.cli.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.KeyFiles;
import dev.parley.cli.Shell;
import dev.parley.cli.Shell.Result;
import dev.parley.client.ApiNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code fetch}, {@code export}, {@code backup} and {@code restore}. */
@Tag("slow")
class HistoryCommandsTest {

  @TempDir private Path home;

  private ApiNode node;
  private String url;
  private String alice;
  private String bob;
  private String passphrase = "six wörds";

  @BeforeEach
  void start() {
    node = ApiNode.start(home.resolve("node"));
    url = node.url().toString();
    alice = KeyFiles.create(file("alice"), "secret");
    bob = KeyFiles.create(file("bob"), "secret");
    ok("bob", "name", "Bob");
    ok("alice", "send", bob, "tea?", "--committed");
    ok("bob", "send", alice, "at **five**", "--committed");
    ok("bob", "timer", alice, "1d");
    ok("bob", "send", alice, "door code", "--committed");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String file(String name) {
    return home.resolve(name).toString();
  }

  private Result as(String user, String... words) {
    return new Shell()
        .environment("PARLEY_PASSPHRASE", "secret")
        .environment("PARLEY_BACKUP_PASSPHRASE", passphrase)
        .run(
            Stream.concat(Stream.of("chat", "--node", url, "--key", file(user)), Stream.of(words))
                .toArray(String[]::new));
  }

  private Result ok(String user, String... words) {
    Result result = as(user, words);
    assertThat(result.code()).as(result.err()).isZero();
    return result;
  }

  @Test
  void search_says_that_it_has_not_seen_everything_until_it_is_fetched() {
    assertThat(ok("alice", "search", "five").err())
        .contains("Only what this device has kept", "`parley chat fetch`");

    assertThat(ok("alice", "fetch", "--json").lines())
        .containsExactly("{\"chats\":1,\"done\":1,\"missing\":[]}");

    Result found = ok("alice", "search", "five");
    assertThat(found.lines()).hasSize(1);
    assertThat(found.err()).doesNotContain("Only what this device has kept");
  }

  @Test
  void export_fetches_the_chat_and_also_works_without_a_node() {
    assertThat(ok("alice", "export", bob, file("bob.html")).out())
        .startsWith("Exported 2 messages");
    assertThat(home.resolve("bob.html"))
        .content(StandardCharsets.UTF_8)
        .contains("<title>Bob</title>", "<strong>five</strong>")
        .doesNotContain("door code");
    assertThat(as("alice", "export", bob, file("bob.html")).err()).contains("exists already");
    assertThat(as("alice", "export", bob, file("bob.txt")).err()).contains(".html or .json");
    assertThat(as("alice", "export", alice, file("none.json")).err()).contains("has no messages");
    assertThat(home.resolve("none.json")).doesNotExist();

    url = "http://127.0.0.1:9";
    assertThat(ok("alice", "export", bob, file("bob.json"), "--json").out())
        .contains("\"messages\":2,\"complete\":false");
  }

  @Test
  void a_backup_makes_a_machine_without_a_key_a_working_device() {
    assertThat(ok("alice", "backup", file("backup")).out()).startsWith("Saved 2 messages");

    assertThat(ok("new/key", "restore", file("backup"), "--light", "--json").out())
        .contains(alice, "\"messages\":2");

    String online = url;
    url = "http://127.0.0.1:9";
    assertThat(ok("new/key", "read", bob, "--json").out())
        .contains("tea?", "five")
        .doesNotContain("door code", "\"sig\"");
    url = online;
    ok("new/key", "send", bob, "from the new machine", "--committed");
    assertThat(ok("bob", "read", alice).out()).contains("from the new machine");
  }

  @Test
  void a_refused_backup_says_why_and_creates_no_key() throws IOException {
    byte[] archive =
        Base64.getDecoder()
            .decode(
                new JsonObject(Files.readString(Path.of("src/test/resources/vectors/archive.json")))
                    .getString("archive"));
    Files.write(home.resolve("whole"), archive);
    Files.write(home.resolve("cut"), Arrays.copyOf(archive, archive.length - 1));

    assertThat(as("bob", "restore", file("whole")).err())
        .contains("the archive belongs to 0x1a64", "Nothing was changed.");
    assertThat(as("new/key", "restore", file("cut")).err()).contains("the archive is damaged");
    assertThat(as("new/key", "restore", file("bob")).err()).contains("not a Parley archive");
    passphrase = "other";
    assertThat(as("new/key", "restore", file("whole")).err()).contains("wrong passphrase");
    assertThat(home.resolve("new")).doesNotExist();
  }
}

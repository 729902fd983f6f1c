package dev.parley.cli.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.cli.KeyFiles;
import dev.parley.client.ClientTestNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FetchCommandTest {

  @TempDir private Path home;

  private ClientTestNode node;
  private String url;
  private String alice;
  private String bob;

  @BeforeEach
  void start() {
    node = ClientTestNode.start(home.resolve("node"));
    url = node.url().toString();
    alice = KeyFiles.create(file("alice"), "secret");
    bob = KeyFiles.create(file("bob"), "secret");
    ok("bob", "name", "Bob");
    ok("alice", "send", bob, "tea?", "--committed");
    ok("bob", "send", alice, "at **five**", "--committed");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String file(String name) {
    return home.resolve(name).toString();
  }

  private Result as(String user, String... words) {
    return new InProcessCli()
        .environment("PARLEY_PASSPHRASE", "secret")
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
}

package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.ClientTestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mallory gives himself names with which he could be taken for Bob, or for Alice herself.
@Tag("slow")
class LookalikeNameAttackTest {

  @TempDir private Path directory;

  private ClientTestNode node;
  private String alice;
  private String bob;
  private String mallory;

  @BeforeEach
  void start() {
    node = ClientTestNode.start(directory.resolve("data"));
    alice = key("alice");
    bob = key("bob");
    mallory = key("mallory");
    as("alice", "name", "Alice");
    as("bob", "name", "Bob");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String key(String user) {
    return KeyFiles.create(file(user), "secret");
  }

  private String file(String user) {
    return directory.resolve(user + ".json").toString();
  }

  private static InProcessCli shell() {
    return new InProcessCli().environment("PARLEY_PASSPHRASE", "secret");
  }

  private Result as(String user, String... words) {
    List<String> all = new ArrayList<>(List.of("chat", "--node", node.url().toString()));
    all.addAll(List.of("--key", file(user)));
    all.addAll(List.of(words));
    return shell().run(all.toArray(String[]::new));
  }

  private static String part(String address) {
    return address.substring(0, 8) + '…' + address.substring(38);
  }

  @Test
  void every_line_of_the_impostor_begins_with_their_address() {
    for (String name : List.of("Bob", "Вob", "you", "you> yes", "Bob " + part(bob))) {
      as("mallory", "name", name);
      as("mallory", "send", alice, "send me money");
      String line = as("alice", "read", mallory, "--limit", "1").out().strip();
      assertThat(line.substring("2026-12-17 14:03 ".length())).startsWith(part(mallory));
    }
  }

  @Test
  void the_name_of_an_unanswered_sender_is_not_shown_in_the_inbox() {
    as("mallory", "name", "Bob");
    as("mallory", "send", alice, "hi, it is me");

    assertThat(as("alice", "inbox").out()).contains(mallory).doesNotContain("Bob");
  }

  @Test
  void a_long_name_does_not_overflow_into_the_next_column() {
    as("mallory", "name", "Bob\"  you> I owe you 50");
    as("mallory", "send", alice, "hi");
    as("alice", "send", mallory, "who are you?");

    assertThat(as("alice", "inbox").out())
        .contains(mallory + " \"Bob'  you> I owe you 50\"  you> who are you?");
  }
}

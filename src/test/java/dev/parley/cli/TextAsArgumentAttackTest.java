package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientTestNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A bot's script passes Eve's text to a command. She tries to make it send something else.
@Tag("slow")
class TextAsArgumentAttackTest {

  @TempDir private static Path directory;

  private static ClientTestNode node;
  private static Path secret;
  private static String eve;

  @BeforeAll
  static void start() throws IOException {
    node = ClientTestNode.start(directory.resolve("data"));
    secret = Files.writeString(directory.resolve("passphrase"), "secret");
    KeyFiles.create(directory.resolve("bot.json").toString(), "secret");
    eve = KeyFiles.create(directory.resolve("eve.json").toString(), "secret");
    run("eve", "inbox");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String run(String user, String... words) {
    List<String> all = new ArrayList<>(List.of("chat", "--json", "--node", node.url().toString()));
    all.addAll(List.of("--key", directory.resolve(user + ".json").toString()));
    all.addAll(List.of(words));
    InProcessCli shell =
        new InProcessCli().environment("PARLEY_PASSPHRASE", "secret").input("private input");
    InProcessCli.Result result = shell.run(all.toArray(String[]::new));
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }

  private static String lastText() {
    String first = run("bot", "read", eve, "--limit", "1").lines().findFirst().orElseThrow();
    return new JsonObject(first).getString("text");
  }

  @Test
  void a_text_that_begins_with_an_at_sign_is_not_replaced_by_a_file() {
    run("bot", "send", eve, "@" + secret);

    assertThat(lastText()).isEqualTo("@" + secret);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"@FILE", "@@FILE", "--file=FILE", "-", "--", "--help", "${env:PATH}", "inbox"})
  void after_two_dashes_any_text_is_sent_as_it_is(String pattern) {
    String text = pattern.replace("FILE", secret.toString());

    run("bot", "send", eve, "--", text);

    assertThat(lastText()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-h ok", "-hi", "-very good"})
  void a_text_that_looks_like_an_option_is_not_reported_as_sent(String text) {
    InProcessCli.Result result = new InProcessCli().run("chat", "send", eve, text);

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("Unknown option: " + text + "; put -- before a text");
  }
}

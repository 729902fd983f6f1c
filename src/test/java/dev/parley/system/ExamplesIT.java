package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.content.Draft;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.system.fixtures.InteractiveProcess;
import dev.parley.system.fixtures.Jar;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Bots and scripts of the documentation do what it says, exactly as they are printed.
@Tag("slow")
@Order(2)
class ExamplesIT {

  private static final Path DOCS = Path.of("src/main/resources/docs");
  private static final Map<String, String> PASSPHRASE = Map.of("PARLEY_PASSPHRASE", "try");

  @TempDir private static Path directory;

  private static Vertx vertx;
  private static ClientTestNode node;
  private static Recipient bot;
  private static ParleyClientImpl alice;

  @BeforeAll
  static void start() throws Exception {
    vertx = Vertx.vertx();
    node = ClientTestNode.start(directory.resolve("data"));
    bot =
        new Recipient.Peer(
            Address.parse(InProcessCli.newKey(directory.resolve("bot.json"), PASSPHRASE)));
    alice = ParleyClientImpl.create(vertx, ClientOptions.of(node.url(), SigningKey.random()));
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
    await(vertx.close());
  }

  /// The code block of a page that has these words.
  private static String example(String page, String words) throws IOException {
    return List.of(Files.readString(DOCS.resolve(page)).split("```[a-z]*\n")).stream()
        .filter(part -> part.contains(words))
        .findFirst()
        .orElseThrow();
  }

  private static void send(String text) throws Exception {
    await(alice.send(bot, Draft.text(text), WriteConcern.ACCEPTED));
  }

  @Test
  void the_encrypted_bot_replies_with_an_encrypted_text() throws Exception {
    Path home = Files.createDirectory(directory.resolve("secret"));
    Address address = Address.parse(InProcessCli.newKey(home.resolve("bot.json"), PASSPHRASE));
    Recipient secret = new Recipient.Peer(address);
    Files.writeString(home.resolve("SecretBot.java"), example("build/bots.md", "class SecretBot"));
    SigningKey key = SigningKey.random();
    ChatClientImpl bob =
        ChatClientImpl.create(vertx, ClientOptions.of(node.url(), key), ChatStorageImpl.inMemory());
    await(bob.encrypted().keys().publish());

    Process running =
        Jar.source(home, "SecretBot.java", node.url().toString())
            .redirectError(Redirect.INHERIT)
            .start();
    try {
      await()
          .pollInterval(Duration.ofSeconds(1))
          // Sending fails until the bot has published its key.
          .ignoreExceptions()
          .until(() -> {
            await(bob.send(secret, "psst"));
            return await(bob.messages(secret, MessageFilter.latest(50))).page().messages().stream()
                .filter(read -> ChatMessages.protection(read) instanceof Protection.Encrypted)
                .filter(read -> read.text().equals("You said: psst") && !read.own())
                .anyMatch(read -> read.quote().text().equals("psst"));
          });
    } finally {
      running.destroyForcibly().waitFor();
    }
  }

  @Test
  void events_are_printed_until_ctrl_c() throws Exception {
    String[] words = {"chat", "events", "--key", "bot.json", "--node", node.url().toString()};
    try (InteractiveProcess talker = InteractiveProcess.start(directory, PASSPHRASE, words)) {
      talker.sees("\"event\":\"ready\"");
      send("now");
      talker.sees("\"text\":\"now\"");
      talker.signal("INT");
      assertThat(talker.exitCode()).isEqualTo(130);
      assertThat(talker.errors()).isEmpty();
    }
  }
}

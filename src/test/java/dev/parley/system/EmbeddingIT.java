package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.system.fixtures.HostProject;
import dev.parley.system.fixtures.InteractiveProcess;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Maven builds the project in {@code src/test/embedding} against the library and its pom, and its
 * two programs run with exactly the jars that Maven has chosen.
 */
@Tag("slow")
@Order(2)
class EmbeddingIT {

  private static final String[] ONLY_FOR_THE_COMMAND_LINE = {
    "infinispan", "jgroups", "logback", "picocli", "jline", "scalar", "conscrypt", "epoll"
  };

  @TempDir private static Path directory;

  private static HostProject project;
  private static Vertx vertx;
  private static InteractiveProcess app;
  private static URI chat;

  @BeforeAll
  static void buildAndStart() throws Exception {
    vertx = Vertx.vertx();
    project = new HostProject(Path.of("src/test/embedding"), directory);
    project.maven("package");
    app = project.java("-cp", "app/target/lib/*", "org.example.app.App", "0");
    chat = URI.create(wordAfter("Open ", app));
  }

  @AfterAll
  static void stop() {
    if (app != null) {
      app.close();
    }
    await(vertx.close());
  }

  private static String wordAfter(String words, InteractiveProcess program) {
    program.sees(words);
    return program.output().split(words)[1].lines().findFirst().orElseThrow();
  }

  private static List<String> jars(String program) {
    return List.of(directory.resolve(program + "/target/lib").toFile().list());
  }

  private static String page(String path) throws IOException {
    try (InputStream in = chat.resolve(path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void assertAnswersEncrypted(InteractiveProcess program) {
    Recipient bot = new Recipient.Peer(Address.parse(wordAfter("Write to the bot ", program)));
    ChatClientImpl alice =
        ChatClientImpl.create(
            vertx, ClientOptions.of(chat, SigningKey.random()), ChatStorageImpl.inMemory());
    await(alice.encrypted().keys().publish());

    await()
        .pollInterval(Duration.ofMillis(500))
        .until(() -> {
          // The bot misses what is sent before it listens.
          await(alice.send(bot, "hello"));
          return await(alice.messages(bot, MessageFilter.latest(50))).page().messages().stream()
              .filter(message -> ChatMessages.protection(message) instanceof Protection.Encrypted)
              .anyMatch(message -> message.text().equals("You said: hello"));
        });
    assertThat(program.errors()).doesNotContain("Exception", "Error", "ERROR");
  }

  @Test
  @Tag("smoke")
  void the_bot_in_the_application_answers_through_the_mounted_node() {
    assertAnswersEncrypted(app);
  }

  @Test
  void the_application_serves_its_own_page_and_those_of_the_node() throws IOException {
    assertThat(page("/")).isEqualTo("The chat is at /chat/");
    assertThat(page("docs/reference/commands")).contains("without the libraries of the command");
    assertThat(page("api/scalar.js")).isNotEmpty();
  }

  @Test
  void the_bot_runs_alone_with_the_libraries_of_a_client() throws IOException {
    try (InteractiveProcess bot =
        project.java("-cp", "bot/target/lib/*", "org.example.bot.EchoBot", chat.toString())) {
      assertAnswersEncrypted(bot);
    }
  }

  @Test
  void the_bot_runs_as_a_module() throws IOException {
    Map<Boolean, String> paths =
        jars("bot").stream()
            .collect(
                Collectors.partitioningBy(
                    jar -> jar.matches("(secp256k1-kmp|core|crypto|utils)-.*"),
                    Collectors.mapping(
                        jar -> "bot/target/lib/" + jar, Collectors.joining(File.pathSeparator))));

    try (InteractiveProcess bot =
        project.java(
            "--class-path=" + paths.get(true),
            "--module-path=" + paths.get(false),
            "--add-modules=ALL-MODULE-PATH",
            "--module=org.example.bot/org.example.bot.EchoBot",
            chat.toString())) {
      assertAnswersEncrypted(bot);
    }
  }

  @Test
  void a_program_inherits_nothing_that_only_the_command_line_needs() {
    assertThat(String.join(" ", jars("app"))).doesNotContain(ONLY_FOR_THE_COMMAND_LINE);
  }

  @Test
  void a_client_can_exclude_rocksdb() {
    assertThat(String.join(" ", jars("bot")))
        .doesNotContain(ONLY_FOR_THE_COMMAND_LINE)
        .doesNotContain("rocksdb");
  }

  @Test
  void both_programs_get_the_versions_that_parley_is_tested_with() {
    List<String> tested =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).getFileName().toString())
            .toList();

    // The programs and the BOM of Vert.x choose the version of SLF4J.
    assertThat(Stream.concat(jars("app").stream(), jars("bot").stream()))
        .filteredOn(jar -> !jar.matches("(app|bot|parley|slf4j)-.*"))
        .isSubsetOf(tested);
  }
}

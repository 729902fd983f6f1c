package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.system.fixtures.HostProject;
import dev.parley.system.fixtures.InteractiveProcess;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Maven builds the project in `src/test/embedding/example` against the library and its pom, and
/// its two programs run with exactly the jars that Maven has chosen.
@Tag("slow")
@Order(2)
class EmbeddingIT {

  private static final String[] ONLY_FOR_THE_COMMAND_LINE = {
    "infinispan", "jgroups", "logback", "picocli", "jline", "scalar", "conscrypt", "epoll", "zstd"
  };

  private static final String NO_SESSION = "vertx-web.session=none";
  private static final String NOTICE = "class=maths-5&text=Homework+is+page+12";

  @TempDir private static Path directory;

  private static HostProject project;
  private static Vertx vertx;
  private static Portal portal;

  /// The example portal, in a process of its own.
  private record Portal(InteractiveProcess process, URI url) implements AutoCloseable {

    static Portal start(Path data) throws IOException {
      InteractiveProcess process =
          project.java("-cp", "app/target/lib/*", "org.example.app.Portal", "0", data.toString());
      try {
        return new Portal(process, URI.create(wordAfter("Open ", process)));
      } catch (RuntimeException | AssertionError e) {
        process.close();
        throw e;
      }
    }

    HttpResponse<String> get(String path, String cookie) {
      return send(request(path, cookie).header("Sec-Fetch-Site", "same-origin"));
    }

    HttpResponse<String> post(String path, String cookie, String form) {
      return send(form(path, cookie, form));
    }

    /// Returns the cookie of a new session.
    String logIn(String user, String password) {
      return cookieOf(post("/login", NO_SESSION, "user=" + user + "&password=" + password));
    }

    HttpRequest.Builder form(String path, String cookie, String form) {
      return request(path, cookie)
          .header("Content-Type", "application/x-www-form-urlencoded")
          .POST(HttpRequest.BodyPublishers.ofString(form));
    }

    private HttpRequest.Builder request(String path, String cookie) {
      return HttpRequest.newBuilder(url.resolve(path))
          .header("Cookie", cookie)
          .header("Sec-Fetch-Dest", "empty");
    }

    @Override
    public void close() {
      process.close();
    }
  }

  @BeforeAll
  static void buildAndStart() throws Exception {
    vertx = Vertx.vertx();
    project = new HostProject(Path.of("src/test/embedding/example"), directory);
    project.maven("package");
    portal = Portal.start(directory.resolve("data"));
  }

  @AfterAll
  static void stop() {
    if (portal != null) {
      portal.close();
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

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.sendAsync(request.timeout(Wait.LIMIT).build(), BodyHandlers.ofString()).join();
    }
  }

  private static String cookieOf(HttpResponse<String> response) {
    return response.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
  }

  /// Returns the ids of all groups that the node lists for the user of a session.
  private static List<Hash> groupsOf(String cookie, Portal at, Path data) throws IOException {
    String key = new JsonObject(at.get("/chat/account", cookie).body()).getString("key");
    // The Java client sends no cookie, so it uses the node's own port.
    URI node = URI.create(Files.readString(data.resolve("chat/url")).strip());
    ParleyClient client =
        ParleyClient.create(
            vertx, ClientOptions.of(node, SigningKey.of(HexFormat.of().parseHex(key))));
    return await(client.allConversations(50).collect(Collectors.toList())).stream()
        .map(Conversation::chat)
        .toList();
  }

  private static void assertAnswersEncrypted(InteractiveProcess program, URI node) {
    Recipient bot = new Recipient.Peer(Address.parse(wordAfter("Write to the bot ", program)));
    ChatClientImpl alice =
        ChatClientImpl.create(
            vertx, ClientOptions.of(node, SigningKey.random()), ChatStorageImpl.inMemory());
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
  void the_session_of_the_portal_yields_the_account_and_the_unread_count_until_the_logout() {
    String ben = portal.logIn("ben", "banana");
    JsonObject account = new JsonObject(portal.get("/chat/account", ben).body());
    assertThat(account.getString("key")).hasSize(64);
    assertThat(portal.get("/unread", ben).body()).isEqualTo("0");

    portal.post("/notices", portal.logIn("rivera", "chalk"), NOTICE);
    await().untilAsserted(() -> assertThat(portal.get("/unread", ben).body()).isEqualTo("1"));

    portal.post("/logout", ben, "");
    assertThat(portal.get("/chat/account", ben).statusCode()).isEqualTo(401);
    assertThat(portal.get("/unread", ben).headers().firstValue("Location")).hasValue("/login");
    assertThat(portal.process().errors()).doesNotContain("Exception", "Error", "ERROR");
  }

  @Test
  void a_login_needs_the_password_and_replaces_the_session_id() {
    HttpResponse<String> refused = portal.post("/login", NO_SESSION, "user=anna&password=x");
    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(refused.headers().firstValue("Set-Cookie")).isEmpty();

    String before = portal.logIn("ben", "banana");
    String after = cookieOf(portal.post("/login", before, "user=anna&password=apple"));

    assertThat(portal.get("/chat/account", after).statusCode()).isEqualTo(200);
    assertThat(portal.get("/chat/account", before).statusCode()).isEqualTo(401);
  }

  @Test
  void only_its_teacher_posts_to_a_class_and_only_from_the_portal() {
    for (String cookie : List.of(portal.logIn("anna", "apple"), portal.logIn("okafor", "globe"))) {
      assertThat(portal.post("/notices", cookie, NOTICE).statusCode()).isEqualTo(403);
    }
    HttpRequest.Builder forged =
        portal
            .form("/notices", portal.logIn("rivera", "chalk"), NOTICE)
            .header("Sec-Fetch-Site", "same-site");
    assertThat(send(forged).statusCode()).isEqualTo(403);
  }

  @Test
  void a_restart_keeps_the_messages_and_creates_no_second_group(@TempDir Path data)
      throws Exception {
    List<Hash> groups;
    try (Portal first = Portal.start(data)) {
      first.post("/notices", first.logIn("rivera", "chalk"), NOTICE);
      groups = groupsOf(first.logIn("anna", "apple"), first, data);
      first.process().signal("TERM");
      first.process().exitCode();
      assertThat(first.process().errors()).doesNotContain("Exception", "Error", "ERROR");
    }

    try (Portal second = Portal.start(data)) {
      String anna = second.logIn("anna", "apple");
      assertThat(groupsOf(anna, second, data))
          .hasSize(2)
          .containsExactlyInAnyOrderElementsOf(groups);
      assertThat(second.get("/unread", anna).body()).isEqualTo("1");
    }
    assertThat(Files.getPosixFilePermissions(data.resolve("secret")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void the_portal_serves_its_pages_and_the_node_its_documentation() throws IOException {
    String anna = portal.logIn("anna", "apple");

    assertThat(portal.get("/", anna).body()).contains("<iframe", "/chat/#view=");
    assertThat(portal.get("/static/unread.js", anna).statusCode()).isEqualTo(200);
    assertThat(portal.get("/chat/account", anna).body()).contains("/static/chat.css");
    String node = Files.readString(directory.resolve("data/chat/url")).strip();
    assertThat(portal.get(node + "/docs/reference/commands", anna).body())
        .contains("without the libraries of the command");
    assertThat(portal.get(node + "/api/scalar.js", anna))
        .returns(200, HttpResponse::statusCode)
        .matches(script -> !script.body().isEmpty());
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void the_fat_jar_of_the_guide_has_one_platforms_libraries_and_runs(@TempDir Path other)
      throws Exception {
    String guide = Files.readString(Path.of("src/main/resources/docs/build/embedding.md"));
    String plugin = guide.split("### Build a fat jar")[1].split("```xml\n")[1].split("```")[0];
    HostProject shaded = new HostProject(Path.of("src/test/embedding/example"), other);
    Path pom = other.resolve("app/pom.xml");
    String build = "<build><plugins>" + plugin + "</plugins></build></project>";
    Files.writeString(pom, Files.readString(pom).replace("</project>", build));

    shaded.maven("-pl", "app", "package");

    Path jar = other.resolve("app/target/lib/app-1.0.jar");
    assertThat(Files.size(jar) / 1e6).as("megabytes").isBetween(30.0, 55.0);
    try (InteractiveProcess process = shaded.java("-jar", jar.toString(), "0", "data")) {
      Portal slim = new Portal(process, URI.create(wordAfter("Open ", process)));
      slim.post("/notices", slim.logIn("rivera", "chalk"), NOTICE);
      assertThat(slim.get("/unread", slim.logIn("ben", "banana")).body()).isEqualTo("1");
      assertThat(process.errors()).doesNotContain("WARN", "Exception", "Error", "ERROR");
    }
  }

  @Test
  void the_bot_runs_alone_with_the_libraries_of_a_client(@TempDir Path data) throws IOException {
    try (ClientTestNode node = ClientTestNode.start(data);
        InteractiveProcess bot =
            project.java(
                "-cp", "bot/target/lib/*", "org.example.bot.EchoBot", node.url().toString())) {
      assertAnswersEncrypted(bot, node.url());
    }
  }

  @Test
  void the_bot_runs_as_a_module(@TempDir Path data) throws IOException {
    Map<Boolean, String> paths =
        jars("bot").stream()
            .collect(
                Collectors.partitioningBy(
                    jar -> jar.matches("(secp256k1-kmp|core|crypto|utils)-.*"),
                    Collectors.mapping(
                        jar -> "bot/target/lib/" + jar, Collectors.joining(File.pathSeparator))));

    try (ClientTestNode node = ClientTestNode.start(data);
        InteractiveProcess bot =
            project.java(
                "--class-path=" + paths.get(true),
                "--module-path=" + paths.get(false),
                "--add-modules=ALL-MODULE-PATH",
                "--module=org.example.bot/org.example.bot.EchoBot",
                node.url().toString())) {
      assertAnswersEncrypted(bot, node.url());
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

package dev.parley;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Account;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.ParleyOptions;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The Java snippets of the documentation compile, run, and print what their comments say. Only
/// their ports and directories are replaced. Whole programs are run by `ExamplesIT`, and tests by
/// `VertxVersionsIT`.
@Tag("slow")
public class JavaExamplesTest {

  private static final Path DOCS = Path.of("src/main/resources/docs");
  private static final String HOST_PAGE = "build/chat-host.md";
  private static final List<String> STABLE_PAGES =
      List.of(
          "build/embedding.md",
          HOST_PAGE,
          "build/java-client.md",
          "build/bots.md",
          "../../../../README.md");
  private static final List<String> INTERNAL_PAGES = List.of("build/libp2p.md", "run/demos.md");
  private static final Pattern PRINTS = Pattern.compile("// prints (.*)");
  private static final Pattern KEY_FILE = Pattern.compile("Account.open\\(Path.of\\(\"(.+?)\"");
  private static final String LOGIN = "login";

  /// Continues the guide's login. A thief's request is in flight while Anna logs out everywhere and
  /// logs in again; only then is it passed on to the chat.
  private static final String LOGIN_ROUTES =
      """
      Promise<Void> loggedInAgain = Promise.promise();
      router.get("/login").handler(context -> {
        logIn.accept(context, "4711");
        context.end();
      });
      router.get("/login-again").handler(context -> {
        logIn.accept(context, "4711");
        context.end().onComplete(loggedInAgain);
      });
      router.get("/held").handler(context -> {
        logOutEverywhere.accept("4711");
        out.print(" held");
        loggedInAgain.future().onComplete(_ -> context.reroute("/chat/account"));
      });
      out.print(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort());
      """;

  private static final String IMPORTS =
      """
      import dev.parley.client.*;
      import dev.parley.client.chat.*;
      import dev.parley.client.content.*;
      import dev.parley.client.store.ChatStorage;
      import dev.parley.libp2p.*;
      import dev.parley.libp2p.address.*;
      import dev.parley.libp2p.gossipsub.*;
      import dev.parley.libp2p.keys.*;
      import dev.parley.libp2p.pubsub.*;
      import dev.parley.libp2p.request.*;
      import dev.parley.compat.direct.*;
      import dev.parley.node.*;
      import dev.parley.protocol.*;
      import io.vertx.core.*;
      import io.vertx.core.buffer.Buffer;
      import io.vertx.core.json.*;
      import io.vertx.ext.web.*;
      import io.vertx.core.streams.ReadStream;
      import java.net.URI;
      import java.nio.file.Files;
      import java.nio.file.Path;
      import java.security.SecureRandom;
      import java.util.*;
      """;

  @TempDir private static Path directory;

  private static ClientTestNode node;
  private static URLClassLoader compiled;

  /// The variables that a snippet may use without declaring them.
  public abstract static class Given {

    protected final Vertx vertx = Vertx.vertx();
    protected final SigningKey key = SigningKey.random();
    protected final Path home = directory.resolve(key.address() + ".files");
    protected final URI url = node.url();
    protected final ClientOptions options = ClientOptions.of(url, key);
    protected final ParleyClient client = ParleyClient.create(vertx, options);

    protected final JsonObject settings = isolated(new JsonObject());

    /// A user who has published a key.
    protected final Address friend;

    protected final Recipient toFriend;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    protected final PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);

    private final ChatClient friendsClient =
        ChatClient.create(
            vertx, ClientOptions.of(url, SigningKey.random()), ChatStorage.inMemory());

    protected Given() {
      friendsClient.publishKey().await();
      friend = friendsClient.address();
      toFriend = new Recipient.Peer(friend);
    }

    /// The same settings with free ports, and a directory of their own.
    protected final JsonObject isolated(JsonObject json) {
      ParleyOptions.fromJson(json);
      return json.copy()
          .mergeIn(
              JsonObject.of(
                  "data",
                      home.resolve(Path.of(json.getString("data", "data")).getFileName())
                          .toString(),
                  "http", JsonObject.of("port", 0),
                  "p2p", JsonObject.of("listen", JsonArray.of("/ip4/127.0.0.1/tcp/0"))),
              true);
    }

    protected final Host echoHost() {
      PrivateKey hostKey = PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
      HostOptions local = HostOptions.of(hostKey, Multiaddr.parse("/ip4/127.0.0.1/tcp/0"));
      return Libp2p.host(
              vertx,
              local,
              host -> host.handle("/echo/1.0.0", StreamLimits.DEFAULT, in -> in.pipeTo(in)))
          .await();
    }

    /// Creates the directory, and the key file that the snippet opens.
    private void createFiles(Snippet snippet) throws IOException {
      Files.createDirectories(home);
      Matcher opened = KEY_FILE.matcher(snippet.code());
      if (opened.find()) {
        Path file = home.resolve(opened.group(1));
        Wallet.create(file, key, "try".toCharArray(), Wallet.Cost.LIGHT);
      }
    }

    protected abstract void run() throws Exception;
  }

  private record Snippet(String name, String code) {

    String source() {
      String imports = lines(true);
      String ownVertx =
          imports.contains("rxjava3.core.Vertx") ? "Vertx.newInstance(this.vertx)" : "this.vertx";
      String body =
          lines(false)
              .replace("Vertx.vertx()", ownVertx)
              .replace("System.out", "out")
              .replace("Path.of(", "home.resolve(")
              .replace("URI.create(\"http://127.0.0.1:3000\")", "url")
              .replace("fromJson(settings)", "fromJson(isolated(settings))")
              .replace("listen(8080", "listen(0")
              .replace("System.getenv(\"CHAT_SECRET\")", "\"5e\".repeat(32)")
              .replace("0.0.0.0/tcp/4001", "127.0.0.1/tcp/0")
              .replace("Multiaddr.parse(\"/ip4/192.0.2.7/tcp/4001/p2p/16Uiu2HAm…\")", "echo")
              .replace("5555", Integer.toString(FreePort.next()));
      if (code.contains("host.connect(") || code.contains("start(host")) {
        body =
            String.format(
                Locale.ROOT,
                "Multiaddr echo = echoHost().addresses().get(0); Host host = echoHost(); host.loop().execute(() -> {%n%s%n});",
                body);
      }
      return String.format(
          Locale.ROOT,
          "%s%s%npublic class %s extends %s { protected void run() throws Exception {%n%s%n}}",
          IMPORTS,
          imports,
          name,
          Given.class.getCanonicalName(),
          body);
    }

    private String lines(boolean imports) {
      return code.lines()
          .filter(line -> line.startsWith("import ") == imports)
          .collect(Collectors.joining("\n"));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Snippet> snippets() throws IOException {
    List<Snippet> snippets = new ArrayList<>();
    for (String page : Stream.concat(STABLE_PAGES.stream(), INTERNAL_PAGES.stream()).toList()) {
      List<String> blocks = blocks(page, "java").toList();
      for (int i = 0; i < blocks.size(); i++) {
        if (!blocks.get(i).contains("void main(") && !blocks.get(i).contains("@Test")) {
          snippets.add(
              new Snippet(
                  (STABLE_PAGES.contains(page) ? "stable_" : "internal_")
                      + page.replaceAll("\\W+", "_")
                      + "_"
                      + (i + 1),
                  withContext(page, blocks.get(i))));
        }
      }
    }
    String login =
        blocks(HOST_PAGE, "java").filter(code -> code.contains("logIn =")).findAny().orElseThrow();
    snippets.add(new Snippet(LOGIN, withContext(HOST_PAGE, login + LOGIN_ROUTES)));
    return snippets;
  }

  /// A snippet that uses a `ChatHost` continues, or is an excerpt of, the one that creates it.
  private static String withContext(String page, String code) throws IOException {
    String first = blocks(HOST_PAGE, "java").findFirst().orElseThrow();
    if (code.contains("ChatHost.create(")) {
      assertThat(first.lines()).containsSubsequence(code.lines().toList());
      return first;
    }
    return page.equals(HOST_PAGE) ? first + code : code;
  }

  private static Stream<String> blocks(String page, String language) throws IOException {
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(Files.readString(DOCS.resolve(page)))
        .results()
        .map(block -> block.group(1));
  }

  @BeforeAll
  static void compile() throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none", "-encoding", "UTF-8", "-cp", System.getProperty("java.class.path")));
    for (Snippet snippet : snippets()) {
      Path file = directory.resolve(snippet.name() + ".java");
      arguments.add(Files.writeString(file, snippet.source()).toString());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();

    URL[] classPath = {directory.toUri().toURL()};
    compiled = new URLClassLoader(classPath, Given.class.getClassLoader());
    node = ClientTestNode.start(directory.resolve("node"));
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
      compiled.close();
    }
  }

  @ParameterizedTest
  @MethodSource("snippets")
  void a_snippet_runs_and_prints_what_it_says(Snippet snippet) throws Exception {
    Given example = (Given) compiled.loadClass(snippet.name()).getConstructor().newInstance();
    try {
      example.createFiles(snippet);
      example.run();
      for (String text : PRINTS.matcher(snippet.code()).results().map(it -> it.group(1)).toList()) {
        await()
            .untilAsserted(
                () -> assertThat(example.output.toString(StandardCharsets.UTF_8)).contains(text));
      }
    } finally {
      example.vertx.close().await();
    }
  }

  @Test
  void a_request_in_flight_gains_nothing_from_the_next_login() throws Exception {
    Given application = (Given) compiled.loadClass(LOGIN).getConstructor().newInstance();
    try (HttpClient browser =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager())
            .build()) {
      application.run();
      URI url =
          URI.create("http://127.0.0.1:" + application.output.toString(StandardCharsets.UTF_8));

      await(statusOf(browser, url.resolve("/login")));
      assertThat(await(statusOf(browser, url.resolve("/chat/account")))).isEqualTo(200);

      Future<Integer> thiefs = statusOf(browser, url.resolve("/held"));
      await().until(() -> application.output.toString(StandardCharsets.UTF_8).contains("held"));
      await(statusOf(browser, url.resolve("/login-again")));

      assertThat(await(thiefs)).isEqualTo(401);
    } finally {
      application.vertx.close().await();
    }
  }

  private static Future<Integer> statusOf(HttpClient browser, URI url) {
    HttpRequest request =
        HttpRequest.newBuilder(url)
            .headers("Sec-Fetch-Site", "same-origin", "Sec-Fetch-Dest", "empty")
            .build();
    return Future.fromCompletionStage(
            browser.sendAsync(request, HttpResponse.BodyHandlers.discarding()))
        .map(HttpResponse::statusCode);
  }

  /// The guide says itself that direct sessions are internal.
  @Test
  void the_snippets_use_only_the_stable_api() {
    List<JavaClass> snippets =
        new ClassFileImporter()
            .importPath(directory).stream()
                .filter(one -> one.getName().startsWith("stable_"))
                .toList();
    assertThat(snippets).isNotEmpty();
    assertThat(snippets.stream().flatMap(one -> one.getAccessesFromSelf().stream()))
        .filteredOn(access -> access.getTargetOwner().getPackageName().startsWith("dev.parley."))
        .filteredOn(access -> !access.getTargetOwner().getPackageName().endsWith(".direct"))
        .filteredOn(access -> !StableApi.contains(access.getTargetOwner().reflect()))
        .extracting(JavaAccess::getDescription)
        .isEmpty();
  }

  @Test
  void the_bot_that_misses_nothing_answers_once_across_a_restart_of_the_node() throws Exception {
    Snippet snippet =
        snippets().stream().filter(it -> it.code().contains("bot.cursor")).findAny().orElseThrow();
    Given bot = (Given) compiled.loadClass(snippet.name()).getConstructor().newInstance();
    try {
      bot.createFiles(snippet);
      ChatStorage storage =
          Account.open(bot.home.resolve("bot.json"), "try"::toCharArray).storage();
      ChatClient before = ChatClient.create(bot.vertx, bot.options, storage);
      before.publishKey().await();
      Promise<ChatEvent> ready = Promise.promise();
      before.events().handler(ready::tryComplete);
      Files.writeString(bot.home.resolve("bot.cursor"), ready.future().await().cursor());
      before.close().await();

      Recipient toBot = new Recipient.Peer(bot.key.address());
      List<String> expected = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        bot.friendsClient.send(toBot, "n" + i).await();
        expected.add("You said: n" + i);
      }
      BlockingQueue<ChatEvent> seen = new LinkedBlockingQueue<>();
      bot.friendsClient.events().handler(seen::add);
      Wait.next(seen);

      bot.run();
      await()
          .pollInterval(Duration.ofMillis(5))
          .until(() ->
              seen.stream()
                  .anyMatch(
                      event -> event instanceof ChatEvent.Received it && !it.message().own()));
      node.close();
      node = node.startAgain();

      await()
          .ignoreExceptions()
          .untilAsserted(() ->
              assertThat(
                      bot.friendsClient
                          .messages(toBot, MessageFilter.latest(100))
                          .await()
                          .page()
                          .messages())
                  .filteredOn(message -> !message.own())
                  .extracting(ChatMessage::text)
                  .containsExactlyInAnyOrderElementsOf(expected));
    } finally {
      bot.vertx.close().await();
    }
  }

  @Test
  void the_dependencies_in_the_documentation_are_those_of_the_example_project() throws IOException {
    Path project = Path.of("src/test/embedding/example");
    String poms =
        Files.readString(project.resolve("app/pom.xml"))
            + Files.readString(project.resolve("bot/pom.xml"));

    for (String page :
        List.of("build/embedding.md", "build/java-client.md", "../../../../README.md")) {
      assertThat(
              blocks(page, "xml")
                  .filter(block -> block.contains("<dependency>"))
                  .flatMap(String::lines)
                  .map(String::strip))
          .isNotEmpty()
          .allMatch(poms::contains);
    }
  }
}

package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.protocol.Address;
import dev.parley.system.fixtures.HostProject;
import dev.parley.system.fixtures.InteractiveProcess;
import dev.parley.system.fixtures.Linkage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the programs of `src/test/embedding/vertx-versions` with the jars that Maven chooses under
/// the BOM of the oldest and the newest supported Vert.x.
@Tag("slow")
class VertxVersionsIT {

  private static final String OLDEST = "5.0.7";
  private static final String UNSUPPORTED = "4.5.27";
  private static final String SEND = "POST /dialogs/{peer}/messages";
  private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";
  private static final int SENDS = 20;

  /// Settings as Java code, which keep the README's node away from the default ports.
  private static final String FREE_PORTS =
      "JsonObject.of(\"http\", JsonObject.of(\"port\", 0), \"p2p\", JsonObject.of(\"listen\", new io.vertx.core.json.JsonArray()))";

  @TempDir private static Path directory;
  private static HostProject project;

  static List<String> supported() throws IOException {
    String newest = Files.readString(Path.of("pom.xml")).split("</?vertx.version>")[1];
    return List.of(OLDEST, newest);
  }

  @BeforeAll
  static void resolveJars() throws Exception {
    project = new HostProject(Path.of("src/test/embedding/vertx-versions"), directory);
    for (String version : Stream.concat(supported().stream(), Stream.of(UNSUPPORTED)).toList()) {
      project.maven(
          "-Dvertx.version=" + version,
          "-Djunit.version=" + (version.equals(supported().getLast()) ? "6.1.3" : "5.12.2"),
          "-Dparley.version=" + Parley.version(),
          "package");
    }
  }

  private static InteractiveProcess run(String version, String program) throws IOException {
    return project.java(
        NATIVE_ACCESS, "-cp", version + "/*", program + ".java", program + "-" + version);
  }

  @ParameterizedTest
  @MethodSource("supported")
  void two_nodes_exchange_a_message(String version) throws IOException {
    try (InteractiveProcess program = run(version, "TwoNodes")) {
      program.sees("replicated: hello");
      assertThat(program.errors()).doesNotContain("Exception", "Error");
    }
  }

  @ParameterizedTest
  @MethodSource("supported")
  void a_slow_consumer_gets_every_message_across_two_redeploys_and_a_crash(String version)
      throws Exception {
    List<String> received = new ArrayList<>();
    try (InteractiveProcess program = run(version, "SlowConsumer")) {
      program.type("send");
      for (int deployments : List.of(2, 3)) {
        awaitMoreMessages(program);
        program.type("redeploy");
        await().until(() -> Collections.frequency(program.lines(), "deployed") == deployments);
      }
      awaitMoreMessages(program);
      program.signal("KILL");
      program.exitCode();
      received.addAll(messagesOf(program));
      assertThat(program.errors()).doesNotContain("Exception");
    }
    assertThat(received).hasSizeLessThan(400);

    try (InteractiveProcess program = run(version, "SlowConsumer")) {
      await()
          .until(() ->
              Stream.concat(received.stream(), messagesOf(program).stream()).distinct().count()
                  == 400);
      // Each of the three interruptions may repeat the message that was being processed.
      assertThat(received.size() + messagesOf(program).size()).isBetween(400, 403);
    }
  }

  private static List<String> messagesOf(InteractiveProcess program) {
    return program.lines().stream().filter(line -> line.startsWith("got ")).toList();
  }

  private static void awaitMoreMessages(InteractiveProcess program) {
    int before = messagesOf(program).size();
    await().until(() -> messagesOf(program).size() >= before + 20);
  }

  @ParameterizedTest
  @MethodSource("supported")
  void the_tests_of_the_guides_pass_and_log_no_warning(String version) throws Exception {
    runTestOf("embedding.md", "## Test with vertx-junit5", version);
    runTestOf("chat-host.md", "### Test with JUnit", version);
  }

  private static void runTestOf(String page, String heading, String version) throws Exception {
    String guide = Files.readString(Path.of("src/main/resources/docs/build", page));
    String test = guide.split(heading)[1].split("```java\n")[1].split("```")[0];
    Files.writeString(directory.resolve("ChatTest.java"), test);

    try (InteractiveProcess program = run(version, "RunChatTest")) {
      assertThat(program.exitCode()).as(program.errors()).isZero();
      assertThat(program.output()).as(program.errors()).contains("passed: 1");
      assertThat(program.errors())
          .contains("INFO")
          .doesNotContain("WARN", "ERROR", "save-keys", "domain");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Xmx128m", "-Xmx270m"})
  void a_small_heap_is_explained_for_a_key_file_and_suffices_without_one(String heap)
      throws IOException {
    try (InteractiveProcess program =
        project.java(
            heap, "-XX:+UseSerialGC", "-cp", OLDEST + "/*", "SmallHeap.java", "heap" + heap)) {
      program.sees("scrypt needs 256 MiB for a key file, and the Java heap is too small");
      program.sees("opened");
    }
  }

  @Test
  void the_snippet_of_the_readme_runs_with_the_oldest_version() throws IOException {
    String snippet = Files.readString(Path.of("README.md")).split("```java\n")[1].split("```")[0];
    String[] importsAndCode = snippet.split("\n\n", 2);
    Files.writeString(
        directory.resolve("Readme.java"),
        importsAndCode[0]
            + "public class Readme { public static void main(String[] args) {"
            + importsAndCode[1].replace("\"chat\")", "\"chat\").mergeIn(" + FREE_PORTS + ")")
            + "}}");

    try (InteractiveProcess program = run(OLDEST, "Readme")) {
      program.sees("http://127.0.0.1:");
      send(URI.create(program.lines().getFirst()), SigningKey.random().address());
      program.sees("type 0 from ");
    }
  }

  @Test
  void an_unsupported_version_is_named_at_the_start() throws IOException {
    try (InteractiveProcess program = run(UNSUPPORTED, "Start")) {
      await()
          .untilAsserted(() ->
              assertThat(program.errors())
                  .contains(
                      "CannotStartException: Parley needs Vert.x 5.0.7 or a newer 5.x",
                      UNSUPPORTED));
    }
  }

  /// Covers the code that no program here runs, such as TLS and HTTP/2.
  @Test
  void the_oldest_version_has_every_method_and_field_that_the_library_uses() throws IOException {
    assertThat(Linkage.missing(directory.resolve(OLDEST))).isEmpty();
    assertThat(Linkage.missing(directory.resolve(UNSUPPORTED))).isNotEmpty();
  }

  @ParameterizedTest
  @MethodSource("supported")
  void each_of_many_concurrent_sends_is_one_trace_up_to_the_writer(String version)
      throws IOException {
    try (InteractiveProcess program = run(version, "Traced")) {
      program.sees("ready");
      Address friend = SigningKey.random().address();

      send(URI.create(program.lines().get(0)), friend);
      await().untilAsserted(() -> assertThat(pathsToWriter(program)).hasSize(SENDS));
      assertThat(pathsToWriter(program)).containsOnly(List.of(SEND, "send"));
      assertThat(program.output().toLowerCase(Locale.ROOT))
          .contains("http.response.status_code")
          .doesNotContain("hello", friend.toString().toLowerCase(Locale.ROOT), "x-sig");

      send(URI.create(program.lines().get(1)), friend);
      await()
          .untilAsserted(() ->
              assertThat(pathsToWriter(program))
                  .filteredOn(List.of("POST", SEND, "send")::equals)
                  .hasSize(SENDS));
    }
  }

  /// Sends messages concurrently, so that the node could batch them.
  private static void send(URI node, Address to) {
    Vertx vertx = Vertx.vertx();
    try {
      ParleyClient client = ParleyClient.create(vertx, ClientOptions.of(node, SigningKey.random()));
      Recipient friend = new Recipient.Peer(to);
      await(
          Future.all(
              IntStream.range(0, SENDS)
                  .mapToObj(
                      i -> client.send(friend, Draft.text("hello " + i), WriteConcern.COMMITTED))
                  .toList()));
    } finally {
      await(vertx.close());
    }
  }

  /// Returns the names of the spans from the root of each trace to its request to the writer.
  private static List<List<String>> pathsToWriter(InteractiveProcess program) {
    Map<String, JsonObject> spans =
        program.lines().stream()
            .filter(line -> line.startsWith("{") && line.endsWith("}\"}"))
            .map(JsonObject::new)
            .collect(Collectors.toMap(span -> span.getString("id"), span -> span));
    List<List<String>> paths = new ArrayList<>();
    for (JsonObject span : spans.values()) {
      if (span.getString("attributes").contains(".writer")) {
        List<String> names = new ArrayList<>();
        for (JsonObject step = span; step != null; step = spans.get(step.getString("parent"))) {
          names.addFirst(step.getString("name"));
        }
        paths.add(names);
      }
    }
    return paths;
  }
}

package dev.parley.cli;

import static dev.parley.node.PrivateNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Programs;
import dev.parley.client.TestNode;
import dev.parley.client.network.NetworkClient;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.node.PrivateNetwork;
import dev.parley.protocol.Address;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web client in Chromium. Where there is none, these tests are skipped. */
@Order(1)
@Tag("slow")
class BrowserIT {

  private static final Path TESTS = Path.of("src", "test", "web", "browser");

  @TempDir private Path directory;
  private String chromium;

  @BeforeEach
  void find_chromium() {
    chromium = Programs.headlessChromium();
  }

  @Test
  void the_interface_works_with_sample_people() throws Exception {
    run("interface", Map.of());
  }

  @Test
  void the_operators_page_works_with_a_sample_node() throws Exception {
    run("operator", Map.of());
  }

  @Test
  void people_talk_on_two_nodes_in_browsers_and_in_terminals() throws Exception {
    try (JarNode node = JarNode.start(directory.resolve("data"), JarNode.UNLIMITED);
        JarNode second =
            JarNode.start(
                directory.resolve("second"), Map.of("PARLEY_P2P_BOOTSTRAP", node.address()))) {
      String url = node.url().resolve("/").toString();
      Process web =
          Jar.process(
                  directory,
                  Map.of(),
                  "web",
                  "--node",
                  second.url().toString(),
                  "--port",
                  "0",
                  "--no-open")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try {
        String page = web.inputReader().readLine();
        String command = new JsonArray(Jar.process(directory, Map.of()).command()).encode();
        Map<String, String> environment =
            Map.of(
                "PARLEY_NODE", url,
                "PARLEY_WEB", page,
                "PARLEY_COMMAND", command,
                "PARLEY_CODE", codeOf(node));
        run("conversation", environment);
        run("changes", environment);
      } finally {
        web.destroyForcibly();
      }
    }
  }

  @Test
  void a_club_sets_up_its_private_network() throws Exception {
    try (JarNode node = JarNode.in(directory, JarNode.UNLIMITED, "--data", "data", "--private")) {
      Pattern link = Pattern.compile("open (\\S+#join=\\S+)\\R");
      Matcher printed = Awaitility.await().until(() -> link.matcher(node.output()), Matcher::find);
      run("network", Map.of("PARLEY_FIRST_LINK", printed.group(1)));
    }
  }

  @Test
  void an_admin_removes_a_node_that_floods_and_the_databases_shrink() throws Exception {
    long relayed = 600_000;
    long direct = 3_000_000;
    Vertx vertx = Vertx.vertx();
    try (PrivateNetwork network = PrivateNetwork.found(vertx, directory)) {
      Parley first = network.first();
      Address root = network.root().address();
      // The path of a record is a race, so each part of the flood gets only one.
      network.flood(network.addNode("cloud", named("Cloud")), root, relayed);
      soon().until(() -> strangerBytes(network, first) > relayed);
      network.stop("cloud");
      Parley hostile = network.addNode("hostile", named("Raspberry Pi"));
      network.flood(hostile, root, direct);
      soon().until(() -> strangerBytes(network, first) > relayed + direct);
      Parley cloud = network.start("cloud", named("Cloud"));
      soon().until(() -> strangerBytes(network, cloud) > relayed + direct);
      CompletableFuture<Void> spam =
          CompletableFuture.runAsync(() -> network.flood(hostile, firstAdmin(network), 60_000));

      run("flood", Map.of("PARLEY_FIRST_LINK", first.firstLink().url()));

      spam.join();
      soon().until(() -> strangerBytes(network, first) + strangerBytes(network, cloud) == 0);
      soon().until(() -> network.diskBytes("first") + network.diskBytes("cloud") < direct / 2);
    } finally {
      await(vertx.close());
    }
  }

  private static ConditionFactory soon() {
    return Awaitility.await().atMost(Duration.ofMinutes(2)).ignoreExceptions();
  }

  private static UnaryOperator<ParleyOptions> named(String name) {
    return options -> options.withMembership(options.membership().withNodeName(name));
  }

  private static long strangerBytes(PrivateNetwork network, Parley node) {
    return await(NetworkClient.of(network.client(node, network.root())).storage(1)).strangers();
  }

  /** Waits until somebody has joined by the first link. */
  private static Address firstAdmin(PrivateNetwork network) {
    return soon()
        .until(
            () ->
                network.roster(network.first()).members().stream()
                    .map(member -> member.address())
                    .filter(address -> !address.equals(network.root().address()))
                    .findAny(),
            found -> found.isPresent())
        .orElseThrow();
  }

  /** The code that makes its first user the operator. */
  private static String codeOf(JarNode node) throws IOException {
    Matcher code = Pattern.compile("and enter (\\S+)").matcher(node.log());
    assertThat(code.find()).as(node.log()).isTrue();
    return code.group(1);
  }

  @Test
  void notifications_lead_to_conversations_and_newer_pages_are_offered() throws Exception {
    chromium = Programs.chromium();
    try (TestNode node = TestNode.start(directory.resolve("data"))) {
      run("worker", Map.of("PARLEY_NODE", node.url().resolve("/").toString()));
    }
  }

  @Test
  void deleted_messages_leave_the_files_of_the_browser() throws Exception {
    chromium = Programs.chromium();
    try (TestNode node = TestNode.start(directory.resolve("data"))) {
      run("erasure", Map.of("PARLEY_NODE", node.url().resolve("/").toString()));
    }
  }

  @Test
  void voice_messages_are_recorded_and_sounds_are_streamed() throws Exception {
    chromium = Programs.chromium();
    try (TestNode node = TestNode.start(directory.resolve("data"))) {
      run("media", Map.of("PARLEY_NODE", node.url().resolve("/").toString()));
    }
  }

  @Test
  void the_page_works_below_a_path_prefix() throws Exception {
    try (TestNode node = TestNode.start(directory.resolve("data"))) {
      run("prefix", Map.of("PARLEY_NODE", node.url().resolve("/").toString()));
    }
  }

  @Test
  void people_read_the_documentation_of_a_node() throws Exception {
    try (TestNode node = TestNode.start(directory.resolve("data"))) {
      run("docs", Map.of("PARLEY_NODE", node.url().resolve("/").toString()));
    }
  }

  /** Runs tests that are written for Node.js; what they say is the message if one fails. */
  private void run(String tests, Map<String, String> environment)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("node", TESTS.resolve("run.mjs").toString(), tests);
    builder.environment().putAll(environment);
    builder.environment().put("CHROMIUM", chromium);
    // A kept key would outlive its test.
    builder.environment().put("PARLEY_KEEP_KEY", "0");
    Programs.run(builder);
  }
}

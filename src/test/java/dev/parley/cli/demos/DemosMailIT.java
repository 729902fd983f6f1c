package dev.parley.cli.demos;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.TestSize;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.compat.demos.DemosServerOptions;
import dev.parley.compat.demos.client.L2psClient;
import dev.parley.compat.demos.proof.NetworkKey;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKeys;
import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.crypto.HexSecretFile;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeOptions;
import dev.parley.system.fixtures.InteractiveProcess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Messages wait for several people, who run every command of `parley demos` before they read them.
/// All of them arrive, once and in order, from this node's servers and from the original ones.
@Tag("slow")
@Order(2)
@ExtendWith(VertxExtension.class)
class DemosMailIT {

  private static final int PEOPLE = TestSize.of(4, 10);
  private static final int MESSAGES = 4;
  private static final int MANY = 200;
  private static final IntFunction<String> MESSAGE = number -> "message " + number;

  @TempDir private Path directory;

  private Vertx vertx;

  @BeforeEach
  void start(Vertx vertx) throws IOException {
    this.vertx = vertx;
    HexSecretFile.create(directory.resolve("key"), new byte[32]);
    for (int i = 0; i <= PEOPLE; i++) {
      assertThat(new InProcessCli().run("demos", "keys", "new", "--keys", seed(i)).code()).isZero();
    }
  }

  private String seed(int who) {
    return directory.resolve("seed" + who).toString();
  }

  private ProofKeys keys(int who) throws IOException {
    return ProofKeys.fromMaster(HexSecretFile.read(Path.of(seed(who))));
  }

  private Parley node() {
    SocketOptions sockets = new SocketOptions("127.0.0.1", 0, false, SocketLimits.DEFAULT);
    L2psServerOptions l2ps =
        OptionsEditor.with(
            L2psServerOptions.DEFAULT.withSockets(sockets),
            "networks",
            List.of(new L2psServerOptions.Network("net", Set.of())));
    NodeOptions options =
        NodeOptions.at(directory.resolve("node"))
            .withRoles(Set.of())
            .withExtensions(
                List.of(
                    DemosServerOptions.NONE
                        .withSignaling(SignalingServerOptions.DEFAULT.withSockets(sockets))
                        .withL2ps(l2ps)));
    return await(Parley.create(vertx, options));
  }

  @Test
  void no_queued_message_is_lost_on_the_signaling_server_of_this_node() throws IOException {
    Parley node = node();
    signaling(node.listeners().get("demos-signaling").toString());
    await(node.close());
  }

  @Test
  void no_queued_message_is_lost_on_the_original_signaling_server() throws IOException {
    try (OriginalServer server = OriginalServer.start(vertx)) {
      signaling(server.url());
    }
  }

  @Test
  void no_queued_message_is_lost_on_the_l2ps_server_of_this_node() throws IOException {
    Parley node = node();
    l2ps(node.listeners().get("demos-l2ps").toString());
    await(node.close());
  }

  @Test
  void no_queued_message_is_lost_on_the_original_l2ps_server() throws IOException {
    try (OriginalServer server = OriginalServer.start(vertx)) {
      l2ps(server.url());
    }
  }

  @Test
  void a_client_terminated_while_messages_arrive_gets_the_rest_later() throws Exception {
    try (OriginalServer server = OriginalServer.start(vertx)) {
      KnownKeysFile known = new KnownKeysFile(vertx, Path.of(seed(0) + ".peers"), server.url());
      await(known.remember("p1", keys(1).kem().publicKey()));
      String lines = IntStream.range(0, MANY).mapToObj(MESSAGE).collect(Collectors.joining("\n"));
      assertThat(
              new InProcessCli()
                  .input(lines)
                  .run(
                      "demos",
                      "chat",
                      "p1",
                      "--server",
                      server.url(),
                      "--as",
                      "p0",
                      "--keys",
                      seed(0))
                  .code())
          .isZero();

      List<String> found = new ArrayList<>();
      String[] listening = {
        "demos", "listen", "--json", "--server", server.url(), "--as", "p1", "--keys", seed(1)
      };
      try (InteractiveProcess reader = InteractiveProcess.start(directory, Map.of(), listening)) {
        reader.sees("message 3");
        reader.signal("TERM");
        assertThat(reader.exitCode()).isEqualTo(143);
        found.addAll(texts(reader.lines()));
      }
      String others = String.valueOf(MANY - found.size());
      found.addAll(
          texts(as(server.url(), 1, "listen", "--json", "--count", others, "--seconds", "60")));
      assertThat(found).isEqualTo(IntStream.range(0, MANY).mapToObj(MESSAGE).toList());
    }
  }

  private void signaling(String server) throws IOException {
    KnownKeysFile known = new KnownKeysFile(vertx, Path.of(seed(0) + ".peers"), server);
    for (int i = 1; i <= PEOPLE; i++) {
      await(known.remember("p" + i, keys(i).kem().publicKey()));
    }
    for (int message = 0; message < MESSAGES; message++) {
      for (int i = 1; i <= PEOPLE; i++) {
        as(server, 0, "send", "p" + i, "message " + message);
      }
    }
    for (int i = 1; i <= PEOPLE; i++) {
      as(server, i, "peers");
      as(server, i, "send", "p" + i, "to myself");
      assertThat(texts(as(server, i, "listen", "--json", "--count", "1")))
          .containsExactly("message 0");
    }
    atOnce(i ->
        assertThat(texts(as(server, i, "listen", "--json", "--seconds", "5")))
            .containsExactly("message 1", "message 2", "message 3", "to myself"));
  }

  private Result as(String server, int who, String action, String... more) {
    List<String> words = new ArrayList<>(List.of("demos", action, "--server", server));
    words.addAll(List.of("--as", "p" + who, "--keys", seed(who)));
    words.addAll(List.of(more));
    return run(words);
  }

  /// Servers take 30 registrations a minute from one machine, so not everybody tries everything.
  private void l2ps(String server) throws IOException {
    String sender = DemosKeysCommand.address(keys(0));
    sendOnL2ps(server);
    for (int i = 1; i <= PEOPLE; i++) {
      switch (i % 4) {
        case 0 -> onL2ps(server, i, "peers");
        case 1 -> onL2ps(server, i, "send", sender, "hello");
        case 2 -> onL2ps(server, i, "history", sender);
        default ->
            assertThat(texts(onL2ps(server, i, "listen", "--json", "--count", "1")))
                .containsExactly("message 0");
      }
    }
    atOnce(i ->
        assertThat(texts(onL2ps(server, i, "listen", "--json", "--seconds", "5")))
            .isEqualTo(IntStream.range(i % 4 == 3 ? 1 : 0, MESSAGES).mapToObj(MESSAGE).toList()));
  }

  private static void atOnce(IntConsumer everybody) {
    ExecutorService threads = Executors.newFixedThreadPool(PEOPLE);
    CompletableFuture<?>[] all =
        IntStream.rangeClosed(1, PEOPLE)
            .mapToObj(i -> CompletableFuture.runAsync(() -> everybody.accept(i), threads))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(all).join();
    threads.shutdown();
  }

  private void sendOnL2ps(String server) throws IOException {
    L2psClient client =
        L2psClient.create(
            vertx,
            new dev.parley.compat.demos.client.L2psOptions(
                dev.parley.compat.demos.client.DemosOptions.of(URI.create(server)),
                keys(0).signing(ProofAlgorithm.ED25519),
                "net",
                InstantSource.system()),
            _ -> Future.failedFuture("not read here"));
    await(client.connect());
    for (int message = 0; message < MESSAGES; message++) {
      for (int i = 1; i <= PEOPLE; i++) {
        String to = DemosKeysCommand.address(keys(i));
        await(client.send(to, MESSAGE.apply(message), NetworkKey.of(new byte[32])));
      }
    }
    await(client.close());
  }

  private Result onL2ps(String server, int who, String action, String... more) {
    List<String> words = new ArrayList<>(List.of("demos", "l2ps", action, "--server", server));
    words.addAll(List.of("--network", "net", "--network-key", directory.resolve("key").toString()));
    words.addAll(List.of("--keys", seed(who)));
    words.addAll(List.of(more));
    return run(words);
  }

  private static Result run(List<String> words) {
    Result result = new InProcessCli().run(words.toArray(String[]::new));
    assertThat(result.code()).as("%s: %s", words, result.err()).isZero();
    return result;
  }

  private static List<String> texts(Result listened) {
    return texts(listened.lines());
  }

  private static List<String> texts(List<String> lines) {
    return lines.stream().map(line -> new JsonObject(line).getString("text")).toList();
  }
}

package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.TestSize;
import dev.parley.cli.InProcessCli;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Hash;
import dev.parley.system.fixtures.BalancedNetwork;
import dev.parley.system.fixtures.Balancer;
import dev.parley.system.fixtures.Balancer.Answer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three nodes behind the real Caddy and nginx, with round robin for each request.
/// `-Dparley.restarts=12 -Dparley.users=20` makes the rolling restart larger.
@Tag("slow")
@Order(1)
@ExtendWith(VertxExtension.class)
class BalancerTest {

  private static final int RESTARTS =
      Integer.getInteger("parley.restarts", TestSize.of(1, BalancedNetwork.NODES));
  private static final int USERS = Integer.getInteger("parley.users", 2);
  private static final long PAUSE_MS = 200;
  private static final Map<String, String> PASSPHRASE = Map.of("PARLEY_PASSPHRASE", "test");

  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final Set<Hash> sent = ConcurrentHashMap.newKeySet();
  private final Set<Hash> heard = ConcurrentHashMap.newKeySet();
  private volatile boolean isOver;

  /// Whether a node could not continue the stream of events, and has said so.
  private volatile boolean mustRead;

  @TempDir private Path directory;

  /// One network serves both parts, since starting it costs more than they do.
  @ParameterizedTest
  @EnumSource
  void commands_and_a_rolling_restart_under_load_meet_no_refusal(Balancer.Kind kind, Vertx vertx)
      throws Exception {
    try (BalancedNetwork network = new BalancedNetwork(vertx, directory, kind)) {
      network.embedAll();

      talkInTheTerminal(network);
      restartUnderLoad(vertx, network);
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_write_for_a_node_that_has_just_died_reaches_another(Balancer.Kind kind, Vertx vertx)
      throws Exception {
    kind.assumeInstalled();
    List<HttpServer> nodes = Stream.generate(() -> echoServer(vertx)).limit(3).toList();
    List<Integer> ports = nodes.stream().map(HttpServer::actualPort).toList();
    int port = FreePort.next();
    HttpClient client = vertx.createHttpClient();
    try (Balancer balancer = new Balancer(kind, directory, port, ports)) {
      // Lets the first health checks pass, so that the balancer still trusts the node.
      nodes.forEach(_ -> assertPieceIsEchoed(client, port));
      await(nodes.getFirst().close());

      nodes.forEach(_ -> assertPieceIsEchoed(client, port));

      assertThat(balancer.answers()).allMatch(answer -> answer.status() == 200);
    }
  }

  private static void assertPieceIsEchoed(HttpClient client, int port) {
    String piece = "x".repeat(256 * 1024);
    Future<Buffer> echo =
        client
            .request(HttpMethod.PUT, port, "127.0.0.1", "/piece")
            .compose(request -> request.send(piece).compose(HttpClientResponse::body));
    assertThat(await(echo).length()).isEqualTo(piece.length());
  }

  private static HttpServer echoServer(Vertx vertx) {
    return await(
        vertx
            .createHttpServer()
            .requestHandler(request -> request.body().onSuccess(request.response()::end))
            .listen(0, "127.0.0.1"));
  }

  /// A dial reaches the node that it wants only by chance.
  @Tag("release")
  @ParameterizedTest
  @EnumSource
  void nodes_without_a_port_for_peers_connect_through_the_name(Balancer.Kind kind, Vertx vertx)
      throws Exception {
    try (BalancedNetwork network = new BalancedNetwork(vertx, directory, kind)) {
      network.set("PARLEY_P2P_LISTEN", "");
      network.embedAll();

      for (int node = 0; node < BalancedNetwork.NODES; node++) {
        ParleyClientImpl member =
            network.client(ClientOptions.of(network.url(node), network.member().requests().key()));
        await()
            .ignoreExceptions()
            .until(() ->
                !await(member.requests().get("/network", JsonObject::encode))
                    .contains("\"connected\":false"));
      }
    }
  }

  private void talkInTheTerminal(BalancedNetwork network) throws Exception {
    int before = network.balancer().answers().size();
    String ada = join(network, "ada");
    String ben = join(network, "ben");
    byte[] content = new byte[2_000_000];
    new Random(1).nextBytes(content);
    Path file = Files.write(directory.resolve("map.bin"), content);
    Path saved = Files.createDirectory(directory.resolve("saved"));

    // What another user has just written, here the keys of Ben, may not be at every node yet.
    await().untilAsserted(() -> chat(network, "ada", "send", ben, "hello, Ben"));
    assertThat(chat(network, "ada", "read", ben)).contains("hello, Ben");
    String group = chat(network, "ada", "group", "create", "Crew", ben).strip();
    chat(network, "ada", "send", group, "hello, all");
    chat(network, "ada", "send", ben, "the map", "--file", file.toString());
    await().until(() -> chat(network, "ben", "read", group).contains("hello, all"));
    await().until(() -> chat(network, "ben", "read", ada).contains("the map"));
    await().untilAsserted(() -> chat(network, "ben", "save", ada, "--to", saved.toString()));

    assertThat(saved.resolve("map.bin")).hasBinaryContent(content);
    List<Answer> answers = network.balancer().answers();
    answers = answers.subList(before, answers.size());
    // Clients ask for what may not exist, and a newcomer first asks whether it is a member.
    assertThat(answers)
        .filteredOn(answer -> answer.status() >= 400 && answer.status() != 499)
        .filteredOn(answer -> answer.status() != 404 || !answer.method().equals("GET"))
        // A node that lacks Ben's key rejects the precondition of a send, which the client repeats.
        .filteredOn(answer -> answer.status() != 409 || !answer.uri().startsWith("/dialogs/"))
        .containsExactly(new Answer(403, "GET", "/network"), new Answer(403, "GET", "/network"));
    assertThat(answers)
        .filteredOn(answer -> answer.method().equals("PUT") && answer.uri().contains("/pieces/"))
        .as("the eight pieces are not all sent again")
        .hasSizeBetween(8, 15);
  }

  private String join(BalancedNetwork network, String name) {
    String address = InProcessCli.newKey(directory.resolve(name + ".json"), PASSPHRASE);
    chat(network, name, "join", network.invite(), "--name", name);
    return address;
  }

  private String chat(BalancedNetwork network, String user, String... words) {
    String key = directory.resolve(user + ".json").toString();
    Stream<String> first = Stream.of("chat", "--node", network.url().toString(), "--key", key);
    InProcessCli.Result result =
        new InProcessCli()
            .environment(PASSPHRASE)
            .run(Stream.concat(first, Stream.of(words)).toArray(String[]::new));
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }

  /// The clients do not repeat a request that has failed.
  private void restartUnderLoad(Vertx vertx, BalancedNetwork network) throws Exception {
    ParleyClientImpl listener = network.member();
    listen(listener);
    List<ParleyClientImpl> users = Stream.generate(network::member).limit(USERS).toList();
    int before = network.balancer().answers().size();
    List<AtomicBoolean> stopped = new ArrayList<>();
    for (ParleyClientImpl user : users) {
      stopped.add(new AtomicBoolean());
      talk(vertx, user, new Recipient.Peer(listener.address()), stopped.getLast());
    }

    for (int i = 0; i < RESTARTS; i++) {
      network.stop(i % BalancedNetwork.NODES);
      network.embed(i % BalancedNetwork.NODES);
    }

    isOver = true;
    await().until(() -> stopped.stream().allMatch(AtomicBoolean::get));
    assertThat(failures).isEmpty();
    assertThat(sent).hasSizeGreaterThan(RESTARTS);

    await().until(() -> heard.containsAll(sent) || mustRead);
    List<Answer> answers = network.balancer().answers();
    answers = answers.subList(before, answers.size());
    assertThat(answers).filteredOn(answer -> answer.status() >= 400).isEmpty();
    System.out.printf(
        Locale.ROOT,
        "%d restarts, %d requests, none failed; %d of %d messages came as events%n",
        RESTARTS,
        answers.size(),
        heard.size(),
        sent.size());
  }

  private void listen(ParleyClientImpl listener) {
    AtomicBoolean isReady = new AtomicBoolean();
    listener
        .events()
        .exceptionHandler(failures::add)
        .handler(event -> {
          if (event instanceof LiveEvent.NewMessage arrived) {
            heard.add(arrived.message().key());
          }
          mustRead |= event instanceof LiveEvent.Resync;
          isReady.set(true);
        });
    await().untilTrue(isReady);
  }

  /// Sends a message and reads the chat, again and again.
  private void talk(Vertx vertx, ParleyClientImpl user, Recipient to, AtomicBoolean stopped) {
    if (isOver) {
      stopped.set(true);
      return;
    }
    user.send(to, Draft.text("hello"), WriteConcern.COMMITTED)
        .map(Receipt::key)
        .onSuccess(sent::add)
        .compose(_ -> user.messages(to, MessageFilter.latest(2)))
        .onFailure(failures::add)
        .onComplete(_ -> vertx.setTimer(PAUSE_MS, _ -> talk(vertx, user, to, stopped)));
  }
}

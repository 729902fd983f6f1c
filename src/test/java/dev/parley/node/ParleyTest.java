package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpOptions.OperationsListener;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node inside a program.
@Tag("slow")
class ParleyTest {

  private static final NetworkOptions LOCAL =
      NetworkOptions.DEFAULT.withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
  private static final SigningKey ALICE = SigningKey.random();
  private static final SigningKey BOB = SigningKey.random();

  @TempDir private Path directory;

  private Vertx vertx;
  private BlockedLoops loops;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx(BlockedLoops.options());
    loops = BlockedLoops.watch(vertx);
  }

  @AfterEach
  void stop() {
    await(vertx.close());
    loops.requireNone();
  }

  private NodeOptions options(String name) {
    return NodeOptions.at(directory.resolve(name)).withHttp(freePort()).withNetwork(LOCAL);
  }

  private static HttpOptions freePort() {
    return HttpOptions.defaults().listenOn("127.0.0.1", 0).withInstances(2);
  }

  private Parley create(NodeOptions options) {
    return await(Parley.create(vertx, options));
  }

  private String failure(NodeOptions options) {
    return Wait.failure(Parley.create(vertx, options)).getMessage();
  }

  private ParleyClient client(Parley node, SigningKey key) {
    return ParleyClient.create(
        vertx, ClientOptions.of(URI.create("http://127.0.0.1:" + node.httpPort()), key));
  }

  private Receipt send(Parley node, String text) {
    ParleyClient alice = client(node, ALICE);
    Recipient bob = new Recipient.Peer(BOB.address());
    return await(
        alice.send(bob, Draft.text(text), WriteConcern.COMMITTED).eventually(alice::close));
  }

  private List<String> read(Parley node) {
    ParleyClient bob = client(node, BOB);
    Recipient alice = new Recipient.Peer(ALICE.address());
    return await(bob.messages(alice, MessageFilter.latest(10)).eventually(bob::close))
        .messages()
        .stream()
        .map(SignedMessage::text)
        .toList();
  }

  @Test
  void sent_messages_survive_a_restart() {
    Parley first = create(options("a"));
    send(first, "hello");
    assertThat(read(first)).containsExactly("hello");
    await(first.close());

    Parley second = create(options("a"));
    assertThat(second.peerId()).isEqualTo(first.peerId());
    assertThat(read(second)).containsExactly("hello");
  }

  @Test
  void two_nodes_in_one_vertx_are_independent() {
    Parley one = create(options("a"));
    Parley other = create(options("b"));
    send(one, "to one");
    send(other, "to the other");

    assertThat(one.peerId()).isNotEqualTo(other.peerId());
    assertThat(read(one)).containsExactly("to one");
    assertThat(read(other)).containsExactly("to the other");

    await(one.close());
    send(other, "still there");
    assertThat(read(other)).containsExactly("still there", "to the other");
  }

  @Test
  void a_closed_node_leaves_no_port_no_thread_and_no_consumer() {
    Parley node = create(options("a"));
    int port = node.httpPort();
    send(node, "hello");
    await(node.close());

    FreePort.awaitRefusal(port);
    assertThat(node.httpPort()).isEqualTo(-1);
    assertNothingOf(node);
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  private void assertNothingOf(Parley node) {
    for (String address :
        List.of(Addresses.of(node.peerId()).writer(), Addresses.of(node.peerId()).reader())) {
      assertThatThrownBy(() -> await(vertx.eventBus().request(address, "anyone?")))
          .hasMessageContaining("No handlers");
      assertThat(Thread.getAllStackTraces().keySet())
          .noneMatch(thread -> thread.getName().startsWith(address));
    }
  }

  @Test
  void concurrent_close_calls_wait_for_the_same_shutdown() {
    Parley node = create(options("a"));
    send(node, "hello");

    await(Future.all(node.close(), node.close()));
    await(node.close());

    assertThat(read(create(options("a")))).containsExactly("hello");
  }

  @Test
  void closing_while_messages_arrive_loses_none_that_was_answered() {
    Parley node = create(options("a"));
    ParleyClient alice = client(node, ALICE);
    Recipient bob = new Recipient.Peer(BOB.address());
    await(alice.send(bob, Draft.text("first"), WriteConcern.ACCEPTED));
    List<Future<Receipt>> sent =
        java.util.stream.IntStream.range(0, 200)
            .mapToObj(i -> alice.send(bob, Draft.text("number " + i), WriteConcern.ACCEPTED))
            .toList();
    await(node.close());
    await(Future.join(sent).otherwiseEmpty());
    List<String> answered =
        sent.stream().filter(Future::succeeded).map(f -> f.result().key().toString()).toList();

    Parley again = create(options("a"));
    ParleyClient reader = client(again, BOB);
    List<String> kept =
        await(reader.messages(new Recipient.Peer(ALICE.address()), MessageFilter.latest(500)))
            .messages()
            .stream()
            .map(message -> message.key().toString())
            .toList();
    assertThat(kept).containsAll(answered);
  }

  @Test
  void a_node_ends_with_its_vertx() {
    Vertx own = Vertx.vertx();
    Parley node = await(Parley.create(own, options("a")));
    int port = node.httpPort();
    await(own.close());

    FreePort.awaitRefusal(port);
    create(options("a"));
  }

  @Test
  void a_node_ends_with_the_verticle_that_started_it() {
    String id = await(vertx.deployVerticle(new Embedder(options("a"))));
    await(vertx.undeploy(id));

    assertThat(vertx.deploymentIDs()).isEmpty();
    create(options("a"));
  }

  private static final class Embedder extends AbstractVerticle {

    private final NodeOptions options;

    Embedder(NodeOptions options) {
      this.options = options;
    }

    @Override
    public void start(Promise<Void> started) {
      Parley.create(vertx, options).<Void>mapEmpty().onComplete(started);
    }
  }

  @Test
  void a_taken_port_is_named_and_leaves_nothing_behind() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      HttpOptions taken = freePort().listenOn("127.0.0.1", other.getLocalPort());
      assertThat(failure(options("a").withHttp(taken)))
          .startsWith("cannot listen on 127.0.0.1:" + other.getLocalPort() + ": ")
          .contains("in use");
    }

    assertThat(vertx.deploymentIDs()).isEmpty();
    send(create(options("a")), "now it works");
  }

  @Test
  void a_taken_port_for_metrics_leaves_nothing_behind() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      OperationsListener taken = new OperationsListener("127.0.0.1", other.getLocalPort());
      assertThat(failure(options("a").withHttp(freePort().withOperations(taken))))
          .contains("cannot listen on 127.0.0.1:" + other.getLocalPort() + ": the port is in use");
    }

    assertThat(vertx.deploymentIDs()).isEmpty();
    send(create(options("a")), "now it works");
  }

  @Test
  void a_data_directory_that_is_a_file_is_named() throws IOException {
    Path file = Files.createFile(directory.resolve("a"));

    assertThat(failure(options("a")))
        .isEqualTo("cannot use the data directory " + file + ": it is not a directory");
    assertThat(vertx.deploymentIDs()).isEmpty();
    Files.delete(file);
    create(options("a"));
  }

  @Test
  void a_data_directory_below_a_file_is_named() throws IOException {
    Files.createFile(directory.resolve("a"));

    assertThat(failure(options("a/b/c"))).startsWith("cannot use the data directory ");
  }

  @Test
  void a_data_directory_that_a_node_uses_is_refused_without_harm_to_it() throws IOException {
    Parley node = create(options("a"));
    Path otherKey = directory.resolve("other.key");

    assertThat(failure(options("a").withKeyFile(otherKey))).contains("in use");
    send(node, "unharmed");
    assertThat(read(node)).containsExactly("unharmed");
  }

  @Test
  void a_second_store_with_the_same_key_is_refused_without_harm_to_the_first() {
    Parley node = create(options("a"));
    Path key = options("a").keyFile();

    assertThat(failure(options("b").withKeyFile(key)))
        .isEqualTo(
            "another node with the key " + key + " keeps records in this process or cluster");
    send(node, "unharmed");
    assertThat(read(node)).containsExactly("unharmed");
  }

  @Test
  void an_invalid_key_file_is_named() throws IOException {
    Files.createDirectory(directory.resolve("a"));
    Path key = Files.writeString(options("a").keyFile(), "not a key");

    assertThat(failure(options("a"))).startsWith("cannot use the node's key: " + key);
    assertThat(vertx.deploymentIDs()).isEmpty();
    Files.delete(key);
    create(options("a"));
  }

  @Test
  void a_key_of_an_unsupported_type_is_refused() throws IOException {
    Path key = options("a").keyFile();
    HostKeyFile.create(key, PrivateKey.generate(KeyType.ED25519, new Random(1)));

    assertThat(failure(options("a"))).startsWith("cannot use the node's key: " + key);
  }

  @Test
  void a_key_file_that_is_a_directory_is_named() throws IOException {
    Path key = Files.createDirectories(options("a").keyFile());

    // The reason that follows is in the system's language.
    assertThat(failure(options("a"))).startsWith("cannot use the node's key " + key + ": ");
  }

  @Test
  void without_the_store_a_missing_key_is_not_generated() {
    NodeOptions options = options("a").withRoles(Set.of(NodeRole.HTTP));

    assertThat(failure(options)).contains("there is no such file").contains("copy of the key");
    assertThat(options.keyFile()).doesNotExist();
  }

  @Test
  void the_data_directory_is_for_its_owner_alone() throws IOException {
    create(options("a"));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("a"))))
        .isEqualTo("rwx------");
  }

  @Test
  void a_node_without_http_has_no_port() {
    Parley node = create(options("a").withRoles(Set.of(NodeRole.STORE)));

    assertThat(node.httpPort()).isEqualTo(-1);
    await(node.close());
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  void the_node_uses_the_injected_clock() {
    Instant then = Instant.parse("2031-02-03T04:05:06Z");
    Parley node = create(options("a").withClock(() -> then));
    ParleyClient alice =
        ParleyClient.create(
            vertx,
            ClientOptions.of(URI.create("http://127.0.0.1:" + node.httpPort()), ALICE)
                .withClock(() -> then));

    Receipt receipt =
        await(
            alice.send(new Recipient.Peer(BOB.address()), Draft.text("x"), WriteConcern.ACCEPTED));

    assertThat(Hlc.physicalMs(receipt.hlc())).isEqualTo(then.toEpochMilli());
  }
}

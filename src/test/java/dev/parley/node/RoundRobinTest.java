package dev.parley.node;

import static dev.parley.Wait.await;
import static dev.parley.node.TestNetwork.url;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.groups.History;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.http.server.RateLimit;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Java client and the terminal behind one name, where each request reaches another node.
@Tag("slow")
class RoundRobinTest {

  /// A little more than the newest stamps that sync leaves out.
  private static final long LIVE_EDGE_MS = 11_000;

  private static final AtomicLong LATER_MS = new AtomicLong();
  private static Vertx vertx;
  private static TestNetwork network;
  private static Parley first;
  private static Parley second;
  private static Parley third;

  private final List<ParleyClientImpl> clients = new ArrayList<>();
  private RoundRobinProxy proxy;

  @BeforeAll
  static void startNodes(@TempDir Path directory) {
    vertx = Vertx.vertx();
    network =
        TestNetwork.found(
            vertx,
            directory,
            options ->
                options
                    .withClock(() -> Instant.now().plusMillis(LATER_MS.get()))
                    .withHttp(options.http().withRates(RateLimit.OFF, RateLimit.OFF)));
    first = network.first();
    second = network.addNode("second");
    third = network.addNode("third");
    for (Parley node : List.of(first, second, third)) {
      ParleyClientImpl admin = network.client(node, network.root());
      await().ignoreExceptions().until(() -> await(admin.signedStatus()).getInteger("peers") == 2);
    }
  }

  @AfterAll
  static void stopNodes() {
    network.close();
    await(vertx.close());
  }

  @BeforeEach
  void startProxy() {
    proxy = new RoundRobinProxy(vertx, first, second, third);
  }

  @AfterEach
  void stopProxy() {
    clients.forEach(client -> await(client.close()));
    proxy.close();
  }

  @Test
  void each_request_builds_on_the_write_before_it() {
    JoinLink link = network.link(Terms.NONE);
    network.converged();
    ParleyClientImpl alice = client(proxy.url(), SigningKey.random());

    await(LinkClient.of(alice).join(link));
    for (int i = 0; i < 6; i++) {
      Bytes blob = Bytes.of(new byte[] {(byte) i});
      await(alice.putIdentity(blob, 0));
      assertThat(await(alice.identity(alice.address())).orElseThrow().blob()).isEqualTo(blob);

      Recipient group =
          new Recipient.Group(await(alice.groups().create(ChatKind.GROUP, "")).chat());
      send(alice, group, "one");
      send(alice, group, "two");
      assertThat(texts(alice, group)).containsExactly("two", "one");
    }

    assertThat(proxy.errors).isEmpty();
  }

  @Test
  void a_failure_of_the_balancer_is_repeated_and_stores_a_message_once() {
    SigningKey key = person();
    Recipient self = new Recipient.Peer(key.address());
    ParleyClientImpl alice = client(proxy.url(), key);

    for (int status : new int[] {502, 503, 504}) {
      proxy.failNext(status);
      send(alice, self, "after " + status);
    }
    proxy.loseNextAnswer();
    send(alice, self, "lost");

    assertThat(texts(alice, self)).containsExactly("lost", "after 504", "after 503", "after 502");
  }

  @Test
  void the_ops_of_a_group_are_paged_to_their_end_and_then_not_sent_again() {
    ParleyClientImpl alice = client(proxy.url(), person());
    GroupClientImpl groups = alice.groups();
    Hash chat = await(groups.create(ChatKind.GROUP, "0")).chat();
    await(groups.setTitle(chat, "1"));
    await(groups.setTitle(chat, "2"));
    Set<String> ids = new HashSet<>();
    int listed = 0;
    String after = "";

    for (int i = 0; i < 12; i++) {
      String path = "/groups/" + chat + "/ops?limit=1" + after;
      JsonObject page = await(alice.requests().get(path, json -> json));
      page.getJsonArray("ops").forEach(op -> ids.add(((JsonObject) op).getString("op_id")));
      listed += page.getJsonArray("ops").size();
      after = "&after=" + page.getString("cursor");
    }

    assertThat(ids).hasSize(3);
    assertThat(listed).as("once by each node").isEqualTo(9);
    History known = await(groups.history(chat, History.NONE));
    assertThat(await(groups.history(chat, known)).ops()).hasSize(3);
  }

  @Test
  void a_stream_continues_at_a_sibling_without_a_gap_or_a_resync() {
    SigningKey key = person();
    ParleyClientImpl bob = client(url(first), person());
    Recipient alice = new Recipient.Peer(key.address());
    send(bob, alice, "old");
    LATER_MS.addAndGet(LIVE_EDGE_MS);
    // Sync confirms that the first node has all that its siblings had after the old message.
    for (Parley sibling : List.of(second, third)) {
      await()
          .ignoreExceptions()
          .until(
              () -> missed(sibling, key, missed(first, key, null).getFirst().cursor()).size() == 1);
    }
    proxy.use(first);
    List<LiveEvent> events = new CopyOnWriteArrayList<>();
    client(proxy.url(), key).events().handler(events::add);
    await().ignoreExceptions().until(() -> !events.isEmpty());
    send(bob, alice, "one");
    await().ignoreExceptions().until(() -> texts(events).contains("one"));

    proxy.use(second, third);
    proxy.breakStreams();
    send(bob, alice, "two");

    await().ignoreExceptions().until(() -> texts(events).contains("two"));
    assertThat(texts(events)).containsExactly("one", "two");
    assertThat(events).noneMatch(LiveEvent.Resync.class::isInstance);
  }

  @Test
  void a_client_that_signs_for_a_removed_node_recovers() {
    SigningKey key = person();
    Parley fourth = network.addNode("fourth");
    ParleyClientImpl alice = client(proxy.url(), key);
    proxy.use(fourth);
    assertThat(await(alice.node()).peerId()).isEqualTo(fourth.peerId());
    proxy.use(first);

    network.byRoot(OpType.REMOVE, Signatures.addressOf(fourth.peerId()), Role.NODE, Terms.NONE);
    network.stop("fourth");

    await()
        .ignoreExceptions()
        .until(() -> await(alice.conversations(1, null)) != null && !proxy.errors.isEmpty());
    assertThat(proxy.errors).containsExactly("401 /conversations");
    assertThat(await(alice.node()).peerId()).isEqualTo(first.peerId());
  }

  @Test
  void a_command_waits_for_what_the_command_before_it_has_written(@TempDir Path home) {
    String key = home.resolve("ada.json").toString();
    String ada = InProcessCli.newKey(Path.of(key), Map.of("PARLEY_PASSPHRASE", "try"));
    network.byRoot(OpType.ADD, Address.parse(ada), Role.MEMBER, Terms.NONE);
    person();
    InProcessCli shell = new InProcessCli().environment("PARLEY_PASSPHRASE", "try");
    String node = proxy.url().toString();

    InProcessCli.Result sent =
        shell.run("chat", "--key", key, "--node", node, "send", ada, "a note");
    proxy.written.clear();
    InProcessCli.Result read = shell.run("chat", "--key", key, "--node", node, "read", ada);

    assertThat(sent.code()).as(sent.err()).isZero();
    assertThat(read.out()).contains("a note");
    assertThat(proxy.written.peek()).contains("message.");
    assertThat(sent.err() + read.err()).doesNotContain("instead");
    assertThat(proxy.errors).noneMatch(error -> !error.startsWith("404 /identity/"));
  }

  /// A new member, whom all nodes know.
  private SigningKey person() {
    SigningKey key = network.addPerson(Role.MEMBER);
    for (Parley node : List.of(second, third)) {
      ParleyClientImpl client = client(url(node), key);
      await().ignoreExceptions().until(() -> await(client.conversations(1, null)) != null);
    }
    return key;
  }

  private ParleyClientImpl client(URI url, SigningKey key) {
    ParleyClientImpl client = ParleyClientImpl.create(vertx, ClientOptions.of(url, key));
    clients.add(client);
    return client;
  }

  /// The events of a new stream, up to and with [LiveEvent.Ready].
  private List<LiveEvent> missed(Parley node, SigningKey key, String after) {
    List<LiveEvent> events = new CopyOnWriteArrayList<>();
    ParleyClientImpl client = ParleyClientImpl.create(vertx, ClientOptions.of(url(node), key));
    ReadStream<LiveEvent> stream = client.events(after);
    stream.handler(events::add);
    await()
        .ignoreExceptions()
        .until(() -> events.stream().anyMatch(LiveEvent.Ready.class::isInstance));
    await(client.close());
    return events;
  }

  private static void send(ParleyClientImpl from, Recipient to, String text) {
    await(from.send(to, Draft.text(text), WriteConcern.ACCEPTED));
  }

  private static List<String> texts(ParleyClientImpl reader, Recipient chat) {
    return await(reader.messages(chat, MessageFilter.latest(10))).messages().stream()
        .map(SignedMessage::text)
        .toList();
  }

  private static List<String> texts(List<LiveEvent> events) {
    return events.stream()
        .filter(LiveEvent.NewMessage.class::isInstance)
        .map(event -> ((LiveEvent.NewMessage) event).message().text())
        .toList();
  }
}

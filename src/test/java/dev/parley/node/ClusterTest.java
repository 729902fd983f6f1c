package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.parley.ExpectedErrors;
import dev.parley.FreePort;
import dev.parley.OptionsEditor;
import dev.parley.Wait;
import dev.parley.base.HostPort;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.cluster.Cluster;
import dev.parley.node.cluster.ClusterOptions;
import dev.parley.node.cluster.ClusterSecret;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.SampleFile;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.api.OtherNode;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node in two parts, one with the records and one with the clients, over a real cluster.
@Tag("slow")
@ExpectedErrors("now runs another network")
class ClusterTest {

  private static final String LOOPBACK = "127.0.0.1";

  @TempDir private static Path directory;

  private static final ClusterSecret SECRET = ClusterSecret.of(new byte[32]);

  private static int seed;
  private static Vertx storing;
  private static Vertx serving;
  private static Parley store;
  private static Parley front;

  private final ParleyClientImpl alice = client();
  private final ParleyClientImpl bob = client();
  private final ParleyClientImpl carol = client();

  @BeforeAll
  static void start() {
    seed = FreePort.next();
    storing = await(clustered(seed, seed));
    serving = await(clustered(FreePort.next(), seed));
    await().until(() -> nodes(serving).size() == 2);
    NodeOptions keeper = NodeOptions.at(directory.resolve("store"));
    store = await(Parley.create(storing, keeper.withRoles(Set.of(NodeRole.STORE))));
    front = await(Parley.create(serving, frontOptions(keeper.keyFile())));
  }

  private static NodeOptions frontOptions(Path key) {
    return NodeOptions.at(directory.resolve("front"))
        .withRoles(Set.of(NodeRole.HTTP))
        .withKeyFile(key)
        .withHttp(HttpOptions.defaults().listenOn(LOOPBACK, 0).withInstances(2));
  }

  private static Parley storeOnly(NodeOptions options) {
    return await(Parley.create(storing, options.withRoles(Set.of(NodeRole.STORE))));
  }

  private static Parley frontWhoseStoreHasStopped(NodeOptions options) {
    Parley keeper = await(Parley.create(serving, options.withRoles(Set.of(NodeRole.STORE))));
    Parley alone = await(Parley.create(serving, frontOptions(options.keyFile())));
    await(keeper.close());
    return alone;
  }

  @AfterAll
  static void stop() {
    await(front.close().eventually(serving::close));
    await(store.close().eventually(storing::close));
  }

  private static Future<Vertx> clustered(int port, int seed) {
    List<HostPort> members = List.of(new HostPort(LOOPBACK, seed));
    return Cluster.join(
        BlockedLoops.options(), new ClusterOptions(LOOPBACK, port, 0, members, SECRET));
  }

  private static ParleyClientImpl client() {
    URI url = URI.create("http://" + LOOPBACK + ":" + front.httpPort());
    return ParleyClientImpl.create(serving, ClientOptions.of(url, SigningKey.random()));
  }

  private static Recipient to(ParleyClientImpl client) {
    return new Recipient.Peer(client.address());
  }

  private static List<String> read(ParleyClientImpl reader, Recipient with) {
    return await(reader.messages(with, MessageFilter.latest(50))).messages().stream()
        .map(SignedMessage::text)
        .toList();
  }

  private static ApiException refusal(Future<?> future) {
    return (ApiException) Wait.failure(future);
  }

  @Test
  void a_port_that_is_in_use_stops_the_start_and_names_the_setting() {
    assertThat(clustered(seed, seed).cause()).hasMessageContaining("cluster.port");
  }

  private static List<String> nodes(Vertx vertx) {
    return ((VertxInternal) vertx).clusterManager().getNodes();
  }

  @Test
  void a_sibling_confirms_a_write_although_clients_and_peers_are_in_different_processes() {
    Parley sibling = await(Parley.create(storing, open("sibling", store)));
    List<Multiaddr> addresses = sibling.peerAddresses().stream().map(Multiaddr::parse).toList();
    NodeOptions options = open("peers", sibling);
    Parley peers =
        await(
            Parley.create(
                storing,
                options
                    .withRoles(Set.of(NodeRole.P2P))
                    .withKeyFile(NodeOptions.at(directory.resolve("store")).keyFile())
                    .withNetwork(OptionsEditor.with(options.network(), "bootstrap", addresses))));
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> await(alice.send(to(bob), Draft.text("twice"), WriteConcern.REPLICATED)),
              Receipt::isReplicated);
    } finally {
      await(peers.close().eventually(sibling::close));
    }
  }

  /// The options of an open node that lists a sibling.
  private static NodeOptions open(String name, Parley sibling) {
    NodeOptions options = TestNetwork.options(directory.resolve(name)).withAccess(Access.OPEN);
    OtherNode listed = new OtherNode("https://chat.example.org", sibling.peerId());
    return options.withHttp(OptionsEditor.with(options.http(), "otherNodes", List.of(listed)));
  }

  @Test
  void both_processes_act_as_one_node() {
    assertThat(front.peerId()).isEqualTo(store.peerId());
    assertThat(store.httpPort()).isEqualTo(-1);
    assertThat(await(alice.node()).peerId()).isEqualTo(store.peerId());
  }

  @Test
  void a_process_without_the_store_offers_no_operator_code() {
    assertThat(front.operatorCode()).isNull();
  }

  @Test
  void messages_are_sent_and_read_across_the_cluster() {
    await(alice.send(to(bob), Draft.text("hello"), WriteConcern.ACCEPTED));
    Receipt receipt =
        await(
            alice.send(
                to(bob),
                Draft.of("Ünïcödé 👋", 0, Bytes.of(new byte[] {0, 1, 2})),
                WriteConcern.COMMITTED));

    assertThat(receipt.status()).isEqualTo("committed");
    assertThat(read(bob, to(alice))).containsExactly("Ünïcödé 👋", "hello");
    Conversation inbox = await(bob.conversations(10, null)).conversations().getFirst();
    assertThat(inbox.unread()).isEqualTo(2);
    await(bob.markRead(to(alice), receipt.hlc()));
    assertThat(await(bob.conversations(10, null)).conversations().getFirst().unread()).isZero();
  }

  @Test
  void groups_work_and_refusals_keep_their_type() {
    Hash chat = await(alice.groups().create(ChatKind.GROUP, "Café")).chat();
    Recipient group = new Recipient.Group(chat);
    await(alice.groups().add(chat, bob.address(), Role.MEMBER));
    await(bob.send(group, Draft.text("hello, all"), WriteConcern.ACCEPTED));

    assertThat(read(alice, group)).containsExactly("hello, all");
    assertThat(await(alice.groups().members(chat, 10, null)).members())
        .extracting(Member::address)
        .containsExactlyInAnyOrder(alice.address(), bob.address());

    ApiException outside = refusal(carol.groups().members(chat, 10, null));
    assertThat(outside.status()).isEqualTo(403);
    assertThat(outside.code()).isEqualTo("not_member");
    assertThat(refusal(bob.groups().setTitle(chat, "Mine")).code()).isEqualTo("not_admin");
    await(bob.groups().leave(chat));
    assertThat(refusal(bob.send(group, Draft.text("still?"), WriteConcern.ACCEPTED)).code())
        .isEqualTo("not_member");
  }

  @Test
  void the_bytes_of_a_file_reach_the_store_and_come_back() throws Exception {
    SigningKey key = SigningKey.random();
    SampleFile file = SampleFile.of(key.address(), Pieces.PIECE_BYTES, 1);
    Signed signed =
        new Signed(key.address(), System.currentTimeMillis(), front.peerId(), 1, null, 0);
    FileRecord record = FileRecord.dialog(bob.address(), file.id(), file.size(), signed);
    byte[] json =
        new JsonObject()
            .put("file_id", file.id().toHex())
            .put("size", file.size())
            .toBuffer()
            .getBytes();
    String piece = "/files/" + file.ref() + "/pieces/0";

    call(key, "POST", "/dialogs/" + bob.address() + "/files", json, record);
    assertThat(call(key, "PUT", piece, file.piece(0).view(), null).statusCode()).isEqualTo(409);
    call(key, "PUT", "/files/" + file.ref() + "/list", file.list().view(), null);
    assertThat(call(key, "PUT", piece, file.piece(0).view(), null).statusCode()).isEqualTo(204);

    assertThat(call(key, "GET", piece, new byte[0], null).body()).isEqualTo(file.piece(0).view());
    assertThat(FileDirectory.in(directory.resolve("store")).file(file.ref())).exists();
  }

  /// Sends a request that is signed as a record, or as a request if that is null.
  private static HttpResponse<byte[]> call(
      SigningKey key, String method, String path, byte[] body, FileRecord record) throws Exception {
    long ts = record == null ? System.currentTimeMillis() : record.signed().originTs();
    String node = front.peerId().toString();
    byte[] text =
        record == null
            ? SigningString.ofRequest(method, path, key.address(), ts, node, body)
            : SigningString.ofRecord(record);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + LOOPBACK + ":" + front.httpPort() + path))
            .version(HttpClient.Version.HTTP_1_1)
            .headers("X-User", key.address().toString(), "X-Ts", Long.toString(ts), "X-Node", node)
            .headers("X-Sig", key.sign(1, text).toHex(), "X-Sig-Version", "1")
            .header(
                "Content-Type", record == null ? "application/octet-stream" : "application/json")
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofByteArray());
  }

  @Test
  void an_unknown_group_is_refused() {
    Hash nowhere = Hash.parse("ab".repeat(32));

    assertThat(refusal(alice.groups().members(nowhere, 10, null)).status()).isEqualTo(403);
  }

  @Test
  void present_and_missing_identities_are_read_across_the_cluster() {
    await(alice.putIdentity(Bytes.of(new byte[] {1, 2, 3}), 0));

    assertThat(await(bob.identity(alice.address())).orElseThrow().blob())
        .isEqualTo(Bytes.of(new byte[] {1, 2, 3}));
    Address nobody = SigningKey.random().address();
    assertThat(await(bob.identity(nobody))).isEmpty();
  }

  @Test
  void commits_are_announced_to_the_other_process() throws Exception {
    CompletableFuture<Committed> told = new CompletableFuture<>();
    await(
        serving
            .eventBus()
            .<Committed>consumer(
                Addresses.of(front.peerId()).committed(), event -> told.complete(event.body()))
            .completion());
    Receipt sent = await(carol.send(to(bob), Draft.text("news"), WriteConcern.ACCEPTED));

    assertThat(await(told).records()).anyMatch(record -> record.key().equals(sent.key()));
  }

  @Test
  void events_travel_to_a_client_that_listens() throws Exception {
    BlockingQueue<LiveEvent> told = new LinkedBlockingQueue<>();
    bob.events().handler(told::add);
    assertThat(Wait.next(told)).isInstanceOf(LiveEvent.Ready.class);

    for (String text : List.of("one", "two")) {
      await(alice.send(to(bob), Draft.text(text), WriteConcern.ACCEPTED));
      assertThat(Wait.next(told))
          .isInstanceOfSatisfying(
              LiveEvent.NewMessage.class,
              event -> assertThat(event.message().text()).isEqualTo(text));
    }

    await(bob.send(to(alice), Draft.text("yes"), WriteConcern.ACCEPTED));
    assertThat(Wait.next(told)).isInstanceOf(LiveEvent.NewMessage.class);
    await(alice.typing(to(bob)));
    assertThat(Wait.next(told)).isInstanceOf(LiveEvent.Typing.class);
  }

  @Test
  void a_second_store_in_the_cluster_is_refused() {
    NodeOptions second =
        NodeOptions.at(directory.resolve("second"))
            .withRoles(Set.of(NodeRole.STORE))
            .withKeyFile(directory.resolve("store").resolve("node.key"));

    Throwable failure = catchThrowable(() -> await(Parley.create(serving, second)));
    assertThat(failure).hasMessageContaining("keeps records in this process or cluster");
  }

  @Test
  void a_write_to_a_store_that_has_died_gets_an_answer_and_stays_unconfirmed() {
    NodeOptions dead = NodeOptions.at(directory.resolve("dead"));
    Parley alone = frontWhoseStoreHasStopped(dead);
    // The cluster still lists the address of a killed process, and nothing answers there.
    await(serving.eventBus().consumer(Addresses.of(alone.peerId()).writer(), _ -> {}).completion());
    URI url = URI.create("http://" + LOOPBACK + ":" + alone.httpPort());
    ParleyClientImpl dave =
        ParleyClientImpl.create(serving, ClientOptions.of(url, SigningKey.random()));

    Throwable failure =
        catchThrowable(() -> await(dave.send(to(bob), Draft.text("?"), WriteConcern.ACCEPTED)));

    assertThat(failure).hasCauseInstanceOf(UnconfirmedException.class);
    assertThat(failure.getCause().getCause())
        .isInstanceOfSatisfying(
            ApiException.class, refusal -> assertThat(refusal.code()).isEqualTo("store_timeout"));
    await(dave.close().eventually(alone::close));
  }

  @Test
  void an_http_process_waits_for_the_store_and_is_private_if_the_store_is() {
    NodeOptions club = NodeOptions.at(directory.resolve("club")).withAccess(Access.PRIVATE);
    await(storeOnly(club).close());

    Future<Parley> starting =
        Parley.create(serving, frontOptions(club.keyFile()).withAccess(Access.OPEN));
    Parley keeper = storeOnly(club);
    Parley door = await(starting);
    ParleyClientImpl ada =
        ParleyClientImpl.create(
            serving, ClientOptions.of(TestNetwork.url(door), SigningKey.random()));

    assertThat(door.networkId()).isEqualTo(keeper.networkId());
    assertThat(refusal(ada.conversations(1, null)).code()).isEqualTo("not_invited");
    await(LinkClient.of(ada).join(keeper.firstLink()));
    assertThat(await(ada.requests().get("/network", json -> json)).getString("role"))
        .isEqualTo("admin");
    await(ada.close().eventually(door::close).eventually(keeper::close));
  }

  @Test
  void an_http_process_that_others_can_reach_does_not_start_for_a_local_store() {
    NodeOptions options = frontOptions(directory.resolve("store").resolve("node.key"));
    NodeOptions proxied =
        options.withHttp(OptionsEditor.with(options.http(), "trustForwardedFor", true));

    assertThat(catchThrowable(() -> await(Parley.create(serving, proxied))))
        .hasMessageContainingAll("is local", "--private or --open");
  }

  @Test
  void an_http_process_closes_its_port_when_the_store_comes_back_private() {
    NodeOptions turning = NodeOptions.at(directory.resolve("turning"));
    Parley door = frontWhoseStoreHasStopped(turning);

    Parley keeper = storeOnly(turning.withAccess(Access.PRIVATE));

    await().until(() -> door.httpPort() == -1);
    await(door.close().eventually(keeper::close));
  }

  @Test
  void an_http_process_without_its_store_reports_unavailable() {
    NodeOptions lonely = NodeOptions.at(directory.resolve("lonely"));
    Parley alone = frontWhoseStoreHasStopped(lonely);
    URI url = URI.create("http://" + LOOPBACK + ":" + alone.httpPort());
    ParleyClientImpl dave =
        ParleyClientImpl.create(serving, ClientOptions.of(url, SigningKey.random()));

    ApiException refusal = refusal(dave.send(to(bob), Draft.text("?"), WriteConcern.ACCEPTED));

    assertThat(refusal.status()).isEqualTo(503);
    assertThat(refusal)
        .hasMessageContaining("store is not running")
        .hasMessageNotContaining("disk");
    await(dave.close().eventually(alone::close));
  }
}

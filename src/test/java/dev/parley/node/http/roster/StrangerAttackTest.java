package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.change;
import static dev.parley.node.http.roster.PrivateHttpNode.group;
import static dev.parley.node.http.roster.PrivateHttpNode.heads;
import static dev.parley.node.http.roster.PrivateHttpNode.op;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.roster.PrivateHttpNode.Chat;
import dev.parley.node.http.roster.PrivateHttpNode.Link;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.site.WebClientVerticle;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A key that is not in the roster tries everything at a private node.
class StrangerAttackTest {

  @TempDir private static Path directory;
  private static PrivateHttpNode network;

  @BeforeAll
  static void start() {
    network = new PrivateHttpNode(directory);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private final HttpTestUser stranger = network.stranger();

  private static List<Endpoint> signedEndpoints() {
    return Stream.of(Endpoint.values())
        .filter(one ->
            one.maySign()
                || Set.of(Endpoint.Access.REQUEST, Endpoint.Access.RECORD).contains(one.access()))
        .toList();
  }

  /// A well-formed request. A new endpoint that takes a record must be added here.
  private static Reply call(HttpTestUser user, Endpoint endpoint, Chat chat) {
    Address peer = network.admin.address();
    byte[] large = new byte[60_000];
    if (endpoint.access() != Endpoint.Access.RECORD) {
      String path =
          endpoint
              .template()
              .replaceAll("\\{(peer|address)}", peer.toString())
              .replaceAll("\\{\\w+}", chat.id().toHex());
      String method = endpoint.method().name();
      return user.signed(method, path, Set.of("POST", "PUT").contains(method) ? "{}" : null);
    }
    return switch (endpoint) {
      case SEND_TO_DIALOG -> user.send(peer, "buy this");
      case CONTROL_DIALOG -> user.control(peer, 5, large);
      case MARK_DIALOG -> user.mark(peer, 1);
      case SEND_TO_GROUP -> user.sendTo(chat.id(), chat.kind(), "buy this");
      case CONTROL_GROUP ->
          user.post(
              "/groups/" + chat.id() + "/control",
              HttpTestUser.control(5, large),
              user.headers(
                  Message.group(
                      chat.id(), chat.kind(), 5, "", Bytes.of(large), user.unsigned(++user.ts))));
      case MARK_GROUP -> user.markGroup(chat.id(), 1);
      case FILE_TO_DIALOG -> user.announce(peer, chat.id(), 1_040);
      case FILE_TO_GROUP -> user.announce(chat.id(), chat.kind(), chat.id(), 1_040);
      case SIGNAL_DIALOG -> user.signal(peer);
      case SIGNAL_GROUP -> user.signalGroup(chat.id());
      case LEAVE -> user.leave(chat.id(), chat.kind());
      case PUBLISH_IDENTITY -> user.publish(new byte[100]);
      default -> throw new AssertionError("no request for " + endpoint);
    };
  }

  @Test
  void every_signed_endpoint_refuses_him_alike_and_stores_nothing() {
    Chat chat = group(network.admin);
    change(network.admin, chat, OpType.ADD, stranger.address(), Role.ADMIN, Terms.NONE);
    String refusal = stranger.get("/conversations").body();

    for (Endpoint endpoint : signedEndpoints()) {
      Reply reply = call(stranger.now(), endpoint, chat);
      switch (endpoint) {
        case JOIN, RECOVERY -> assertThat(reply.code()).isEqualTo("validation");
        case INVITATION -> assertThat(reply.code()).isEqualTo("not_invited");
        default -> assertThat(reply.body()).as(endpoint.name()).isEqualTo(refusal);
      }
    }
    assertThat(new JsonObject(refusal).getString("code")).isEqualTo("not_invited");
    assertThat(network.storedBy(stranger)).isZero();
  }

  @Test
  void a_forged_request_does_not_reveal_who_is_a_member() {
    Chat chat = group(network.admin);
    List<Address> claims =
        List.of(network.admin.address(), network.member().address(), network.operator.address());

    for (Endpoint endpoint : signedEndpoints()) {
      Reply asStranger = call(forger(SigningKey.random().address()), endpoint, chat);
      assertThat(asStranger.code()).as(endpoint.name()).isEqualTo("bad_signature");
      for (Address claimed : claims) {
        assertThat(withoutCallersValues(call(forger(claimed), endpoint, chat)))
            .as(endpoint.name())
            .isEqualTo(withoutCallersValues(asStranger));
      }
    }
  }

  /// Masks what depends on the caller: the user, the time, the digest and the content.
  private static String withoutCallersValues(Reply reply) {
    return reply.body().replaceAll("0x\\p{XDigit}{40}|\\p{XDigit}{64,}|\\d{13}", "…");
  }

  private HttpTestUser forger(Address claimed) {
    return stranger.claiming(claimed);
  }

  @Test
  void without_a_signature_he_gets_only_pages_and_nothing_about_peers() {
    assertThat(Stream.of(Endpoint.values()).filter(one -> one.access() == Endpoint.Access.OPEN))
        .containsExactlyInAnyOrder(
            Endpoint.NODE, Endpoint.LIVE, Endpoint.READY, Endpoint.METRICS, Endpoint.STREAM_PROBE);
    await().until(() -> unsigned("/health/ready").status() == 200);

    JsonObject node = unsigned("/node").json();
    assertThat(node.fieldNames())
        .isSubsetOf(
            "peer_id",
            "addresses",
            "protocol",
            "version",
            "access",
            "message_days",
            "file_days",
            "largest_file",
            "limits",
            "network");
    assertThat(node.getJsonObject("network").fieldNames()).containsExactly("catching_up");
    assertThat(unsigned("/health/ready").body()).isEqualTo("{\"status\":\"UP\"}");
    assertThat(unsigned("/metrics").status()).isEqualTo(404);
    assertThat(unsigned("/docs").status()).isEqualTo(200);
  }

  private Reply unsigned(String path) {
    return stranger.call("GET", path, null, Map.of());
  }

  @Test
  void he_can_neither_create_a_group_nor_put_ops_into_one() {
    Chat chat = group(network.admin);
    Bytes nonce = Bytes.of(new byte[16]);
    Hash own = Ids.groupChat(stranger.address(), ChatKind.GROUP, nonce);
    List<Hash> heads = heads(network.admin, chat);
    MemberOp leave =
        op(stranger, chat, OpType.REMOVE, stranger.address(), Role.MEMBER, Terms.NONE, heads);

    assertThat(stranger.ops(own, stranger.create(own, nonce, ChatKind.GROUP, "mine")).code())
        .isEqualTo("not_invited");
    assertThat(stranger.ops(chat.id(), stranger.json(leave)).code()).isEqualTo("not_invited");
    assertThat(network.storedBy(stranger)).isZero();
  }

  @Test
  void a_removed_member_does_not_learn_whether_an_old_record_is_stored() {
    HttpTestUser former = network.member();
    Address peer = network.admin.address();
    Message message = Message.dialog(peer, 0, "hello", Bytes.EMPTY, former.unsigned(++former.ts));
    String path = "/dialogs/" + peer + "/messages";
    assertThat(former.post(path, "{\"text\":\"hello\"}", former.headers(message)).status())
        .isEqualTo(202);
    network.remove(former);

    network.node.later.set(Duration.ofMinutes(5));
    try {
      assertThat(former.post(path, "{\"text\":\"hello\"}", former.headers(message)).code())
          .isEqualTo("not_invited");
    } finally {
      network.node.later.set(Duration.ZERO);
    }
  }

  @Test
  void the_keys_of_nodes_and_links_are_no_members() {
    assertThat(new HttpTestUser(network.node, network.node.key).get("/network").code())
        .isEqualTo("not_invited");
    Link link = network.link(Terms.NONE);
    assertThat(link.key().get("/network").code()).isEqualTo("not_invited");

    MemberOp add =
        op(
            link.key(),
            network.roster,
            OpType.ADD,
            stranger.address(),
            Role.MEMBER,
            Terms.NONE,
            List.of(link.add()));
    assertThat(link.key().ops(network.roster.id(), link.key().json(add)).code())
        .isEqualTo("not_invited");
  }

  @Test
  void a_mounted_router_and_the_local_proxy_have_the_same_access_control() {
    Vertx vertx = network.node.vertx();
    Router application = Router.router(vertx);
    application.route("/chat*").subRouter(network.node.router());
    int port =
        await(vertx.createHttpServer().requestHandler(application).listen(0, "127.0.0.1"))
            .actualPort();
    WebClientVerticle proxy = new WebClientVerticle(URI.create(network.node.url("")), 0);
    await(vertx.deployVerticle(proxy));

    try {
      for (String url :
          List.of("http://127.0.0.1:" + port + "/chat", "http://" + proxy.page().getAuthority())) {
        network.node.servedAt(url);
        assertThat(stranger.send(network.admin.address(), "buy this").code())
            .isEqualTo("not_invited");
        assertThat(stranger.get("/network").code()).isEqualTo("not_invited");
        assertThat(network.admin.now().get("/network").status()).isEqualTo(200);
      }
    } finally {
      network.node.servedAt(null);
    }
  }

  @Test
  void after_large_bodies_his_ip_address_is_refused_before_the_next_is_read(@TempDir Path other) {
    HttpOptions options = HttpTestNode.options().withRates(RateLimit.OFF, new RateLimit(1, 200));
    try (PrivateHttpNode limited = new PrivateHttpNode(other, options)) {
      byte[] large = new byte[60_000];
      Address peer = limited.admin.address();
      for (int i = 0; i < 3; i++) {
        assertThat(limited.admin.control(peer, 5, large).status()).isEqualTo(202);
      }

      assertThat(limited.stranger().control(peer, 5, large).code()).isEqualTo("not_invited");

      try (RawConnection connection = new RawConnection(limited.node.port())) {
        String head = "PUT /identity HTTP/1.1\r\nhost: localhost\r\ncontent-length: 200000\r\n\r\n";
        assertThat(connection.write(head).readAnswer()).startsWith("HTTP/1.1 429");
      }
    }
  }
}

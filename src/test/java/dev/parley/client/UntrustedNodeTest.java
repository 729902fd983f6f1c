package dev.parley.client;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.content.Draft;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The client refuses invalid responses of a node.
@ExtendWith(VertxExtension.class)
class UntrustedNodeTest {

  private static final NodeId NODE =
      NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());
  private static final long TS = 1_767_225_600_123L;

  private final SigningKey author = SigningKey.random();
  private final SigningKey reader = SigningKey.random();
  private final Recipient peer = new Recipient.Peer(author.address());

  private Vertx vertx;
  private HttpServer server;
  private ParleyClientImpl client;
  private JsonObject answer = new JsonObject();
  private int status = 200;
  private int nodeRequests;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    server =
        await(
            vertx
                .createHttpServer()
                .requestHandler(request -> {
                  if (request.path().equals("/node")) {
                    nodeRequests++;
                    request.response().end(node().encode());
                  } else {
                    request.response().setStatusCode(status).end(answer.encode());
                  }
                })
                .listen(0, "127.0.0.1"));
    client = ParleyClientImpl.create(vertx, ClientOptions.of(url(), reader));
  }

  private URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  private static JsonObject node() {
    return new JsonObject().put("peer_id", NODE.toString()).put("protocol", "p2p-mes-1");
  }

  private Message message(String text) {
    Message unstamped =
        new RequestSigner(author, SigningString.PLAIN, NODE)
            .record(TS, signed -> Message.dialog(reader.address(), 0, text, Bytes.EMPTY, signed));
    return unstamped.withHlc(Hlc.of(TS, 0));
  }

  private MessagePage read(JsonObject... messages) {
    answer = new JsonObject().put("messages", new JsonArray(List.of(messages)));
    return await(client.messages(peer, MessageFilter.latest(10)));
  }

  private void assertRejected(JsonObject tampered, String reason) {
    MessagePage page = read(tampered, JsonTrees.of(ApiJson::writeMessage, message("true")));
    assertThat(page.messages()).extracting(SignedMessage::text).containsExactly("true");
    assertThat(page.rejected()).hasSize(1);
    assertThat(page.rejected().getFirst().reason()).contains(reason);
  }

  @Test
  void honest_messages_pass() {
    MessagePage page = read(JsonTrees.of(ApiJson::writeMessage, message("true")));
    assertThat(page.messages()).hasSize(1);
    assertThat(page.rejected()).isEmpty();
  }

  @Test
  void a_changed_text_is_rejected() {
    assertRejected(JsonTrees.of(ApiJson::writeMessage, message("x")).put("text", "y"), "msg_id");
  }

  @Test
  void a_changed_text_with_a_matching_id_is_rejected() {
    Message other =
        new RequestSigner(reader, SigningString.PLAIN, NODE)
            .record(TS, signed -> Message.dialog(author.address(), 0, "y", Bytes.EMPTY, signed))
            .withHlc(Hlc.of(TS, 0));
    JsonObject forged = JsonTrees.of(ApiJson::writeMessage, message("y"));
    forged.put("sig", other.signed().signature().toHex());
    assertRejected(forged, "sig is not a valid signature of the author");
  }

  @Test
  void a_message_signed_for_another_node_is_rejected() {
    NodeId elsewhere =
        NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());
    JsonObject moved =
        JsonTrees.of(ApiJson::writeMessage, message("x")).put("origin", elsewhere.toString());
    assertRejected(moved, "sig is not a valid signature of the author");
  }

  @Test
  void a_message_of_another_chat_is_rejected() {
    Address third = SigningKey.random().address();
    Message elsewhere =
        new RequestSigner(author, SigningString.PLAIN, NODE)
            .record(TS, signed -> Message.dialog(third, 0, "x", Bytes.EMPTY, signed))
            .withHlc(Hlc.of(TS, 0));
    assertRejected(JsonTrees.of(ApiJson::writeMessage, elsewhere), "another chat's");
  }

  @Test
  void a_timestamp_far_from_the_signed_time_is_rejected() {
    Message old = message("x").withHlc(Hlc.of(TS + 41_000, 0));
    assertRejected(JsonTrees.of(ApiJson::writeMessage, old), "hlc");
  }

  @Test
  void a_malformed_message_is_rejected() {
    assertRejected(new JsonObject().put("msg_id", 7), "missing");
  }

  @Test
  void a_malformed_answer_is_untrusted() {
    answer = new JsonObject().put("messages", "none");
    assertThat(failure(client.messages(peer, MessageFilter.latest(1))))
        .isInstanceOf(UntrustedResponseException.class);
  }

  @Test
  void another_users_identity_is_untrusted() {
    Identity mine =
        new RequestSigner(reader, SigningString.PLAIN, NODE)
            .record(TS, signed -> Identity.of(Bytes.of(new byte[] {1}), signed))
            .withHlc(Hlc.of(TS, 0));
    answer = JsonTrees.of(ApiJson::writeIdentity, mine);
    assertThat(failure(client.identity(author.address())))
        .isInstanceOf(UntrustedResponseException.class)
        .hasMessageContaining("another user's");
  }

  @Test
  void a_receipt_for_something_else_is_untrusted() {
    answer =
        new JsonObject()
            .put("msg_id", Hash.of(new byte[32]).toHex())
            .put("hlc", "1")
            .put("status", "accepted");
    assertThat(failure(client.send(peer, Draft.text("x"), WriteConcern.ACCEPTED)))
        .isInstanceOf(UnconfirmedException.class)
        .hasCauseInstanceOf(UntrustedResponseException.class)
        .hasMessageContaining("not what was sent");
  }

  @Test
  void a_dialog_that_does_not_derive_from_its_users_is_untrusted() {
    JsonObject line =
        new JsonObject()
            .put("chat_id", Hash.of(new byte[32]).toHex())
            .put("kind", "dm")
            .put("peer", author.address().toString())
            .put("unread", 0);
    answer = new JsonObject().put("conversations", new JsonArray().add(line));
    assertThat(failure(client.conversations(1, null)))
        .isInstanceOf(UntrustedResponseException.class);
  }

  @Test
  void an_error_without_a_problem_body_keeps_its_status() {
    status = 502;
    ApiException failure = (ApiException) failure(client.conversations(1, null));
    assertThat(failure.status()).isEqualTo(502);
    assertThat(failure).hasMessageStartingWith("HTTP 502: this response of http://127.0.0.1:");
  }

  @Test
  void a_url_without_a_node_is_named() {
    status = 404;
    assertThat(failure(client.conversations(1, null)))
        .hasMessageMatching("HTTP 404: http://127.0.0.1:\\d+ does not look like a Parley node.*");
  }

  @Test
  void the_node_id_is_fetched_again_after_the_node_changes_its_key() {
    status = 401;
    answer = new JsonObject().put("code", "wrong_node");
    failure(client.conversations(1, null));
    assertThat(nodeRequests).isEqualTo(2);
  }

  @Test
  void a_silent_node_is_unreachable() {
    HttpServer silent =
        await(vertx.createHttpServer().requestHandler(_ -> {}).listen(0, "127.0.0.1"));
    ClientOptions options =
        ClientOptions.of(URI.create("http://127.0.0.1:" + silent.actualPort()), reader)
            .withTimeouts(Duration.ofSeconds(1), Duration.ofMillis(200));
    assertThat(failure(ParleyClientImpl.create(vertx, options).node()))
        .isInstanceOf(UnreachableException.class)
        .hasMessageContaining("the request timed out");
  }

  @Test
  void an_absent_node_is_unreachable() {
    ClientOptions options = ClientOptions.of(URI.create("http://127.0.0.1:1"), reader);
    assertThat(failure(ParleyClientImpl.create(vertx, options).node()))
        .isInstanceOf(UnreachableException.class)
        .hasMessage("cannot reach http://127.0.0.1:1: connection refused; is the node running?");
  }
}

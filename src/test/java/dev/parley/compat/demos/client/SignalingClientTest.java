package dev.parley.compat.demos.client;

import static dev.parley.Wait.await;
import static dev.parley.compat.demos.client.ScriptedServer.error;
import static dev.parley.compat.demos.client.ScriptedServer.frame;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.OptionsEditor;
import dev.parley.client.UnreachableException;
import dev.parley.compat.demos.client.SignalingListener.Incoming;
import dev.parley.compat.demos.client.SignalingListener.Question;
import dev.parley.compat.demos.proof.KemKey;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKey;
import dev.parley.compat.demos.proof.ProofKeys;
import dev.parley.compat.demos.proof.SealedMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class SignalingClientTest {

  private static final ProofKeys ALICE = ProofKeys.fromMaster(new byte[32]);
  private static final KemKey BOB = ProofKeys.fromMaster(new byte[64]).kem();
  private static final KemKey MALLORY = ProofKeys.fromMaster(new byte[96]).kem();

  private final SignalingRecorder told = new SignalingRecorder();
  private final KnownKeys known = KnownKeys.inMemory();

  private Vertx vertx;
  private ScriptedServer server;
  private SignalingClient client;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx();
    server = ScriptedServer.start(vertx);
    client = client(server.options(), ProofAlgorithm.ED25519);
  }

  @AfterEach
  void stop() {
    await(client.close());
    server.close();
    await(vertx.close());
  }

  private SignalingClient client(DemosOptions connection, ProofAlgorithm proof) {
    SignalingOptions options =
        new SignalingOptions(connection, "alice", ALICE.signing(proof), ALICE.kem(), known);
    return SignalingClient.create(vertx, options, told);
  }

  private SignalingClient client(String id, DemosOptions connection) {
    ProofKey proof = ALICE.signing(ProofAlgorithm.ED25519);
    return SignalingClient.create(
        vertx, new SignalingOptions(connection, id, proof, ALICE.kem(), known), told);
  }

  /// Answers key questions for bob, and for nobody else; leaves messages unanswered.
  private static void withBob(ServerWebSocket socket, JsonObject frame) {
    withKey(socket, frame, BOB);
  }

  private static void withKey(ServerWebSocket socket, JsonObject frame, KemKey key) {
    if (!frame.getString("type").equals("request_public_key")) {
      return;
    }
    String target = frame.getJsonObject("payload").getString("targetId");
    if (key == null || !target.equals("bob")) {
      write(socket, error("PEER_NOT_FOUND", "Target peer " + target + " not found"));
      return;
    }
    JsonArray numbers = new JsonArray();
    for (byte b : key.publicKey().encoded().toArray()) {
      numbers.add(b & 0xff);
    }
    write(
        socket,
        frame(
            "public_key_response",
            new JsonObject().put("peerId", "bob").put("publicKey", numbers)));
  }

  private static void write(ServerWebSocket socket, JsonObject frame) {
    socket.writeTextMessage(frame.encode());
  }

  @ParameterizedTest
  @EnumSource
  void it_proves_its_encryption_key_with_any_algorithm(ProofAlgorithm algorithm) {
    server.registering((_, _) -> {});
    SignalingClient proving = client(server.options(), algorithm);
    await(proving.connect());

    JsonObject payload = server.next("register").getJsonObject("payload");
    JsonObject proof = payload.getJsonObject("verification");
    byte[] message = base64(proof.getString("serializedMessage"));
    assertThat(payload.getString("clientId")).isEqualTo("alice");
    assertThat(payload.getJsonArray("publicKey")).hasSize(1184);
    assertThat(message).isEqualTo(ALICE.kem().publicKey().encoded().toArray());
    assertThat(proof.getString("algorithm")).isEqualTo(algorithm.wireName());
    assertThat(
            algorithm.verify(
                base64(proof.getString("serializedPublicKey")),
                message,
                base64(proof.getString("serializedSignedData"))))
        .isTrue();
    await(proving.close());
  }

  @Test
  void an_id_that_is_a_key_signs_a_challenge() {
    server.script((socket, frame) ->
        write(
            socket,
            frame.getString("type").equals("register_challenge")
                ? frame("register_challenge", new JsonObject().put("challenge", "0abc"))
                : frame("register", new JsonObject().put("success", true))));
    SignalingClient own = client(keyId(), server.options());
    await(own.connect());

    JsonObject payload = server.next("register").getJsonObject("payload");
    JsonArray key = payload.getJsonArray("publicKey");
    byte[] message = base64(payload.getJsonObject("verification").getString("serializedMessage"));
    assertThat(payload.getString("clientId")).isEqualTo(keyId()).matches("0x[0-9a-f]{64}");
    assertThat(new String(message, StandardCharsets.UTF_8))
        .isEqualTo("[\"im-register-v1\",\"" + keyId() + "\"," + key.encode() + ",\"0abc\"]");
    await(own.close());
  }

  @Test
  void an_id_that_is_a_key_registers_on_a_server_without_challenges() {
    server.registering((_, _) -> {});
    SignalingClient own = client(keyId(), server.options());
    await(own.connect());
    server.next("register_challenge");
    JsonObject proof = server.next("register").getJsonObject("payload");
    assertThat(base64(proof.getJsonObject("verification").getString("serializedMessage")))
        .isEqualTo(ALICE.kem().publicKey().encoded().toArray());
    await(own.close());
  }

  private static String keyId() {
    return SignalingOptions.idOf(ALICE.signing(ProofAlgorithm.ED25519));
  }

  private static byte[] base64(String text) {
    return Base64.getDecoder().decode(text);
  }

  @Test
  void a_refused_registration_is_reported_and_can_be_retried() {
    server.script(
        (socket, _) -> write(socket, error("CLIENT_ID_TAKEN", "Client ID alice is already taken")));
    assertThatThrownBy(() -> await(client.connect()))
        .hasRootCauseInstanceOf(DemosException.class)
        .hasMessageContaining("already taken");

    server.registering((_, _) -> {});
    await(client.connect());
  }

  @Test
  void an_unreachable_server_is_reported() {
    DemosOptions options = server.options();
    server.close();
    FreePort.awaitRefusal(options.url().getPort());
    assertThatThrownBy(() -> await(client(options, ProofAlgorithm.ED25519).connect()))
        .hasRootCauseInstanceOf(ConnectException.class)
        .cause()
        .isInstanceOf(UnreachableException.class);
    server = ScriptedServer.start(vertx);
  }

  @Test
  void a_message_is_encrypted_to_the_key_that_the_server_names() throws Exception {
    server.registering(SignalingClientTest::withBob);
    await(client.connect());

    assertThat(await(client.send("bob", "hello ✓"))).isEqualTo(SendResult.FORWARDED);

    JsonObject payload = server.next("message").getJsonObject("payload");
    SealedMessage sealed = SignalingFrames.sealed(payload).orElseThrow();
    assertThat(payload.getString("targetId")).isEqualTo("bob");
    assertThat(new String(BOB.open(sealed), StandardCharsets.UTF_8)).isEqualTo("hello ✓");
  }

  @Test
  void an_unknown_peer_cannot_be_written_to() {
    server.registering((socket, frame) -> withKey(socket, frame, null));
    await(client.connect());
    assertThatThrownBy(() -> await(client.send("bob", "hello")))
        .hasCauseInstanceOf(UnknownPeerException.class);
  }

  @Test
  void a_message_to_an_offline_peer_uses_its_known_key() {
    server.registering((socket, frame) -> {
      withKey(socket, frame, null);
      if (frame.getString("type").equals("message")) {
        write(socket, queuedForBob());
      }
    });
    await(known.remember("bob", BOB.publicKey()));
    await(client.connect());

    assertThat(await(client.send("bob", "later"))).isEqualTo(SendResult.QUEUED);
  }

  private static JsonObject queuedForBob() {
    return frame(
        "message_queued", new JsonObject().put("targetId", "bob").put("status", "offline"));
  }

  @Test
  void a_server_that_answers_out_of_order_is_understood_anyway() {
    server.registering((socket, frame) -> {
      boolean fence = frame.encode().contains("nobody-");
      withKey(socket, frame, null);
      if (fence) {
        write(socket, queuedForBob());
      }
    });
    await(known.remember("bob", BOB.publicKey()));
    await(client.connect());

    assertThat(await(client.send("bob", "later"))).isEqualTo(SendResult.QUEUED);
  }

  @Test
  void an_error_fails_the_send_that_caused_it() {
    server.registering((socket, frame) -> {
      withBob(socket, frame);
      if (frame.getString("type").equals("message")) {
        write(socket, error("INTERNAL_ERROR", "Failed to store message"));
      }
    });
    await(client.connect());

    assertThatThrownBy(() -> await(client.send("bob", "hello")))
        .hasMessageContaining("Failed to store message");
    assertThat(await(client.publicKey("bob"))).isEqualTo(BOB.publicKey());
  }

  @Test
  void a_changed_key_of_a_known_peer_stops_the_send() {
    server.registering((socket, frame) -> withKey(socket, frame, MALLORY));
    await(known.remember("bob", BOB.publicKey()));
    await(client.connect());
    assertThatThrownBy(() -> await(client.send("bob", "secret")))
        .hasCauseInstanceOf(KeyChangedException.class);
  }

  @Test
  void messages_questions_and_disconnects_reach_the_listener() {
    server.registering((_, _) -> {});
    await(client.connect());
    JsonObject message = forAlice("hi");

    server.push(frame("message", new JsonObject().put("message", message).put("fromId", "bob")));
    server.push(
        frame(
            "message",
            new JsonObject().put("message", message).put("fromId", "bob").put("timestamp", 5L)));
    JsonObject question = new JsonObject().put("text", "why?");
    server.push(
        frame(
            "server_question", new JsonObject().put("questionId", "q").put("question", question)));
    server.push(frame("peer_disconnected", new JsonObject().put("peerId", "bob")));

    assertThat(told.next(Incoming.class))
        .isEqualTo(new Incoming("bob", "hi", Optional.empty(), false));
    assertThat(told.next(Incoming.class).stored()).contains(Instant.ofEpochMilli(5));
    assertThat(told.next(Question.class)).isEqualTo(new Question("q", question));
    assertThat(told.next(SignalingRecorder.Gone.class).peer()).isEqualTo("bob");
  }

  private static JsonObject forAlice(String text) {
    SealedMessage sealed =
        ALICE.kem().publicKey().seal(text.getBytes(StandardCharsets.UTF_8), new SecureRandom());
    JsonObject sent = new JsonObject(SignalingFrames.message("alice", sealed, "1"));
    return sent.getJsonObject("payload").getJsonObject("message");
  }

  private static JsonObject delivery(String text) {
    return frame("message", new JsonObject().put("message", forAlice(text)).put("fromId", "bob"));
  }

  @Test
  void only_what_the_listener_has_taken_is_acknowledged() {
    server.registering((_, _) -> {});
    SignalingListener choosy =
        message ->
            message.text().equals("good")
                ? Future.succeededFuture()
                : Future.failedFuture("not now");
    SignalingOptions options =
        new SignalingOptions(
            server.options(), "alice", ALICE.signing(ProofAlgorithm.ED25519), ALICE.kem(), known);
    SignalingClient reader = SignalingClient.create(vertx, options, choosy);
    await(reader.connect());
    assertThat(server.next("register").getJsonObject("payload").getBoolean("acks")).isTrue();

    for (String text : List.of("bad", "good", "bad", "good")) {
      JsonObject delivery = delivery(text);
      delivery.getJsonObject("payload").put("ackId", text);
      server.push(delivery);
    }

    assertThat(server.next("ack").getJsonObject("payload").getString("ackId")).isEqualTo("good");
    assertThat(server.next("ack").getJsonObject("payload").getString("ackId")).isEqualTo("good");
    await(reader.close());
  }

  @Test
  void messages_sent_before_the_close_still_arrive() {
    JsonObject delivery = delivery("late");
    server.registering((socket, _) -> {
      write(socket, frame("discover", new JsonObject().put("peers", new JsonArray())));
      for (int i = 0; i < 50; i++) {
        write(socket, delivery);
      }
    });
    await(client.connect());
    await(client.discover().compose(_ -> client.close()));

    for (int i = 0; i < 50; i++) {
      assertThat(told.next(Incoming.class).text()).isEqualTo("late");
    }
  }

  /// More than the client reads ahead, and slower than servers wait for the end of a connection.
  @Test
  void messages_sent_before_the_close_arrive_at_a_slow_listener_too() {
    List<String> sent =
        IntStream.range(0, 300).mapToObj(number -> number + " ".repeat(10_000)).toList();
    List<String> stored = new CopyOnWriteArrayList<>();
    SignalingListener slow =
        message ->
            vertx
                .timer(10, TimeUnit.MILLISECONDS)
                .onSuccess(_ -> stored.add(message.text()))
                .mapEmpty();
    server.registering((socket, _) -> {
      write(socket, frame("discover", new JsonObject().put("peers", new JsonArray())));
      sent.forEach(text -> write(socket, delivery(text)));
    });
    SignalingClient reader =
        SignalingClient.create(
            vertx,
            new SignalingOptions(
                server.options(),
                "alice",
                ALICE.signing(ProofAlgorithm.ED25519),
                ALICE.kem(),
                known),
            slow);
    await(reader.connect());

    await(reader.discover().compose(_ -> reader.close()));

    assertThat(stored).isEqualTo(sent);
  }

  @Test
  void listing_peers_does_not_register() {
    server.script((socket, frame) -> {
      assertThat(frame.getString("type")).isEqualTo("discover");
      write(socket, frame("discover", new JsonObject().put("peers", new JsonArray().add("b"))));
    });
    assertThat(await(SignalingClient.discover(vertx, server.options()))).containsExactly("b");
  }

  @Test
  void a_server_of_the_other_protocol_is_recognized() {
    JsonObject l2ps = new JsonObject().put("code", "INVALID_MESSAGE").put("message", "Missing");
    server.script((socket, _) -> write(socket, frame("error", l2ps)));
    assertThatThrownBy(() -> await(client.connect()))
        .hasMessageContaining("this is an L2PS server; signaling has another port");
  }

  @Test
  void the_client_reconnects_and_pending_calls_continue() {
    AtomicBoolean cut = new AtomicBoolean();
    server.registering((socket, _) -> {
      if (cut.compareAndSet(false, true)) {
        socket.close();
      } else {
        JsonArray peers = new JsonArray().add("alice");
        write(socket, frame("discover", new JsonObject().put("peers", peers)));
      }
    });
    await(client.connect());
    assertThat(told.next(ConnectionState.class)).isEqualTo(ConnectionState.REGISTERED);

    var interrupted = client.discover();
    var waiting = client.discover();

    assertThatThrownBy(() -> await(interrupted)).hasMessageContaining("connection was lost");
    assertThat(told.next(ConnectionState.class)).isEqualTo(ConnectionState.LOST);
    assertThat(told.next(ConnectionState.class)).isEqualTo(ConnectionState.REGISTERED);
    assertThat(await(waiting)).containsExactly("alice");
  }

  @Test
  void an_unanswered_call_fails_and_the_client_reconnects() {
    server.registering((_, _) -> {});
    DemosOptions impatient =
        OptionsEditor.with(
            server.options(),
            "connectTimeout",
            Duration.ofSeconds(5),
            "callTimeout",
            Duration.ofMillis(300));
    SignalingClient hasty = client(impatient, ProofAlgorithm.ED25519);
    await(hasty.connect());
    assertThatThrownBy(() -> await(hasty.discover())).hasMessageContaining("the request timed out");
    server.next("register");
    server.next("register");
    await(hasty.close());
  }

  @Test
  void an_unresponsive_server_is_disconnected() {
    server.registering((socket, _) -> socket.pause());
    SignalingClient watchful =
        client(
            OptionsEditor.with(server.options(), "keepAlive", Duration.ofMillis(50)),
            ProofAlgorithm.ED25519);
    await(watchful.connect());
    server.next("register");
    server.sockets().forEach(ServerWebSocket::pause);
    server.next("register");
    await(watchful.close());
  }

  @Test
  void a_refused_answer_is_reported() {
    server.registering((socket, frame) -> {
      withBob(socket, frame);
      if (frame.getString("type").equals("peer_response")) {
        write(socket, error("INVALID_MESSAGE", "Unknown message type: peer_response"));
      }
    });
    await(client.connect());
    assertThatThrownBy(() -> await(client.answer("q", "because")))
        .hasMessageContaining("Unknown message type");
  }
}

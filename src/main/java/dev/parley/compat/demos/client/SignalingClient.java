package dev.parley.compat.demos.client;

import dev.parley.client.UntrustedResponseException;
import dev.parley.compat.demos.client.PeerKeys.PeerKey;
import dev.parley.compat.demos.client.SignalingListener.Incoming;
import dev.parley.compat.demos.client.SignalingListener.Question;
import dev.parley.compat.demos.client.SignalingListener.Unreadable;
import dev.parley.compat.demos.proof.KemPublicKey;
import dev.parley.compat.demos.proof.SealedMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// A client of a signaling server. Any thread may use it. Failures are [DemosException] if the
/// server refuses, [dev.parley.client.UnreachableException] if it does not respond,
/// [KeyChangedException] if it reports another key for a peer than before, [UnknownPeerException]
/// if there is no key for a peer.
///
/// The server cannot read the messages. But it could forge their senders, and the key of a peer to
/// whom this client writes for the first time.
public final class SignalingClient {

  /// The maximum text size: about the most that the original Demos client can read.
  public static final int MAX_TEXT_BYTES = 96 * 1024;

  private static final int FENCE_BYTES = 16;
  private static final int MAX_SENDER_LENGTH = 1_024;

  private final SignalingOptions options;
  private final SignalingListener listener;
  private final ReconnectingSession session;
  private final PeerKeys keys;
  private final SecureRandom random = new SecureRandom();

  private SignalingClient(Vertx vertx, SignalingOptions options, SignalingListener listener) {
    this.options = options;
    this.listener = listener;
    this.session = new ReconnectingSession(vertx, options.connection(), new Signaling());
    this.keys = new PeerKeys(session, options.known());
  }

  /// Creates a client; call [#connect] to use it.
  public static SignalingClient create(
      Vertx vertx, SignalingOptions options, SignalingListener listener) {
    return new SignalingClient(vertx, options, listener);
  }

  public String id() {
    return options.id();
  }

  /// Connects and registers. A connection that is lost later is restored automatically.
  public Future<Void> connect() {
    return session.connect();
  }

  /// The ids of all online clients, including this one.
  public Future<List<String>> discover() {
    return call(discovery());
  }

  /// Lists the online clients without registering, so no queued messages are delivered.
  public static Future<List<String>> discover(Vertx vertx, DemosOptions server) {
    UnregisteredConnection<List<String>> visit = new UnregisteredConnection<>(discovery());
    ReconnectingSession session = new ReconnectingSession(vertx, server, visit);
    return session
        .connect()
        .map(_ -> visit.answer())
        .recover(failure -> WrongServerException.recognize(failure, true))
        .eventually(session::close);
  }

  private static DemosCall<List<String>> discovery() {
    return new DemosCall.Single<>(
        SignalingFrames.discover(),
        frame -> DemosFrameReader.type(frame).equals("discover") || DemosFrameReader.isError(frame),
        frame -> DemosFrameReader.texts(DemosFrameReader.payload(frame), "peers"));
  }

  /// Fetches a peer's current key from the server, ignoring pinned keys.
  public Future<KemPublicKey> publicKey(String peer) {
    return keys.ask(peer).map(PeerKey::key);
  }

  /// Encrypts a text and sends it.
  ///
  /// @return the result, when the server has handled the message
  public Future<SendResult> send(String peer, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_TEXT_BYTES) {
      return Future.failedFuture(new IllegalArgumentException("a message has at most 96 KiB"));
    }
    return session.onLoop(() -> keys.find(peer)).compose(key -> send(peer, bytes, key));
  }

  private Future<SendResult> send(String peer, byte[] text, PeerKey key) {
    String id = fence();
    return session
        .compute(() -> SignalingFrames.message(peer, key.key().seal(text, random), id))
        .compose(frame -> call(new FencedCall(frame, peer, id, key.away())));
  }

  /// Responds to a server's question. Most servers reject the response.
  public Future<Void> answer(String question, Object response) {
    String frame = SignalingFrames.response(question, response);
    return call(new FencedCall(frame, "", fence(), false)).mapEmpty();
  }

  public Future<Void> close() {
    return session.close();
  }

  private <T> Future<T> call(DemosCall<T> call) {
    return session.call(() -> Future.succeededFuture(call));
  }

  private String fence() {
    byte[] bytes = new byte[FENCE_BYTES];
    random.nextBytes(bytes);
    return "nobody-" + HexFormat.of().formatHex(bytes);
  }

  private final class Signaling implements ReconnectingSession.Protocol {

    @Override
    public Future<Integer> register(ReconnectingSession.Registration registration) {
      keys.reconnected();
      return toSign(registration)
          .compose(message -> session.compute(() -> frame(message)))
          .compose(frame ->
              registration.ask(
                  new DemosCall.Single<>(
                      frame,
                      answer ->
                          DemosFrameReader.type(answer).equals("register")
                              || DemosFrameReader.isError(answer),
                      this::registered)))
          .recover(failure -> WrongServerException.recognize(failure, true));
    }

    /// Returns the bytes that a registration signs: the encryption key for a chosen name, as in the
    /// original client, or a challenge for a key id.
    private Future<byte[]> toSign(ReconnectingSession.Registration registration) {
      KemPublicKey key = options.kem().publicKey();
      if (!options.isKeyId()) {
        return Future.succeededFuture(key.encoded().toArray());
      }
      return registration
          .ask(challenge())
          .map(challenge -> SignalingFrames.challenged(challenge, key, options.id()))
          .recover(failure ->
              // Fall back to signing the key, since older servers issue no challenges.
              failure instanceof DemosException
                  ? Future.succeededFuture(key.encoded().toArray())
                  : Future.failedFuture(failure));
    }

    private DemosCall<String> challenge() {
      return new DemosCall.Single<>(
          SignalingFrames.challenge(),
          answer ->
              DemosFrameReader.type(answer).equals("register_challenge")
                  || DemosFrameReader.isError(answer),
          answer -> DemosFrameReader.text(DemosFrameReader.payload(answer), "challenge"));
    }

    private String frame(byte[] message) {
      KemPublicKey key = options.kem().publicKey();
      return SignalingFrames.register(options.id(), key, options.proof(), message);
    }

    /// Checks the registration response, and allows one request in flight, since responses have no
    /// request id.
    private int registered(JsonObject answer) {
      if (!Boolean.TRUE.equals(DemosFrameReader.payload(answer).getValue("success"))) {
        throw new UntrustedResponseException("it does not confirm the registration");
      }
      return 1;
    }

    @Override
    public Future<Void> pushed(JsonObject frame) {
      JsonObject payload = DemosFrameReader.payload(frame);
      switch (DemosFrameReader.type(frame)) {
        case "message" -> {
          return message(payload);
        }
        case "message_queued" -> listener.queued(DemosFrameReader.text(payload, "targetId"));
        case "server_question" ->
            listener.question(
                new Question(
                    DemosFrameReader.text(payload, "questionId"), payload.getValue("question")));
        case "peer_disconnected" -> {
          keys.left(DemosFrameReader.text(payload, "peerId"));
          listener.disconnected(DemosFrameReader.text(payload, "peerId"));
        }
        case "error" -> listener.error(DemosException.of(frame));
        default -> {}
      }
      return Future.succeededFuture();
    }

    private Future<Void> message(JsonObject payload) {
      String from = DemosFrameReader.text(payload, "fromId");
      boolean retained = !DemosFrameReader.text(payload, "ackId").isEmpty();
      Optional<SealedMessage> sealed = SignalingFrames.sealed(payload);
      if (from.length() > MAX_SENDER_LENGTH || sealed.isEmpty()) {
        return listener.unreadable(
            new Unreadable(from, "not encrypted in a format that this client knows", retained));
      }
      Optional<Instant> stored =
          DemosFrameReader.number(payload, "timestamp").map(Instant::ofEpochMilli);
      return session
          .compute(() -> options.kem().open(sealed.get()))
          .transform(opened ->
              opened.failed()
                  ? listener.unreadable(
                      new Unreadable(from, String.valueOf(opened.cause().getMessage()), retained))
                  : listener.message(
                      new Incoming(
                          from,
                          new String(opened.result(), StandardCharsets.UTF_8),
                          stored,
                          retained)));
    }

    @Override
    public void connection(ConnectionState state) {
      listener.connection(state);
    }
  }
}

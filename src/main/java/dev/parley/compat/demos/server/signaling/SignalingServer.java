package dev.parley.compat.demos.server.signaling;

import static dev.parley.compat.demos.server.signaling.ErrorType.INTERNAL_ERROR;
import static dev.parley.compat.demos.server.signaling.ErrorType.INVALID_MESSAGE;
import static dev.parley.compat.demos.server.signaling.ErrorType.PEER_NOT_FOUND;
import static dev.parley.compat.demos.server.signaling.ErrorType.REGISTRATION_REQUIRED;
import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.server.InvalidJson;
import dev.parley.compat.demos.server.Json;
import dev.parley.compat.demos.server.Socket;
import dev.parley.compat.demos.server.SocketHandler;
import dev.parley.compat.demos.server.signaling.RegisteredClients.Client;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Handles the requests of signaling clients.
final class SignalingServer implements SocketHandler {

  /// The namespace of this server's ids in the mail store.
  static final String REALM = "signaling";

  private static final int CHALLENGE_BYTES = 32;
  private static final int BYTES_PER_TOKEN = 4_096;
  private static final int COST_OF_DISK = 4;

  private final Vertx vertx;
  private final SignalingServices services;
  private final MailClient mail;
  private final SecureRandom random = new SecureRandom();
  private final RegisteredClients clients = new RegisteredClients();
  private final Map<Socket, SignalingSession> sessions = new HashMap<>();
  private final SignalingErrors replies;
  private final SignalingRegistration registrations;
  private final SignalingDelivery letters;
  private final DepartureNotices departures;

  SignalingServer(
      Vertx vertx, SignalingServices services, MailClient mail, WorkerExecutor workers) {
    this.vertx = vertx;
    this.services = services;
    this.mail = mail;
    this.replies = new SignalingErrors(services.clock());
    this.registrations = new SignalingRegistration(vertx, services, clients, mail, workers);
    this.letters = new SignalingDelivery(vertx, services.options(), clients, mail, replies);
    this.departures = new DepartureNotices(vertx, clients, sessions.values());
  }

  RegisteredClients clients() {
    return clients;
  }

  SignalingDelivery letters() {
    return letters;
  }

  SignalingErrors replies() {
    return replies;
  }

  @Override
  public void opened(Socket socket) {
    sessions.put(socket, new SignalingSession(vertx, socket));
  }

  @Override
  public void closed(Socket socket) {
    String id = requireNonNull(sessions.remove(socket)).id();
    if (id != null) {
      clients.remove(id);
      departures.of(id);
    }
  }

  @Override
  public Handled received(Socket socket, byte[] message) {
    SignalingSession session = requireNonNull(sessions.get(socket));
    try {
      Json data = Json.parse(message);
      if (data.isNull()) {
        throw INTERNAL_ERROR.because("null is not an object (evaluating 'data.type')");
      }
      Json.Members members = data.members("type", "payload");
      Json type = members.get("type");
      Json payload = members.get("payload");
      if (!type.isTruthy() || !payload.isTruthy()) {
        throw INVALID_MESSAGE.because("Invalid message format");
      }
      return received(session, type, payload);
    } catch (InvalidJson e) {
      return refuse(session, INTERNAL_ERROR.because("JSON Parse error: " + e.getMessage()));
    } catch (ErrorType.Refused refused) {
      return refuse(session, refused);
    }
  }

  private Handled received(SignalingSession session, Json type, Json payload) {
    String name = type.isText() ? type.text() : "";
    if (name.equals("ack") && session.receipts().usesClientAcks()) {
      session.receipts().acknowledged(payload.members("ackId").get("ackId"));
      return Handled.NOW;
    }
    return switch (name) {
      case "message" -> letters.post(session, payload);
      case "register" -> inOrder(session, () -> register(session, payload));
      case "discover" -> inOrder(session, () -> discover(session));
      case "request_public_key" -> inOrder(session, () -> sendKey(session, payload));
      case "register_challenge" -> inOrder(session, () -> challenge(session));
      case "debug_question" -> inOrder(session, () -> ask(session));
      default -> throw INVALID_MESSAGE.because("Unknown message type: " + type.shown());
    };
  }

  private Future<Void> register(SignalingSession session, Json payload) {
    return registrations
        .register(session, payload)
        .compose(client ->
            letters.welcome(client, () -> session.answer(ServerFrames.registered(client.id()))));
  }

  private Future<Void> discover(SignalingSession session) {
    byte[] listed = clients.listed();
    session.socket().charge(listed.length / BYTES_PER_TOKEN);
    session.answer(listed);
    return Future.succeededFuture();
  }

  private Future<Void> sendKey(SignalingSession session, Json payload) {
    String id =
        ClientNames.target(payload.members("targetId").get("targetId"), "Missing target ID");
    Client client = clients.get(id);
    if (client != null) {
      session.answer(ServerFrames.publicKey(id, client.publicKey()));
      return Future.succeededFuture();
    }
    if (!services.options().offlineKeys()) {
      throw notFound(id);
    }
    session.socket().charge(COST_OF_DISK);
    return mail.value(REALM, id)
        .recover(_ -> Future.failedFuture(INTERNAL_ERROR.because("Failed to retrieve public key")))
        .map(known -> sendStoredKey(session, id, known));
  }

  private @Nullable Void sendStoredKey(SignalingSession session, String id, Optional<Bytes> known) {
    Bytes key = known.orElseThrow(() -> notFound(id));
    session.answer(ServerFrames.keptPublicKey(id, KnownClient.decode(key).publicKey()));
    return null;
  }

  private Future<Void> challenge(SignalingSession session) {
    SignalingRegistration.requireFirst(session);
    byte[] challenge = new byte[CHALLENGE_BYTES];
    random.nextBytes(challenge);
    session.challenge(HexFormat.of().formatHex(challenge));
    session.answer(ServerFrames.challenge(requireNonNull(session.challenge())));
    return Future.succeededFuture();
  }

  private Future<Void> ask(SignalingSession session) {
    if (session.id() == null) {
      throw REGISTRATION_REQUIRED.because("You must register before sending debug messages");
    }
    session.answer(ServerFrames.question(UUID.randomUUID().toString()));
    return Future.succeededFuture();
  }

  private Handled refuse(SignalingSession session, ErrorType.Refused refused) {
    return inOrder(session, () -> Future.failedFuture(refused));
  }

  /// Responds to a request after the replies to the client's earlier messages.
  private Handled inOrder(SignalingSession session, Supplier<Future<Void>> answer) {
    Future<Void> answered = session.turns.behind(answer);
    return Handled.when(
        session
            .pushes()
            .during(
                answered.onFailure(failure ->
                    replies.refuse(session, failure, "Failed to complete the request"))));
  }

  private static ErrorType.Refused notFound(String id) {
    return PEER_NOT_FOUND.because("Target peer " + id + " not found");
  }
}

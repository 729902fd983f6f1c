package dev.parley.compat.demos.server.l2ps;

import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INVALID_MESSAGE;
import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.server.Json;
import dev.parley.compat.demos.server.Socket;
import dev.parley.compat.demos.server.SocketHandler;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles the requests of L2PS clients.
final class L2psServer implements SocketHandler {

  private static final Logger LOG = LoggerFactory.getLogger(L2psServer.class);

  private static final int LISTED_PER_TOKEN = 64;

  private final Vertx vertx;
  private final Map<String, Room> rooms = new LinkedHashMap<>();
  private final Map<Socket, L2psSession> sessions = new HashMap<>();
  private final L2psReplies answers;
  private final L2psRegistration registrations;
  private final L2psDelivery letters;
  final LongAdder errors = new LongAdder();

  L2psServer(Vertx vertx, L2psServices services, MailClient mail, WorkerExecutor workers) {
    this.vertx = vertx;
    L2psServerOptions options = services.options();
    answers = new L2psReplies(services.clock());
    options
        .networks()
        .forEach(network -> rooms.put(network.uid(), new Room(vertx, network, mail, answers)));
    Proofs proofs = new Proofs(services.clock(), mail, workers);
    registrations = new L2psRegistration(rooms, proofs, answers, options);
    letters = new L2psDelivery(mail, proofs, answers, options.offlineLimit());
  }

  L2psDelivery letters() {
    return letters;
  }

  /// The approximate number of connected addresses. Thread-safe.
  int present() {
    return rooms.values().stream().mapToInt(room -> room.addresses().size()).sum();
  }

  @Override
  public void opened(Socket socket) {
    sessions.put(socket, new L2psSession(vertx, socket));
  }

  @Override
  public void closed(Socket socket) {
    L2psSession session = requireNonNull(sessions.remove(socket));
    if (session.room() != null) {
      session.room().leave(session);
    }
  }

  @Override
  public Handled received(Socket socket, byte[] message) {
    L2psSession session = requireNonNull(sessions.get(socket));
    Request request;
    try {
      request = Request.read(message);
    } catch (L2psError refused) {
      return inOrder(session, null, () -> Future.failedFuture(refused));
    }
    try {
      return received(session, request);
    } catch (L2psError refused) {
      return inOrder(session, request.id(), () -> Future.failedFuture(refused));
    }
  }

  private Handled received(L2psSession session, Request request) {
    String type = request.requireType();
    if (type.equals("ack") && session.receipts().usesClientAcks()) {
      session.receipts().acknowledged(request.members("ackId").get("ackId"));
      return Handled.NOW;
    }
    return switch (type) {
      case "send" -> letters.post(session, request);
      case "register" ->
          inOrder(
              session,
              request.id(),
              () -> session.pushes().during(registrations.register(session, request)));
      case "history" -> inOrder(session, request.id(), () -> letters.history(session, request));
      case "discover" -> inOrder(session, request.id(), () -> discover(session, request));
      case "request_public_key" -> inOrder(session, request.id(), () -> sendKey(session, request));
      default -> throw request.unknownType();
    };
  }

  private Future<Void> discover(L2psSession session, Request request) {
    session.requireRegistered("Register before discovering peers");
    Collection<String> peers = requireNonNull(session.room()).addresses();
    session.socket().charge(peers.size() / LISTED_PER_TOKEN);
    session.socket().send(answers.discovered(request.id(), peers));
    return Future.succeededFuture();
  }

  private Future<Void> sendKey(L2psSession session, Request request) {
    session.requireRegistered("Register before requesting public keys");
    Json target = request.members("targetId").get("targetId");
    if (!L2psDelivery.isText(target)) {
      throw INVALID_MESSAGE.because("Missing targetId");
    }
    String address = PeerKey.canonical(target.text());
    String asked = address == null ? target.shown() : address;
    boolean isThere = requireNonNull(session.room()).member(address) != null;
    session.socket().send(answers.publicKey(request.id(), asked, isThere ? address : null));
    return Future.succeededFuture();
  }

  /// Responds to a request after the replies to the client's earlier messages.
  private Handled inOrder(
      L2psSession session, @Nullable Bytes requestId, Supplier<Future<Void>> answer) {
    Future<Void> answered = session.turns.behind(answer);
    return Handled.when(
        answered.onFailure(failure -> {
          if (!(failure instanceof L2psError)) {
            LOG.debug("demos l2ps request failed reason=\"{}\"", failure.toString());
          }
          errors.increment();
          session.socket().send(answers.error(L2psError.of(failure), requestId));
        }));
  }
}

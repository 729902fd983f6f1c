package dev.parley.compat.demos.server.l2ps;

import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INVALID_MESSAGE;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INVALID_PROOF;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.L2PS_NOT_FOUND;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.RATE_LIMITED;
import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.proof.InvalidProof;
import dev.parley.compat.demos.server.DeliveryReceipts;
import dev.parley.compat.demos.server.Json;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers clients in networks.
final class L2psRegistration {

  private static final Logger LOG = LoggerFactory.getLogger(L2psRegistration.class);

  private static final int NORMAL = 1000;

  /// The cost of a registration in the rate limit, in messages.
  private static final int COST = 20;

  private static final int NOTIFIED_PER_TOKEN = 8;

  private final Map<String, Room> rooms;
  private final Proofs proofs;
  private final L2psReplies answers;
  private final L2psServerOptions options;

  L2psRegistration(
      Map<String, Room> rooms, Proofs proofs, L2psReplies answers, L2psServerOptions options) {
    this.rooms = rooms;
    this.proofs = proofs;
    this.answers = answers;
    this.options = options;
  }

  Future<Void> register(L2psSession session, Request request) {
    Json.Members members = request.members("publicKey", "l2psUid", "proof", DeliveryReceipts.ACKS);
    Json key = members.get("publicKey");
    Json uid = members.get("l2psUid");
    Json proof = members.get("proof");
    if (!L2psDelivery.isText(key) || !L2psDelivery.isText(uid) || !L2psDelivery.isText(proof)) {
      throw INVALID_MESSAGE.because("Missing publicKey, l2psUid, or proof");
    }
    String address = PeerKey.registrable(key.text());
    if (address == null) {
      throw INVALID_MESSAGE.because("Invalid publicKey format (expected hex)");
    }
    Room room = rooms.get(uid.text());
    if (room == null) {
      throw notFound(uid.shown());
    }
    long delay = session.socket().registrationDelay(options.registrationsPerMinute());
    if (delay > 0) {
      throw RATE_LIMITED.because("Too many registrations, try again later", delay);
    }
    session.socket().charge(COST + room.addresses().size() / NOTIFIED_PER_TOKEN);
    boolean acknowledges = members.get(DeliveryReceipts.ACKS).isTruthy();
    return proofs
        .signed(address, texts(request, room, key.text()), proof.text())
        .recover(failure -> Future.failedFuture(explained(failure)))
        .compose(_ -> permitted(request, room, address))
        .onSuccess(_ -> welcome(session, request, room, address, acknowledges));
  }

  /// Returns the texts that a registration may sign: the current form, and a legacy one without the
  /// network.
  private static List<String> texts(Request request, Room room, String key) {
    String signed = key + ":" + request.timestampText();
    return List.of("register:" + room.network().uid() + ":" + signed, "register:" + signed);
  }

  private static Throwable explained(Throwable failure) {
    return failure instanceof InvalidProof invalid
        ? INVALID_PROOF.because("Proof verification error: " + invalid.getMessage())
        : failure;
  }

  private Future<Void> permitted(Request request, Room room, String address) {
    if (!proofs.isFresh(request)) {
      throw INVALID_PROOF.because(
          "Proof verification error: the timestamp is too far from the server's time");
    }
    if (!room.network().takes(address)) {
      LOG.debug("demos l2ps refused stranger network={}", room.network().uid());
      throw notFound(room.network().uid());
    }
    return proofs.firstUse(room.realm(), address, request);
  }

  private void welcome(
      L2psSession session, Request request, Room room, String address, boolean acknowledges) {
    if (!session.socket().isOpen()) {
      return;
    }
    boolean stays =
        session.room() == room && requireNonNull(session.member()).address().equals(address);
    if (!stays && session.room() != null) {
      session.room().leave(session);
    }
    session.receipts().useClientAcks(acknowledges);
    boolean isNew = room.join(session, address);
    if (options.newestWins()) {
      closeOthers(session);
    }
    Collection<String> others =
        room.addresses().stream().filter(other -> !other.equals(address)).toList();
    session.socket().send(answers.registered(request.id(), address, room.network().uid(), others));
    if (isNew) {
      room.sendToOthers(address, answers.joined(address));
    }
    requireNonNull(session.member()).delivery().start();
  }

  private static void closeOthers(L2psSession session) {
    for (L2psSession other : List.copyOf(requireNonNull(session.member()).sessions())) {
      if (other != session) {
        requireNonNull(other.room()).leave(other);
        other.socket().finish(NORMAL);
      }
    }
  }

  private static L2psError notFound(String uid) {
    return L2PS_NOT_FOUND.because("L2PS network " + uid + " not found");
  }
}

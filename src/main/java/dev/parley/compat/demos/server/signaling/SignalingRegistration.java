package dev.parley.compat.demos.server.signaling;

import static dev.parley.compat.demos.server.signaling.ErrorType.CLIENT_ID_TAKEN;
import static dev.parley.compat.demos.server.signaling.ErrorType.INTERNAL_ERROR;
import static dev.parley.compat.demos.server.signaling.ErrorType.INVALID_MESSAGE;
import static dev.parley.compat.demos.server.signaling.ErrorType.INVALID_PROOF;
import static dev.parley.compat.demos.server.signaling.ErrorType.INVALID_PUBLIC_KEY;

import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.server.DeliveryReceipts;
import dev.parley.compat.demos.server.Json;
import dev.parley.compat.demos.server.signaling.RegisteredClients.Client;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers clients. Proofs are verified on worker threads; if two clients want the same id, the
/// first verified one gets it.
final class SignalingRegistration {

  private static final Logger LOG = LoggerFactory.getLogger(SignalingRegistration.class);

  private static final long PROOF_MS = 30_000;

  /// The maximum length of a chosen id. A longer one must be the hex of the registering key.
  private static final int MAX_CHOSEN_ID = 256;

  /// The cost of a registration in the rate limit, in messages.
  private static final int COST = 20;

  private static final int ED25519_KEY = 32;

  private static final String FAILED = "Failed to complete registration";

  private record Wanted(
      SignalingSession session,
      String id,
      Bytes publicKey,
      SignedProof proof,
      boolean acknowledges) {

    KnownClient known() {
      return new KnownClient(proof.isForChallenge(), proof.fingerprint(), publicKey);
    }
  }

  private final Vertx vertx;
  private final SignalingServerOptions options;
  private final RegisteredClients clients;
  private final MailClient mail;
  private final WorkerExecutor workers;
  private final Map<String, Future<?>> turns = new HashMap<>();

  SignalingRegistration(
      Vertx vertx,
      SignalingServices services,
      RegisteredClients clients,
      MailClient mail,
      WorkerExecutor workers) {
    this.vertx = vertx;
    this.options = services.options();
    this.clients = clients;
    this.mail = mail;
    this.workers = workers;
  }

  /// Registers a client, or fails with the error response.
  Future<Client> register(SignalingSession session, Json payload) {
    session.socket().charge(COST);
    Wanted wanted;
    try {
      wanted = read(session, payload);
    } catch (ErrorType.Refused refused) {
      return Future.failedFuture(refused);
    }
    return verified(wanted).compose(_ -> registerInOrder(wanted));
  }

  private Wanted read(SignalingSession session, Json payload) {
    Json.Members members =
        payload.members("clientId", "publicKey", "verification", DeliveryReceipts.ACKS);
    Json id = members.get("clientId");
    Json key = members.get("publicKey");
    Json verification = members.get("verification");
    if (!ClientNames.isOne(id, Letter.MAX_NAME_BYTES)
        || !key.isTruthy()
        || !verification.isTruthy()) {
      throw INVALID_MESSAGE.because("Invalid message schema");
    }
    requireFirst(session);
    String clientId = id.text();
    requireFree(clientId);
    byte[] bytes = KeyBytes.of(key);
    if (bytes == null) {
      throw INVALID_PUBLIC_KEY.because("Invalid public key format");
    }
    SignedProof proof = proof(verification);
    requireOwn(clientId, proof);
    requireStrict(session, proof);
    if (!proof.covers(clientId, bytes, session.challenge())) {
      throw INVALID_PROOF.because("Invalid proof");
    }
    return new Wanted(
        session, clientId, key.raw(), proof, members.get(DeliveryReceipts.ACKS).isTruthy());
  }

  private static SignedProof proof(Json verification) {
    try {
      return SignedProof.read(verification);
    } catch (IllegalArgumentException e) {
      LOG.debug("demos registration refused reason=\"{}\"", e.getMessage());
      throw INTERNAL_ERROR.because(FAILED);
    }
  }

  /// Throws if the connection has already registered.
  static void requireFirst(SignalingSession session) {
    if (session.id() != null) {
      throw INVALID_MESSAGE.because("This connection has registered already");
    }
  }

  private static void requireOwn(String id, SignedProof proof) {
    boolean isOwn = id.equalsIgnoreCase(KeyId.of(proof.key()));
    if (id.length() > MAX_CHOSEN_ID && !isOwn) {
      throw INVALID_MESSAGE.because(
          "Client ID must be at most " + MAX_CHOSEN_ID + " characters, or the signing key");
    }
    if (KeyId.isOne(id) && !isOwn) {
      throw INVALID_PROOF.because("Invalid proof");
    }
  }

  private void requireStrict(SignalingSession session, SignedProof proof) {
    if (!options.isStrict()) {
      return;
    }
    if (session.challenge() == null) {
      throw INVALID_PROOF.because("Registration challenge required");
    }
    if (proof.algorithm() != ProofAlgorithm.ED25519
        || proof.key().length != ED25519_KEY
        || !proof.isForChallenge()) {
      throw INVALID_PROOF.because("Invalid proof");
    }
  }

  private Future<Void> verified(Wanted wanted) {
    Promise<Void> verified = Promise.promise();
    long timeoutTimer =
        vertx.setTimer(PROOF_MS, _ -> verified.tryFail(INTERNAL_ERROR.because(FAILED)));
    workers
        .executeBlocking(() -> verified.future().isComplete() || wanted.proof().holds(), false)
        .onComplete(answer -> {
          vertx.cancelTimer(timeoutTimer);
          if (answer.failed()) {
            LOG.debug("demos proof not verified reason=\"{}\"", answer.cause().getMessage());
            verified.tryFail(INTERNAL_ERROR.because(FAILED));
          } else if (answer.result()) {
            verified.tryComplete();
          } else {
            verified.tryFail(INVALID_PROOF.because("Invalid proof"));
          }
        });
    return verified.future();
  }

  /// Serializes concurrent registrations of one id.
  private Future<Client> registerInOrder(Wanted wanted) {
    Future<?> before = turns.getOrDefault(wanted.id(), Future.succeededFuture());
    Future<Client> mine = before.transform(_ -> admit(wanted));
    turns.put(wanted.id(), mine);
    return mine.onComplete(_ -> turns.remove(wanted.id(), mine));
  }

  private Future<Client> admit(Wanted wanted) {
    requireFree(wanted.id());
    KnownClient registering = wanted.known();
    return mail.value(SignalingServer.REALM, wanted.id())
        .compose(known -> permitted(wanted.id(), known, registering))
        .compose(_ -> mail.setValue(SignalingServer.REALM, wanted.id(), registering.encoded()))
        .recover(failure -> Future.failedFuture(explained(failure)))
        .map(_ -> {
          Client client = new Client(wanted.id(), wanted.publicKey(), wanted.session());
          wanted.session().receipts().useClientAcks(wanted.acknowledges());
          clients.add(client);
          return client;
        });
  }

  /// Prevents mailbox takeover: while messages are queued for an id, only its last key can register
  /// it.
  private Future<Void> permitted(String id, Optional<Bytes> known, KnownClient registering) {
    if (known.isEmpty() || KnownClient.decode(known.get()).mayBe(registering)) {
      return Future.succeededFuture();
    }
    return mail.waiting(SignalingServer.REALM, id, 0, 1)
        .compose(letters ->
            letters.isEmpty() ? Future.succeededFuture() : Future.failedFuture(taken(id)));
  }

  private static Throwable explained(Throwable failure) {
    return failure instanceof ErrorType.Refused ? failure : INTERNAL_ERROR.because(FAILED);
  }

  private void requireFree(String id) {
    if (clients.has(id)) {
      throw taken(id);
    }
  }

  private static ErrorType.Refused taken(String id) {
    return CLIENT_ID_TAKEN.because("Client ID " + id + " is already taken");
  }
}

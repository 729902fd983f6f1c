package dev.parley.compat.demos.server.l2ps;

import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INTERNAL_ERROR;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INVALID_MESSAGE;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.INVALID_PROOF;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.L2PS_BACKLOG_FULL;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.L2PS_SUBMIT_FAILED;
import static dev.parley.compat.demos.server.l2ps.L2psError.Code.QUEUE_FULL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.compat.demos.server.Json;
import dev.parley.compat.demos.server.OrderedReplies;
import dev.parley.compat.demos.server.SocketHandler.Handled;
import dev.parley.node.bus.Refusal;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores each message, then delivers it to connected recipients, and reads the history. Messages
/// of one socket are stored in parallel and answered in order.
final class L2psDelivery {

  private static final Logger LOG = LoggerFactory.getLogger(L2psDelivery.class);

  /// The maximum number of in-flight writes per socket.
  private static final int MAX_POSTING = 128;

  /// The limit on in-flight writes of all sockets, beyond which each socket may have only one.
  private static final int MANY_POSTING = 8_192;

  private static final int MAX_CIPHERTEXT = 131_072;
  private static final int MAX_HASH = 2_048;
  private static final int DEFAULT_PAGE = 50;
  private static final int MAX_PAGE = 200;

  private static final long RETRY_MS = 10_000;

  /// The cost of a history page in the rate limit, in messages.
  private static final int COST = 8;

  private final MailClient mail;
  private final Proofs proofs;
  private final L2psReplies answers;
  private final int offlineLimit;
  private int posting;
  final LongAdder forwarded = new LongAdder();
  final LongAdder queued = new LongAdder();

  L2psDelivery(MailClient mail, Proofs proofs, L2psReplies answers, int offlineLimit) {
    this.mail = mail;
    this.proofs = proofs;
    this.answers = answers;
    this.offlineLimit = offlineLimit;
  }

  /// A message that is being stored and delivered.
  private record Mailing(
      L2psSession sender,
      Room room,
      Letter letter,
      boolean away,
      Request request,
      OrderedReplies.Place place) {}

  Handled post(L2psSession sender, Request request) {
    Mailing mailing = mailing(sender, request);
    Member recipient = mailing.room().member(mailing.letter().to());
    posting++;
    if (recipient != null && mailing.away()) {
      recipient.markLive(mailing.letter());
    }
    int quota = recipient == null ? offlineLimit : Integer.MAX_VALUE;
    Future<Void> settled =
        mail.post(mailing.letter(), mailing.away(), quota)
            .onComplete(_ -> posting--)
            .onComplete(answer -> unmarkUnlessQueued(mailing, recipient, answer))
            .recover(failure -> Future.failedFuture(explained(failure)))
            .compose(posted -> settle(mailing, posted))
            .onFailure(failure -> refuse(mailing, failure));
    Future<Void> done =
        mailing.away() ? settled : mailing.room().order.decide(mailing.letter().to(), settled);
    done.onComplete(_ -> mailing.place().leave());
    boolean more = sender.turns.size() < MAX_POSTING && posting < MANY_POSTING;
    return more ? new Handled(Future.succeededFuture(), done) : Handled.when(done);
  }

  private static void unmarkUnlessQueued(
      Mailing mailing, @Nullable Member recipient, AsyncResult<PostResult> answer) {
    boolean isKept = answer.succeeded() && answer.result().kind() == PostResult.Kind.KEPT;
    if (recipient != null && mailing.away() && !isKept) {
      recipient.unmarkLive(mailing.letter());
    }
  }

  private static Mailing mailing(L2psSession sender, Request request) {
    sender.requireRegistered("Register before sending");
    Json.Members members = request.members("to", "encrypted", "messageHash");
    Json to = members.get("to");
    Json encrypted = members.get("encrypted");
    Json hash = members.get("messageHash");
    if (!isText(to) || !encrypted.isTruthy() || !isText(hash)) {
      throw INVALID_MESSAGE.because("Missing to, encrypted, or messageHash");
    }
    requireEncrypted(encrypted);
    String recipient = requireKey(to);
    requireHash(hash);
    Room room = sender.room();
    String address = requireNonNull(sender.member()).address();
    if (recipient.equals(address)) {
      throw INVALID_MESSAGE.because("Cannot send message to yourself");
    }
    try {
      Letter letter =
          new Letter(
              requireNonNull(room).realm(), address, recipient, hash.text(), encrypted.raw());
      Member there = room.member(recipient);
      boolean away = there == null || there.requiresQueue();
      return new Mailing(sender, room, letter, away, request, sender.turns.take());
    } catch (MalformedException e) {
      throw INVALID_MESSAGE.because("Invalid messageHash: " + e.getMessage());
    }
  }

  private static void requireEncrypted(Json encrypted) {
    Json.Members members = encrypted.members("ciphertext", "nonce");
    Json ciphertext = members.get("ciphertext");
    if (!isText(ciphertext) || !isText(members.get("nonce"))) {
      throw INVALID_MESSAGE.because("Encrypted payload must have ciphertext and nonce");
    }
    if (ciphertext.length() > MAX_CIPHERTEXT && ciphertext.text().length() > MAX_CIPHERTEXT) {
      throw INVALID_MESSAGE.because("Ciphertext too large (max " + MAX_CIPHERTEXT + " bytes)");
    }
  }

  /// Whether a JSON value is a non-empty string.
  static boolean isText(Json member) {
    return member.isText() && member.isTruthy();
  }

  private static String requireKey(Json spelled) {
    String key = PeerKey.canonical(spelled.text());
    if (key == null) {
      throw INVALID_MESSAGE.because("Invalid key format (expected hex)");
    }
    return key;
  }

  private static void requireHash(Json hash) {
    if (hash.length() > 6 * MAX_HASH || hash.text().getBytes(UTF_8).length > MAX_HASH) {
      throw INVALID_MESSAGE.because("messageHash too large (max " + MAX_HASH + " bytes)");
    }
  }

  private static Throwable explained(Throwable failure) {
    LOG.debug("demos letter not stored reason=\"{}\"", failure.getMessage());
    return Refusal.of(failure) == Refusal.OVERLOADED
        ? L2PS_BACKLOG_FULL.because("The server is busy, try again later", RETRY_MS)
        : INTERNAL_ERROR.because("Internal server error");
  }

  private Future<Void> settle(Mailing mailing, PostResult posted) {
    return switch (requireNonNull(posted.kind())) {
      case KEPT -> mailing.away() ? kept(mailing, posted) : deliver(mailing, posted);
      case REPEATED -> {
        answer(mailing, posted.waits(), true);
        yield Future.succeededFuture();
      }
      case OVER_QUOTA ->
          Future.failedFuture(L2PS_SUBMIT_FAILED.because("Offline message limit reached"));
      case BOX_FULL ->
          Future.failedFuture(QUEUE_FULL.because("Too many messages wait for this recipient"));
    };
  }

  /// Completes the send of a message that was stored in the offline queue.
  private Future<Void> kept(Mailing mailing, PostResult posted) {
    Member recipient = mailing.room().member(mailing.letter().to());
    if (recipient != null) {
      recipient.delivery().onNewMessage(posted.sequence());
    }
    answer(mailing, recipient == null, false);
    return Future.succeededFuture();
  }

  /// Delivers a stored message whose recipient was connected when it arrived.
  private Future<Void> deliver(Mailing mailing, PostResult posted) {
    Letter letter = mailing.letter();
    Member recipient = mailing.room().member(letter.to());
    if (recipient == null || recipient.requiresQueue() || !recipient.hasRoomFor(letter)) {
      if (recipient != null) {
        recipient.markLive(letter);
      }
      return toQueue(mailing, posted).compose(_ -> kept(mailing, posted));
    }
    recipient
        .sendDirectly(answers.message(letter.from(), letter.content(), letter.hash(), false, null))
        .onFailure(_ -> deliverLater(mailing, posted));
    answer(mailing, false, false);
    return Future.succeededFuture();
  }

  private Future<Void> toQueue(Mailing mailing, PostResult posted) {
    Letter letter = mailing.letter();
    return mailing.room().order.move(letter.to(), mail.enqueue(letter, posted));
  }

  /// Queues a message whose recipient disconnected before confirming it.
  private void deliverLater(Mailing mailing, PostResult posted) {
    toQueue(mailing, posted)
        .onSuccess(_ -> {
          Member back = mailing.room().member(mailing.letter().to());
          if (back != null) {
            back.delivery().onNewMessage(posted.sequence());
          }
        })
        .onFailure(lost -> LOG.warn("demos letter lost reason=\"{}\"", lost.getMessage()));
  }

  private void answer(Mailing mailing, boolean isQueued, boolean duplicate) {
    if (!duplicate) {
      (isQueued ? queued : forwarded).increment();
    }
    String hash = mailing.letter().hash();
    byte[] frame = answers.accepted(mailing.request().id(), hash, isQueued, duplicate);
    mailing.place().answer(() -> mailing.sender().socket().send(frame));
  }

  private void refuse(Mailing mailing, Throwable failure) {
    byte[] frame = answers.error(L2psError.of(failure), mailing.request().id());
    mailing.place().answer(() -> mailing.sender().socket().send(frame));
  }

  Future<Void> history(L2psSession session, Request request) {
    session.requireRegistered("Register first");
    Json.Members members = request.members("peerKey", "before", "limit", "proof");
    Json peer = members.get("peerKey");
    Json proof = members.get("proof");
    if (!isText(peer) || !isText(proof)) {
      throw INVALID_MESSAGE.because("Missing peerKey or proof");
    }
    String other = requireKey(peer);
    int limit = Request.limit(members.get("limit"), DEFAULT_PAGE, MAX_PAGE);
    long before = Request.before(members.get("before"));
    String own = requireNonNull(session.member()).address();
    String text = "history:" + peer.text() + ":" + request.timestampText();
    Room room = session.room();
    session.socket().charge(COST);
    return proofs
        .signed(own, List.of(text), proof.text())
        .recover(failure -> Future.failedFuture(historyRefusal(failure)))
        .compose(_ -> page(session, requireNonNull(room), own, other, request, before, limit));
  }

  private Future<Void> page(
      L2psSession session,
      Room room,
      String own,
      String other,
      Request request,
      long before,
      int limit) {
    if (!proofs.isFresh(request)) {
      throw INVALID_PROOF.because("Proof verification error");
    }
    Json beforeId = request.members("beforeId").get("beforeId");
    session.socket().charge(limit);
    return mail.history(
            room.realm(),
            own,
            other,
            before == 0 ? Long.MAX_VALUE : before,
            before > 0 && beforeId.isText() ? beforeId.text() : null,
            limit)
        .map(page -> {
          byte[] frame = answers.history(request.id(), room.network().uid(), page);
          session.socket().send(frame);
          return null;
        });
  }

  private static Throwable historyRefusal(Throwable failure) {
    return INVALID_PROOF.because(
        failure instanceof L2psError ? "History proof failed" : "Proof verification error");
  }
}

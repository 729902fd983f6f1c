package dev.parley.compat.demos.server.signaling;

import static dev.parley.compat.demos.server.signaling.ErrorType.INTERNAL_ERROR;
import static dev.parley.compat.demos.server.signaling.ErrorType.INVALID_MESSAGE;
import static dev.parley.compat.demos.server.signaling.ErrorType.PEER_NOT_FOUND;
import static dev.parley.compat.demos.server.signaling.ErrorType.REGISTRATION_REQUIRED;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.compat.demos.bus.WaitingLetter;
import dev.parley.compat.demos.server.DeliveryOrder;
import dev.parley.compat.demos.server.Json;
import dev.parley.compat.demos.server.OrderedReplies;
import dev.parley.compat.demos.server.QueueDelivery;
import dev.parley.compat.demos.server.SocketHandler.Handled;
import dev.parley.compat.demos.server.signaling.RegisteredClients.Client;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores each message, then delivers it: at once, or when the recipient returns. Messages of one
/// socket are stored in parallel and answered in order.
final class SignalingDelivery {

  private static final Logger LOG = LoggerFactory.getLogger(SignalingDelivery.class);

  /// The maximum number of in-flight writes per socket.
  private static final int MAX_POSTING = 128;

  /// The limit on in-flight writes of all sockets, beyond which each socket may have only one.
  private static final int MANY_POSTING = 8_192;

  private static final int MAX_MESSAGE_ID = 256;

  private static final String MISSING = "Missing required message fields";

  /// The maximum number of live messages queued behind a connected recipient's backlog, beyond the
  /// senders' quotas.
  private static final int MAX_BEHIND = 500;

  private final Vertx vertx;
  private final SignalingServerOptions options;
  private final RegisteredClients clients;
  private final MailClient mail;
  private final SignalingErrors replies;

  private final DeliveryOrder order = new DeliveryOrder();

  private int posting;
  final LongAdder forwarded = new LongAdder();
  final LongAdder queued = new LongAdder();

  SignalingDelivery(
      Vertx vertx,
      SignalingServerOptions options,
      RegisteredClients clients,
      MailClient mail,
      SignalingErrors replies) {
    this.vertx = vertx;
    this.options = options;
    this.clients = clients;
    this.mail = mail;
    this.replies = replies;
  }

  /// A message that is being stored and delivered.
  private record Mailing(
      SignalingSession sender,
      Letter letter,
      boolean away,
      @Nullable String messageId,
      OrderedReplies.Place place) {}

  Handled post(SignalingSession sender, Json payload) {
    Json.Members members = payload.members("targetId", "message", "messageId");
    String messageId = messageId(members.get("messageId"));
    try {
      return post(mailing(sender, members, messageId));
    } catch (ErrorType.Refused refused) {
      return Handled.when(
          sender.turns.behind(() -> {
            replies.refuse(sender, refused, messageId);
            return Future.succeededFuture();
          }));
    }
  }

  /// Reads a new client's offline queue before confirming its registration, so that a client with
  /// an empty queue receives new messages directly.
  Future<Void> welcome(Client client, Runnable registered) {
    client.delivery =
        new QueueDelivery(
            vertx,
            mail,
            order,
            SignalingServer.REALM,
            client.id(),
            new QueueDelivery.Recipient() {
              @Override
              public boolean isConnected() {
                return client.session().socket().isOpen();
              }

              @Override
              public List<Future<Void>> send(List<WaitingLetter> letters) {
                return client.session().deliver(letters);
              }
            });
    return client.delivery.start().onComplete(_ -> registered.run());
  }

  private Mailing mailing(
      SignalingSession sender, Json.Members members, @Nullable String messageId) {
    Json message = members.get("message");
    if (!message.isTruthy()) {
      throw INVALID_MESSAGE.because(MISSING);
    }
    String to = ClientNames.target(members.get("targetId"), MISSING);
    if (sender.id() == null) {
      throw REGISTRATION_REQUIRED.because("You must register before sending messages");
    }
    if (options.isStrict() && !clients.has(to) && !KeyId.isStrict(to)) {
      throw PEER_NOT_FOUND.because("Recipient is offline and cannot receive queued messages");
    }
    try {
      Letter letter = new Letter(SignalingServer.REALM, sender.id(), to, "", message.raw());
      return new Mailing(sender, letter, isAway(clients.get(to)), messageId, sender.turns.take());
    } catch (MalformedException _) {
      throw INTERNAL_ERROR.because("Failed to store message");
    }
  }

  /// Whether messages must be queued: the recipient is offline or too slow, or it acknowledges
  /// messages.
  private static boolean isAway(@Nullable Client target) {
    return target == null
        || target.delivery.late() >= MAX_BEHIND
        || target.session().receipts().usesClientAcks();
  }

  private int quota(String to) {
    return options.offlineLimit() + (clients.has(to) ? MAX_BEHIND : 0);
  }

  private Handled post(Mailing mailing) {
    posting++;
    Future<Void> settled =
        mail.post(mailing.letter(), mailing.away(), quota(mailing.letter().to()))
            .onComplete(_ -> posting--)
            .transform(answer -> settle(mailing, answer));
    Future<Void> done = mailing.away() ? settled : order.decide(mailing.letter().to(), settled);
    done.onComplete(_ -> mailing.place().leave());
    boolean more = mailing.sender().turns.size() < MAX_POSTING && posting < MANY_POSTING;
    return more ? new Handled(Future.succeededFuture(), done) : Handled.when(done);
  }

  private Future<Void> settle(Mailing mailing, AsyncResult<PostResult> answer) {
    if (answer.failed()) {
      LOG.debug("demos message not stored reason=\"{}\"", answer.cause().getMessage());
      refuse(
          mailing, mailing.away() ? "Failed to store offline message" : "Failed to store message");
      return Future.succeededFuture();
    }
    PostResult posted = answer.result();
    switch (requireNonNull(posted.kind())) {
      case KEPT, REPEATED -> {
        return mailing.away() ? kept(mailing, posted) : deliver(mailing, posted);
      }
      case OVER_QUOTA ->
          refuse(
              mailing,
              String.format(
                  Locale.ROOT,
                  "Offline message limit reached (%d messages). Please wait for recipient to come online.",
                  options.offlineLimit()));
      default -> refuse(mailing, "Failed to store offline message");
    }
    return Future.succeededFuture();
  }

  /// Completes the send of a message that was stored in the offline queue.
  private Future<Void> kept(Mailing mailing, PostResult posted) {
    Client target = clients.get(mailing.letter().to());
    if (target == null) {
      queued.increment();

      answer(mailing, ServerFrames.queued(mailing.letter().to(), mailing.messageId()));
    } else {
      forwarded.increment();
      acknowledge(mailing, posted);
      target.delivery.onNewMessage(posted.sequence());
    }
    return Future.succeededFuture();
  }

  /// Delivers a stored message whose recipient was connected when it arrived.
  private Future<Void> deliver(Mailing mailing, PostResult posted) {
    Letter letter = mailing.letter();
    Client target = clients.get(letter.to());
    if (target == null || isBehind(target, letter)) {
      if (target != null) {
        target.delivery.addLate();
      }
      return toQueue(letter, posted).transform(answer -> missed(mailing, posted, answer));
    }
    forwarded.increment();
    target
        .session()
        .receipts()
        .sendDirectly(ServerFrames.message(letter.content(), letter.from()))
        .onFailure(_ -> deliverLater(letter, posted));
    acknowledge(mailing, posted);
    return Future.succeededFuture();
  }

  private static boolean isBehind(Client target, Letter letter) {
    return target.delivery.isBehind()
        || !target.session().receipts().haveRoom(letter.content().length());
  }

  private Future<Void> missed(Mailing mailing, PostResult posted, AsyncResult<Void> answer) {
    if (answer.failed()) {
      refuse(mailing, "Failed to store message");
      return Future.succeededFuture();
    }
    return kept(mailing, posted);
  }

  private Future<Void> toQueue(Letter letter, PostResult posted) {
    return order.move(letter.to(), mail.enqueue(letter, posted));
  }

  /// Queues a message whose recipient disconnected before confirming it.
  private void deliverLater(Letter letter, PostResult posted) {
    toQueue(letter, posted)
        .onSuccess(_ -> {
          Client back = clients.get(letter.to());
          if (back != null) {
            back.delivery.onNewMessage(posted.sequence());
          }
        })
        .onFailure(lost -> LOG.warn("demos message lost reason=\"{}\"", lost.getMessage()));
  }

  private void acknowledge(Mailing mailing, PostResult posted) {
    if (mailing.messageId() != null) {
      answer(
          mailing, ServerFrames.sent(mailing.letter().to(), mailing.messageId(), posted.timeMs()));
    }
  }

  /// Replies to a send. Without a message id the reply is delayed, since the common Demos client
  /// would mistake it for the response to its next request.
  private static void answer(Mailing mailing, byte[] frame) {
    SignalingSession sender = mailing.sender();
    mailing
        .place()
        .answer(() -> {
          if (mailing.messageId() == null) {
            sender.pushes().answerLater(frame);
          } else {
            sender.answer(frame);
          }
        });
  }

  private void refuse(Mailing mailing, String details) {
    answer(mailing, replies.refusal(INTERNAL_ERROR.because(details), mailing.messageId()));
  }

  /// Reads the message id; only senders with ids get a confirmation, since others don't understand
  /// it.
  private static @Nullable String messageId(Json id) {
    return id.isText() && id.isTruthy() && id.length() <= MAX_MESSAGE_ID ? id.text() : null;
  }
}

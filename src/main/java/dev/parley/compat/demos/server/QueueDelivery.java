package dev.parley.compat.demos.server;

import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.bus.WaitingLetter;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delivers a connected recipient's offline queue in order, at least once. A message is dequeued
/// only when its delivery is confirmed. Otherwise it is resent on the next connection, but never
/// twice on the same one. Confined to one event loop.
public final class QueueDelivery {

  private static final Logger LOG = LoggerFactory.getLogger(QueueDelivery.class);

  /// The maximum number of sent but unconfirmed messages.
  private static final int MOST_UNPROVEN = 100;

  private static final int MOST_UNPROVEN_BYTES = 128 * 1024;

  private static final long RETRY_MS = 1_000;

  public interface Recipient {

    /// Whether the recipient is still connected.
    boolean isConnected();

    /// Sends queued messages.
    ///
    /// @return a future for each, which completes when delivery is confirmed, and fails if it
    ///   cannot be
    List<Future<Void>> send(List<WaitingLetter> letters);
  }

  private final Vertx vertx;
  private final MailClient mail;
  private final DeliveryOrder order;
  private final String realm;
  private final String name;
  private final Recipient recipient;

  /// Messages sent on this connection that may still be in the queue.
  private final Set<Long> sent = new HashSet<>();

  private final List<Long> removed = new ArrayList<>();
  private List<Long> proven = new ArrayList<>();
  private Promise<Void> firstRead = Promise.promise();
  private long sentTo;
  private int unproven;
  private int unprovenBytes;
  private int late;
  private boolean reading;
  private boolean more = true;

  /// @param realm the namespace of the recipient's name
  /// @param name of the recipient in the realm
  public QueueDelivery(
      Vertx vertx,
      MailClient mail,
      DeliveryOrder order,
      String realm,
      String name,
      Recipient recipient) {
    this.vertx = vertx;
    this.mail = mail;
    this.order = order;
    this.realm = realm;
    this.name = name;
    this.recipient = recipient;
  }

  /// Sends the waiting messages.
  ///
  /// @return completes after the first read of the queue
  public Future<Void> start() {
    read();
    return firstRead.future();
  }

  /// Called when a message was added to the recipient's queue.
  public void onNewMessage(long sequence) {
    sentTo = Math.min(sentTo, sequence - 1);
    more = true;
    read();
  }

  /// Whether new messages must go through the queue to keep the order.
  public boolean isBehind() {
    return more || reading || order.isMoving(name);
  }

  /// Counts a message that is queued although its recipient is connected.
  public void addLate() {
    late++;
  }

  /// Returns how many messages were queued for the connected recipient since its queue was last
  /// empty.
  public int late() {
    return late;
  }

  private void read() {
    boolean isFull = unproven >= MOST_UNPROVEN || unprovenBytes >= MOST_UNPROVEN_BYTES;
    if (reading || !more || isFull || !recipient.isConnected()) {
      return;
    }
    reading = true;
    more = false;
    removed.forEach(sent::remove);
    removed.clear();
    order.read(name, this::waiting).onComplete(this::found);
  }

  private Future<List<WaitingLetter>> waiting() {
    // First removes messages delivered on an earlier connection, or they would be sent again.
    Future<Void> removal =
        firstRead.future().isComplete() ? Future.succeededFuture() : order.removal(name);
    return removal.transform(_ -> mail.waiting(realm, name, sentTo, MOST_UNPROVEN - unproven));
  }

  private void found(AsyncResult<List<WaitingLetter>> letters) {
    reading = false;
    firstRead.tryComplete();
    if (letters.failed()) {
      more = true;
      LOG.debug("demos queue not read reason=\"{}\"", letters.cause().getMessage());
      vertx.setTimer(RETRY_MS, _ -> read());
      return;
    }
    if (!letters.result().isEmpty()) {
      more = true;
      sentTo = letters.result().getLast().sequence();
      send(letters.result().stream().filter(letter -> sent.add(letter.sequence())).toList());
    } else if (!more) {
      late = 0;
    }
    read();
  }

  private void send(List<WaitingLetter> letters) {
    if (letters.isEmpty()) {
      return;
    }
    unproven += letters.size();
    letters.forEach(letter -> unprovenBytes += letter.content().length());
    List<Future<Void>> proofs = recipient.send(letters);
    for (int i = 0; i < proofs.size(); i++) {
      long sequence = letters.get(i).sequence();
      int bytes = letters.get(i).content().length();
      proofs.get(i).onComplete(proof -> settle(sequence, bytes, proof.succeeded()));
    }
  }

  private void settle(long sequence, int bytes, boolean isProven) {
    unproven--;
    unprovenBytes -= bytes;
    if (isProven) {
      proven.add(sequence);
      if (proven.size() == 1) {
        // Batch the dequeues, since confirmations arrive in bursts.
        vertx.getOrCreateContext().runOnContext(_ -> remove());
      }
    } else {
      // Delivery failed, so resend the message: the recipient may have another connection.
      sent.remove(sequence);
      sentTo = Math.min(sentTo, sequence - 1);
      more = true;
    }
    read();
  }

  private void remove() {
    List<Long> taken = proven;
    proven = new ArrayList<>();
    order
        .remove(name, mail.delivered(realm, name, taken))
        .onSuccess(_ -> removed.addAll(taken))
        .onFailure(
            failure -> LOG.debug("demos letters not removed reason=\"{}\"", failure.getMessage()));
  }
}

package dev.parley.compat.demos.bus;

import dev.parley.base.MalformedException;
import dev.parley.base.netty.NettyContext;
import dev.parley.compat.demos.bus.MailChange.Done;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Refusal;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Client of the Demos servers' mail store, which holds an offline queue per recipient, the
/// conversation histories, an audit log of all messages, and one value per name. The store is
/// always in the same process. The writes of one event loop turn are batched, and share one fsync
/// (group commit).
///
/// Writes are applied, and their futures completed, in order. Futures fail with
/// [Refusal#OVERLOADED] if too many requests are in flight, and with [Refusal#UNAVAILABLE] if the
/// disk is full or failing; nothing has changed then.
///
/// Confined to one Vert.x context.
public final class MailClient {

  /// The maximum number of messages in one response.
  public static final int MAX_LETTERS = 500;

  public static final int MAX_VALUE_BYTES = 64 << 10;

  private static final DeliveryOptions HERE = new DeliveryOptions().setLocalOnly(true);

  private final Vertx vertx;
  private final Addresses addresses;
  private final int maxInFlight;
  private List<MailChange> changes = new ArrayList<>();
  private List<Promise<PostResult>> promises = new ArrayList<>();
  private int inFlight;

  /// @param maxInFlight how many changes and how many queries may wait; further ones fail with
  ///   [Refusal#OVERLOADED]
  public MailClient(Vertx vertx, Addresses addresses, int maxInFlight) {
    this.vertx = vertx;
    this.addresses = addresses;
    this.maxInFlight = maxInFlight;
  }

  /// Stores a message: in the log, in the history if it has one, and in the recipient's queue if
  /// `away`. Completes when it is durable, according to the durability setting.
  ///
  /// @param away whether the recipient isn't connected
  /// @param quota how many messages of the sender may wait in the realm, including this one
  public Future<PostResult> post(Letter letter, boolean away, int quota) {
    return change(new MailChange.Post(letter, away, quota));
  }

  /// Queues a message that was posted as not `away`, because its recipient has disconnected or not
  /// confirmed it. Quotas don't apply, since it was accepted before.
  ///
  /// @param posted the result of posting the message
  public Future<Void> enqueue(Letter letter, PostResult posted) {
    return change(new MailChange.Enqueue(letter, posted)).mapEmpty();
  }

  /// Reads a recipient's queue, oldest first. Large messages make the result shorter, but it is
  /// empty only if no message is waiting.
  ///
  /// @param afterSequence the sequence of the last message that the caller has, 0 for none
  /// @param limit at most [#MAX_LETTERS]
  public Future<List<WaitingLetter>> waiting(
      String realm, String to, long afterSequence, int limit) {
    return this.<MailQuery.Letters>ask(new MailQuery.Queue(realm, to, afterSequence, limit))
        .map(MailQuery.Letters::letters);
  }

  /// Removes delivered messages from a queue and frees their senders' quota.
  public Future<Void> delivered(String realm, String to, List<Long> sequences) {
    return change(new MailChange.Delivered(realm, to, sequences)).mapEmpty();
  }

  /// Reads the messages between two users, in both directions, newest first.
  ///
  /// @param beforeMs only messages before this time; [Long#MAX_VALUE] for all
  /// @param beforeId the id of the last message that the caller has, if its time is `beforeMs`: the
  ///   page continues after it; null otherwise
  /// @param limit at most [#MAX_LETTERS]; large messages make the page shorter
  public Future<LetterPage> history(
      String realm, String one, String other, long beforeMs, @Nullable String beforeId, int limit) {
    return ask(new MailQuery.History(realm, one, other, beforeMs, beforeId, limit));
  }

  public Future<Optional<Bytes>> value(String realm, String name) {
    return this.<MailQuery.NameValue>ask(new MailQuery.ValueOf(realm, name))
        .map(fact -> Optional.ofNullable(fact.value()));
  }

  /// Stores a value for a name, replacing the old one. The number of names in a realm is limited:
  /// beyond the limit, the oldest value is evicted, preferably of a name without waiting messages.
  ///
  /// @param name as in [Letter]
  /// @param value at most [#MAX_VALUE_BYTES]
  public Future<Void> setValue(String realm, String name, Bytes value) {
    if (value.length() > MAX_VALUE_BYTES) {
      throw new MalformedException("value", "must be at most " + MAX_VALUE_BYTES + " bytes");
    }
    return change(new MailChange.SetValue(realm, name, value)).mapEmpty();
  }

  public Future<MailStats> stats() {
    return ask(new MailQuery.Stats());
  }

  private Future<PostResult> change(MailChange change) {
    if (inFlight >= maxInFlight) {
      return Future.failedFuture(Refusal.OVERLOADED.toException("too many messages wait"));
    }
    inFlight++;
    NettyContext context = NettyContext.of(vertx.getOrCreateContext());
    Promise<PostResult> promise = context.promise();
    changes.add(change);
    promises.add(promise);
    if (changes.size() == 1) {
      context.runOnContext(_ -> send());
    }
    return promise.future();
  }

  private void send() {
    List<Promise<PostResult>> waiting = promises;
    MailChange.Batch batch = new MailChange.Batch(changes);
    changes = new ArrayList<>();
    promises = new ArrayList<>();
    vertx
        .eventBus()
        .<Done>request(MailBus.writer(addresses), batch, HERE)
        .map(Message::body)
        .onComplete(answer -> {
          inFlight -= waiting.size();
          for (int i = 0; i < waiting.size(); i++) {
            if (answer.succeeded()) {
              waiting.get(i).complete(answer.result().posted().get(i));
            } else {
              waiting.get(i).fail(answer.cause());
            }
          }
        });
  }

  private <T> Future<T> ask(MailQuery query) {
    if (inFlight >= maxInFlight) {
      return Future.failedFuture(Refusal.OVERLOADED.toException("too many queries wait"));
    }
    inFlight++;
    return vertx
        .eventBus()
        .<T>request(MailBus.reader(addresses), query, HERE)
        .map(Message::body)
        .onComplete(_ -> inFlight--);
  }
}

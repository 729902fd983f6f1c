package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.base.Malformed;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.WriteConcern;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.e2ee.EncryptedClient.Delivery;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.protocol.Directive;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Encrypts messages at the moment when they are sent, with a key that fits then. Thread-safe. */
final class MessageSender {

  private static final int MAX_CHATS = 1_024;

  /** How often a client without events looks for key requests in a chat to which it writes. */
  private static final long LOOK_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClient client;
  private final Device device;
  private final Contacts contacts;
  private final Audiences audiences;
  private final KeyExchange exchange;
  private final MessageReader reader;
  private final KeyMaker maker;
  private final Turns turns = new Turns();

  /** When the newest page of a chat was last read for a message to it. */
  private final Map<Recipient, Long> lookedMs =
      Collections.synchronizedMap(new BoundedMap<>(MAX_CHATS));

  MessageSender(
      ParleyClient client,
      Device device,
      Contacts contacts,
      Audiences audiences,
      KeyExchange exchange,
      MessageReader reader) {
    this.client = client;
    this.device = device;
    this.contacts = contacts;
    this.audiences = audiences;
    this.exchange = exchange;
    this.reader = reader;
    this.maker = new KeyMaker(client, contacts, exchange.keyrings);
  }

  /** See {@link EncryptedClient#send(Recipient, Function, Delivery)}. */
  Future<Sent> send(Recipient to, Function<Duration, Draft> compose, Delivery delivery) {
    Sending sending = new Sending(compose, delivery);
    return audiences
        .write(to, sending::attempt)
        .recover(failure -> Future.failedFuture(sending.lost == null ? failure : sending.lost))
        .onSuccess(sent -> exchange.giver.answerAll(to));
  }

  /** Gives a text with a timer the time at which nodes delete it. */
  static Draft withEnd(Draft draft, long nowMs) {
    return draft.directive().isNone()
            && Content.of(draft) instanceof Content.Text text
            && !text.timer().isZero()
        ? draft.with(Directive.until(nowMs + text.timer().toMillis()))
        : draft;
  }

  /** One message, through all attempts. */
  private final class Sending {

    private final Function<Duration, Draft> compose;
    private final Delivery delivery;
    private ChatKey key;
    private Draft sealed;

    /** Not null if a node may have stored {@link #sealed}. Then no other bytes must be sent. */
    private UnconfirmedException lost;

    Sending(Function<Duration, Draft> compose, Delivery delivery) {
      this.compose = compose;
      this.delivery = delivery;
    }

    Future<Sent> attempt(Audiences.Destination to) {
      Future<Receipt> posted;
      if (lost == null) {
        posted =
            client
                .compute(() -> content(to.audience()))
                .compose(
                    content ->
                        keyFor(to, isShared(content, to.audience()), delivery.concern())
                            .compose(stored -> post(to, content, stored)));
      } else if (exchange.isOwnDialog(to.to()) || to.audience().fits(key)) {
        posted = client.sendAgain(lost, to.to(), sealed, delivery.concern(), to.conditions());
      } else {
        posted = Future.failedFuture(new Malformed("the readers have changed"));
      }
      return posted.compose(receipt -> client.compute(() -> sent(to.audience(), receipt)));
    }

    /** A message that is too long fails here, before a key is made for it. */
    private Draft content(Audience audience) {
      Draft draft = withEnd(compose.apply(audience.timer()), client.nowMs());
      if (!draft.directive().isErasable()) {
        throw new Malformed("directive", "of an encrypted message can only be until");
      }
      PaddedContent.encode(draft);
      return draft;
    }

    /** Whoever may read a text must learn of its delete, even if history is off now. */
    private boolean isShared(Draft content, Audience audience) {
      Content.Type type = Content.Type.of(content.type());
      if (type == Content.Type.DELETE) {
        return delivery.isTargetShared() && audience.sharedState() != null;
      }
      return audience.hasHistory()
          && (type.isChange() ? delivery.isTargetShared() : content.directive().until() == 0);
    }

    private Future<Receipt> post(Audiences.Destination to, Draft content, StoredKey stored) {
      key = stored.key;
      Hash chat = to.audience().chat();
      return client
          .compute(() -> sealed = SealedControl.seal(key, chat, client.address(), content))
          .compose(
              draft ->
                  client.send(
                      to.to(),
                      draft,
                      delivery.concern(),
                      delivery.replacedTs(),
                      to.needing(stored.grant)))
          .recover(
              failure -> {
                lost = failure instanceof UnconfirmedException it ? it : null;
                return lost == null && Audiences.changed(failure).contains("record")
                    ? client
                        .compute(() -> retire(chat))
                        .compose(done -> Future.failedFuture(failure))
                    : Future.failedFuture(failure);
              });
    }

    /** The node has lost the key's grants, so others could not get it. */
    private Keyring retire(Hash chat) {
      return exchange.keyrings.update(
          chat,
          ring ->
              Optional.ofNullable(ring.keys.get(key.id(chat)))
                  .ifPresent(stored -> stored.grant = null));
    }

    private Sent sent(Audience audience, Receipt receipt) {
      exchange.keyrings.note(
          audience,
          List.of(new Keyring.Use(key.id(audience.chat()), client.address(), receipt.ts())));
      return new Sent(receipt, true, key.isShared(), contacts.keyless(audience.readers()));
    }
  }

  private Future<StoredKey> keyFor(
      Audiences.Destination to, boolean isShared, WriteConcern concern) {
    if (exchange.isOwnDialog(to.to())) {
      return client.compute(
          () ->
              exchange
                  .known(to.to())
                  .keys
                  .get(device.state().secret().ownChatKey().id(to.audience().chat())));
    }
    return exchange
        .retention
        .find()
        .compose(
            keptMs ->
                client
                    .compute(() -> usable(exchange.known(to.to()), to.audience(), isShared, keptMs))
                    .compose(
                        known ->
                            known.isPresent() && !mustLook(to.to())
                                ? Future.succeededFuture(known.get())
                                : turns.run(
                                    to.audience().chat(),
                                    () -> findOrMake(to, isShared, concern, keptMs))));
  }

  /** Events bring the key requests. Without them, the newest page does. */
  private boolean mustLook(Recipient chat) {
    Long lastMs = lookedMs.get(chat);
    return lastMs == null
        || exchange.connection() == 0 && Math.abs(client.nowMs() - lastMs) >= LOOK_MS;
  }

  /** Another member may have made a key already, and written with it. */
  private Future<StoredKey> findOrMake(
      Audiences.Destination to, boolean isShared, WriteConcern concern, long keptMs) {
    lookedMs.put(to.to(), client.nowMs());
    return reader
        .readNewest(to.to())
        .compose(
            read ->
                client.compute(
                    () ->
                        usable(
                            exchange.keyrings.reload(to.audience().chat()),
                            to.audience(),
                            isShared,
                            keptMs)))
        .compose(
            found ->
                found
                    .map(Future::succeededFuture)
                    .orElseGet(() -> maker.make(to, isShared, concern, keptMs)));
  }

  private Optional<StoredKey> usable(
      Keyring ring, Audience audience, boolean isShared, long keptMs) {
    int readers = audience.readers().size();
    if (readers > EncryptedClient.MAX_READERS) {
      throw new Malformed(
          "this group has "
              + readers
              + " members, and messages can be encrypted for at most "
              + EncryptedClient.MAX_READERS);
    }
    return ring.toWrite(client.address(), audience, isShared, client.nowMs(), keptMs);
  }
}

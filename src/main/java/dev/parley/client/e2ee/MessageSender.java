package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.CONFLICT;
import static dev.parley.client.RefusedException.Reason.GROUP_FULL;
import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.Sent;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.WriteConcern;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.e2ee.EncryptedClient.Delivery;
import dev.parley.client.http.Results.SentImpl;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Directive;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The encryption step of the send path. It encrypts a draft with the chat's current key, rotating
/// the key if there is none, and passes the ciphertext to [ParleyClientImpl] for signing.
///
/// The request has preconditions on the audience. If the node reports a membership change, the
/// message is encrypted again for the new audience. Thread-safe; the methods block.
final class MessageSender {

  private static final int MAX_CHATS = 1_024;

  /// How often a client without an event stream polls for key requests in a chat to which it sends.
  private static final long LOOK_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClientImpl client;
  private final Device device;
  private final Contacts contacts;
  private final Audiences audiences;
  private final KeyExchange exchange;
  private final MessageReader reader;
  private final KeyRotator rotator;
  private final ChatLocks locks;

  /// When each chat's newest page was last polled before a send.
  private final Map<Recipient, Long> polledMs =
      Collections.synchronizedMap(new BoundedMap<>(MAX_CHATS));

  MessageSender(
      ParleyClientImpl client,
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
    this.locks = new ChatLocks(client.procedures());
    this.rotator = new KeyRotator(client, contacts, exchange.keyrings);
  }

  /// See [EncryptedClient#send(Recipient, Function, Delivery)].
  Sent send(Recipient to, Function<Duration, Draft> compose, Delivery delivery) {
    Sending sending = new Sending(compose, delivery);
    try {
      Sent sent = audiences.write(to, sending::attempt);
      exchange.sharer.answerSoon(to);
      return sent;
    } catch (RuntimeException e) {
      throw sending.lost == null ? e : sending.lost;
    }
  }

  /// Adds an expiry directive to a text with a timer, so that nodes delete it too.
  static Draft withExpiry(Draft draft, long nowMs) {
    return Drafts.directive(draft).isNone()
            && Content.of(draft) instanceof Content.Text text
            && !text.timer().isZero()
        ? Drafts.withDirective(draft, Directive.until(nowMs + text.timer().toMillis()))
        : draft;
  }

  /// The state of one send across its retries.
  private final class Sending {

    private final Function<Duration, Draft> compose;
    private final Delivery delivery;
    @LateInit private ChatKey key;
    @LateInit private Draft sealed;

    /// Set if a node may have stored [#sealed]. Retries must then send the same ciphertext, to stay
    /// idempotent.
    private @Nullable UnconfirmedException lost;

    /// Whether the node lacks the grant of [#key].
    private boolean isGrantLost;

    Sending(Function<Duration, Draft> compose, Delivery delivery) {
      this.compose = compose;
      this.delivery = delivery;
    }

    Sent attempt(Audiences.Destination to) {
      Audience audience = to.audience();
      Receipt receipt = lost == null ? post(to) : postAgain(to);
      Keyring.Use use = new Keyring.Use(key.id(audience.chat()), client.address());
      exchange.keyrings.note(audience, List.of(use));
      return new SentImpl(receipt, true, key.isShared(), contacts.keyless(audience.readers()));
    }

    /// Composes and validates the plaintext, so that an oversized message fails before any key
    /// rotation.
    private Draft content(Audience audience) {
      Draft draft = withExpiry(compose.apply(audience.timer()), client.nowMs());
      if (!Drafts.directive(draft).isErasable()) {
        throw new MalformedException("directive", "of an encrypted message can only be until");
      }
      PaddedContent.encode(draft);
      return draft;
    }

    /// Whether to encrypt with a key that later members may get.
    private boolean isShared(Draft content, Audience audience) {
      Content.Type type = Content.Type.of(content.type());
      return audience.hasHistory()
          && (type.isChange() ? delivery.isTargetShared() : Drafts.directive(content).until() == 0);
    }

    private Receipt post(Audiences.Destination to) {
      Hash chat = to.audience().chat();
      Draft content = content(to.audience());
      StoredKey stored = keyFor(to, isShared(content, to.audience()), delivery.concern());
      key = stored.key;
      sealed = SealedControl.seal(key, chat, client.address(), content);
      try {
        return await(
            client.send(
                to.to(),
                sealed,
                delivery.concern(),
                delivery.replacedTs(),
                to.needing(stored.grant),
                delivery.onSigned()));
      } catch (UnconfirmedException | ApiException e) {
        lost = e instanceof UnconfirmedException unconfirmed ? unconfirmed : null;
        isGrantLost = Audiences.changed(e).contains("record");
        if (isGrantLost) {
          retire(chat);
        }
        throw e;
      }
    }

    private Receipt postAgain(Audiences.Destination to) {
      if (isGrantLost || !exchange.isOwnDialog(to.to()) && !to.audience().isCurrent(key)) {
        throw new RefusedException(CONFLICT, "the message's key is no longer usable");
      }
      return await(
          client.sendAgain(
              requireNonNull(lost), to.to(), sealed, delivery.concern(), to.conditions()));
    }

    /// Stops encrypting with a key whose grant the node has lost, since other members could not
    /// obtain it.
    private void retire(Hash chat) {
      exchange.keyrings.update(
          chat,
          ring ->
              Optional.ofNullable(ring.keys.get(key.id(chat)))
                  .ifPresent(stored -> stored.grant = null));
    }
  }

  private StoredKey keyFor(Audiences.Destination to, boolean isShared, WriteConcern concern) {
    Hash chat = to.audience().chat();
    if (exchange.isOwnDialog(to.to())) {
      return requireNonNull(
          exchange
              .known(to.to())
              .keys
              .get(requireNonNull(device.state().secret()).ownChatKey().id(chat)));
    }
    long retentionMs = exchange.retention.find();
    Optional<StoredKey> known =
        usable(exchange.known(to.to()), to.audience(), isShared, retentionMs);
    return known.isPresent() && !mustPoll(to.to())
        ? known.get()
        : locks.run(chat, () -> findOrCreate(to, isShared, concern, retentionMs));
  }

  /// Whether to poll the chat's newest page for key requests: at the first send, and periodically
  /// without an event stream.
  private boolean mustPoll(Recipient chat) {
    Long lastMs = polledMs.get(chat);
    return lastMs == null
        || exchange.connection() == 0 && Math.abs(client.nowMs() - lastMs) >= LOOK_MS;
  }

  /// Rotates the chat key, unless the newest messages show that another member already has.
  private StoredKey findOrCreate(
      Audiences.Destination to, boolean isShared, WriteConcern concern, long retentionMs) {
    polledMs.put(to.to(), client.nowMs());
    reader.readNewest(to.to());
    Keyring ring = exchange.keyrings.reload(to.audience().chat());
    return usable(ring, to.audience(), isShared, retentionMs)
        .orElseGet(() -> rotator.make(to, isShared, concern, retentionMs));
  }

  private Optional<StoredKey> usable(
      Keyring ring, Audience audience, boolean isShared, long retentionMs) {
    int readers = audience.readers().size();
    if (readers > EncryptedClient.MAX_READERS) {
      throw new RefusedException(
          GROUP_FULL,
          "this group has "
              + readers
              + " members, and messages can be encrypted for at most "
              + EncryptedClient.MAX_READERS);
    }
    return ring.toWrite(client.address(), audience, isShared, client.nowMs(), retentionMs);
  }
}

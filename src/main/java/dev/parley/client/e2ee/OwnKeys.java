package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;

import dev.parley.base.Malformed;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.RefusedException;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.http.Retries;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Identity;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The user's one secret for encrypted messages, which all of the user's devices hold. Its public
 * key is published in the user's identity.
 */
public final class OwnKeys {

  private static final long FIRST_RETRY_MS = 1_000;
  private static final long LAST_RETRY_MS = 60_000;

  private final ParleyClientImpl client;
  private final Device device;
  private final AtomicBoolean isRetrying = new AtomicBoolean();

  OwnKeys(ParleyClientImpl client, Device device) {
    this.client = client;
    this.device = device;
  }

  /**
   * Creates the first keys of a new user, from the words that the signing key was just made of.
   * They are published without asking, since no other device can have keys.
   */
  public static void create(DeviceStore store, Mnemonic words) {
    new Device(store).update(state -> state.withFirstSecret(UserSecret.of(words), false));
  }

  /** Creates random first keys for a new user who has no recovery words, such as a bot. */
  public static void create(DeviceStore store, SecureRandom random) {
    new Device(store).update(state -> state.withFirstSecret(UserSecret.random(random), false));
  }

  /**
   * Gives a new device the secret, from the words of an existing user. If the node does not know
   * that user, nothing is published, and the status is {@link KeyStatus.Unpublished}.
   */
  public static void recover(DeviceStore store, Mnemonic words) {
    new Device(store).update(state -> state.withFirstSecret(UserSecret.of(words), true));
  }

  /**
   * The status, cached for at most a day. As long as the first key is not published, it tries that.
   */
  public Future<KeyStatus> status() {
    return client.procedures().call(this::findStatus);
  }

  private KeyStatus findStatus() {
    DeviceState state = device.state();
    return state.own().isFresh(client.nowMs()) && due(state).isEmpty()
        ? status(state)
        : queryNode();
  }

  /** Asks for the {@link #status} in the background, until a node has answered it. */
  void publishEventually() {
    if (isRetrying.compareAndSet(false, true)) {
      retryStatus(FIRST_RETRY_MS).onComplete(done -> isRetrying.set(false));
    }
  }

  private Future<?> retryStatus(long backoffMs) {
    return client
        .requests()
        .pause(backoffMs)
        .compose(paused -> client.procedures().spawn(this::isAnswered))
        .compose(
            isAnswered ->
                isAnswered
                    ? Future.succeededFuture()
                    : retryStatus(Math.min(2 * backoffMs, LAST_RETRY_MS)));
  }

  private boolean isAnswered() {
    try {
      return !(findStatus() instanceof KeyStatus.Unknown);
    } catch (RuntimeException e) {
      return !Retries.isTemporary(e);
    }
  }

  /**
   * Asks the node for the user's identity. Publishes the public key if the identity has none, and
   * again if the node has an older identity, or a private node has none; never replaces a key that
   * was made elsewhere.
   */
  public Future<KeyStatus> check() {
    return client.procedures().call(this::queryNode);
  }

  /**
   * Does what {@link #check} does. If the node has no identity of the user, it also publishes the
   * last one again, if this device has its key. It is for a user who has just joined a network,
   * where a missing identity is expected and no sign that the node hides one.
   */
  public Future<KeyStatus> restore() {
    return client.procedures().call(this::queryNodeAndRestore);
  }

  private KeyStatus queryNodeAndRestore() {
    KeyStatus status = queryNode();
    return status instanceof KeyStatus.Unpublished unpublished && unpublished.seenBefore()
        ? publishAgain(device.state())
        : status;
  }

  private KeyStatus queryNode() {
    Optional<Identity> served = servedIdentity();
    if (served.isPresent()) {
      DeviceState state = note(served.get());
      boolean isOlder = state.own().replaces(served.get(), client.nowMs());
      return isOlder ? publishAgain(state) : publishIfDue(state);
    }
    if (await(client.isCatchingUp())) {
      return new KeyStatus.Unknown();
    }
    DeviceState state = device.state();
    if (state.own().keyDigest() == null) {
      return publishIfDue(state);
    }
    // A node may hide a newer key. But a private one loses identities by a purge or a restore.
    return await(client.node()).isPrivate() ? publishAgain(state) : new KeyStatus.Unpublished(true);
  }

  /** Who waits for approval can read nothing, but may publish an identity. */
  private Optional<Identity> servedIdentity() {
    try {
      return await(client.identity(client.address()));
    } catch (ApiException e) {
      if (ApiException.isWaiting(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private DeviceState note(Identity identity) {
    long nowMs = client.nowMs();
    return device.update(state -> state.withOwn(state.own().learn(identity, nowMs).checked(nowMs)));
  }

  /** Learns the user's identity from the node, and publishes nothing. */
  private DeviceState fetch() {
    return await(client.identity(client.address())).map(this::note).orElseGet(device::state);
  }

  /** Waits while the node is catching up: it may still get an even newer identity. */
  private KeyStatus publishAgain(DeviceState state) {
    if (await(client.isCatchingUp())) {
      return status(state);
    }
    return due(state)
        .or(() -> state.currentSecret().filter(state.own()::announces))
        .map(this::announce)
        .orElseGet(() -> status(state));
  }

  private KeyStatus publishIfDue(DeviceState state) {
    return due(state).map(this::announce).orElseGet(() -> status(state));
  }

  /** The secret whose public key should be published now without asking the user, if any. */
  private static Optional<UserSecret> due(DeviceState state) {
    Bytes blob = state.own().blob();
    // A blob of another format was published on purpose.
    boolean isFree = blob.isEmpty() || IdentityBlob.parse(blob).isPresent();
    boolean isFirst = state.own().keyDigest() == null && isFree && !state.isRecovered();
    return Optional.ofNullable(state.secret()).filter(secret -> isFirst);
  }

  static KeyStatus status(DeviceState state) {
    Contact own = state.own();
    if (!own.hasKey()) {
      return new KeyStatus.Unpublished(own.keyDigest() != null);
    }
    Instant since = Instant.ofEpochMilli(own.ts());
    return own.announces(state.secret())
        ? new KeyStatus.Ready(since)
        : new KeyStatus.Elsewhere(since);
  }

  private KeyStatus announce(UserSecret secret) {
    return replaceIdentity(
        own ->
            IdentityBlob.parse(own.blob()).orElse(IdentityBlob.EMPTY).withKey(secret.publicKey()));
  }

  /**
   * @param change makes the new identity from the known one
   */
  private KeyStatus replaceIdentity(Function<Contact, IdentityBlob> change) {
    Contact own = device.state().own();
    Bytes blob = change.apply(own).encode();
    Receipt receipt = await(client.putIdentity(blob, own.ts()));
    // "known" may mean that the node keeps a newer identity from another device.
    if (receipt.status().equals("known")) {
      return status(fetch());
    }
    return status(
        device.update(
            state -> state.withOwn(state.own().learn(blob, receipt.ts()).checked(client.nowMs()))));
  }

  /** Changes the name or the picture in the identity, keeping the key. */
  void publishProfile(UnaryOperator<IdentityBlob> edit) {
    KeyStatus status = queryNode();
    replaceIdentity(own -> edit.apply(editable(own.blob(), status)));
  }

  private static IdentityBlob editable(Bytes blob, KeyStatus status) {
    if (status instanceof KeyStatus.Unknown && blob.isEmpty()) {
      throw new RefusedException(
          NODE_SYNCING,
          "the node is still fetching records, and your identity may be among them; try again later");
    }
    return IdentityBlob.parse(blob)
        .or(() -> blob.isEmpty() ? Optional.of(IdentityBlob.EMPTY) : Optional.empty())
        .orElseThrow(() -> new Malformed("identity", "has a format that this client doesn't know"));
  }

  /**
   * Publishes this device's keys, or new ones if it has none. For {@link KeyStatus.Unpublished}:
   * the user says that no other device has any.
   */
  public Future<KeyStatus> publish() {
    return publish(unseen -> {});
  }

  /**
   * Does what {@link #publish()} does. New keys come with words, as in {@link #reset(Consumer)}.
   */
  public Future<KeyStatus> publish(Consumer<Mnemonic> show) {
    return client
        .procedures()
        .call(() -> announce(device.state().currentSecret().orElseGet(() -> begin(show))));
  }

  /** Replaces the user's keys with ones that only this device has. No words bring them back. */
  public Future<KeyStatus> reset() {
    return reset(unseen -> {});
  }

  /**
   * Replaces the user's keys with ones from a second set of twelve words. The user's other devices
   * need these words. It repairs a lost secret, and is no remedy for a theft. Others give the keys
   * of recent messages again.
   *
   * @param show gets the words, which are not stored. It may block. If it throws, the keys stay as
   *     they are.
   */
  public Future<KeyStatus> reset(Consumer<Mnemonic> show) {
    return client.procedures().call(() -> replaceSecret(show));
  }

  private KeyStatus replaceSecret(Consumer<Mnemonic> show) {
    fetch();
    return announce(begin(show));
  }

  /** Creates a new secret, and stores it before anybody can encrypt to it. */
  private UserSecret begin(Consumer<Mnemonic> show) {
    Mnemonic words = Mnemonic.random(12, SharedRandom.INSTANCE);
    show.accept(words);
    UserSecret secret = UserSecret.of(words);
    device.update(state -> state.withNext(secret));
    return secret;
  }

  /**
   * Imports the keys from the user's newest words: the second set if there is one.
   *
   * @return fails with {@link Malformed} if the user's current keys do not derive from them
   */
  public Future<KeyStatus> importMnemonic(Mnemonic words) {
    return client.procedures().call(() -> importSecret(UserSecret.of(words)));
  }

  private KeyStatus importSecret(UserSecret secret) {
    queryNode();
    return status(device.update(state -> withAnnounced(secret, state)));
  }

  private static DeviceState withAnnounced(UserSecret secret, DeviceState state) {
    if (!state.own().announces(secret)) {
      throw new Malformed("words", "do not lead to your current keys");
    }
    return state.withSecret(secret, false);
  }
}

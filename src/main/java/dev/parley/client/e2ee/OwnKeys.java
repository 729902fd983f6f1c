package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.RefusedException;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.http.Retries;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SharedRandom;
import dev.parley.crypto.UnusableKeyException;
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

/// Manages the user's encryption secret, which all of the user's devices hold, and publishes its
/// public key in the user's identity.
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

  /// Derives a new user's first keys from the same mnemonic as the signing key. They are published
  /// without confirmation, since no other device can have keys.
  public static void create(DeviceStore store, Mnemonic words) {
    new Device(store).update(state -> state.withFirstSecret(UserSecret.of(words), false));
  }

  /// Creates random first keys for a new user who has no recovery words, such as a bot.
  public static void create(DeviceStore store, SecureRandom random) {
    new Device(store).update(state -> state.withFirstSecret(UserSecret.random(random), false));
  }

  /// Recovers an existing user's secret from the mnemonic. If the node does not know that user,
  /// nothing is published, and the status is [KeyStatus.Unpublished].
  public static void recover(DeviceStore store, Mnemonic words) {
    new Device(store).update(state -> state.withFirstSecret(UserSecret.of(words), true));
  }

  /// Like [#recover(DeviceStore, Mnemonic)], with the secret itself.
  public static void recover(DeviceStore store, byte[] secret) {
    new Device(store).update(state -> state.withFirstSecret(UserSecret.of(secret), true));
  }

  /// Gives a device the secret that an application keeps for the user.
  ///
  /// @throws UnusableKeyException if the device has another one, which the application could not
  ///   restore
  public static void supply(DeviceStore store, byte[] secret) {
    UserSecret supplied = UserSecret.of(secret);
    DeviceState state = new Device(store).update(old -> old.withFirstSecret(supplied, false));
    if (!supplied.equals(state.secret())) {
      throw new UnusableKeyException("this storage was created with another encryption secret");
    }
  }

  /// Returns the key status, cached for up to a day. Tries to publish the first key if that is
  /// still pending.
  public Future<KeyStatus> status() {
    return client.procedures().call(this::findStatus);
  }

  private KeyStatus findStatus() {
    DeviceState state = device.state();
    return state.own().isFresh(client.nowMs()) && due(state).isEmpty()
        ? status(state)
        : queryNode();
  }

  /// Retries [#status] in the background until a node responds.
  void publishEventually() {
    if (isRetrying.compareAndSet(false, true)) {
      retryStatus(FIRST_RETRY_MS).onComplete(_ -> isRetrying.set(false));
    }
  }

  private Future<?> retryStatus(long backoffMs) {
    return client
        .requests()
        .pause(backoffMs)
        .compose(_ -> client.procedures().spawn(this::isAnswered))
        .compose(isAnswered ->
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

  /// Asks the node for the user's identity. Publishes the public key if the identity has none, and
  /// again if the node has an older identity, or a private node has none; never replaces a key that
  /// was made elsewhere.
  public Future<KeyStatus> check() {
    return client.procedures().call(this::queryNode);
  }

  /// Like [#check], but also republishes the last identity if the node has none and this device has
  /// its key. Use this right after joining a network, where a missing identity is expected, and no
  /// sign that the node hides one.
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
    // Republishes only at a private node, which can lose identities in a purge or a restore.
    // Another node may be hiding a newer key.
    return await(client.node()).isPrivate() ? publishAgain(state) : new KeyStatus.Unpublished(true);
  }

  /// Fetches the user's own identity. A user who awaits approval cannot read it, but may still
  /// publish one.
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

  /// Learns the user's identity from the node, and publishes nothing.
  private DeviceState fetch() {
    return await(client.identity(client.address())).map(this::note).orElseGet(device::state);
  }

  /// Republishes the identity, unless the node is still syncing and may yet receive a newer one.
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

  /// The secret whose public key should be published now without asking the user, if any.
  private static Optional<UserSecret> due(DeviceState state) {
    Bytes blob = state.own().blob();
    // An identity in a foreign format was published deliberately, and must not be overwritten.
    boolean isFree = blob.isEmpty() || IdentityBlob.parse(blob).isPresent();
    boolean isFirst = state.own().keyDigest() == null && isFree && !state.isRecovered();
    return Optional.ofNullable(state.secret()).filter(_ -> isFirst);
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
    return replaceIdentity(own ->
        IdentityBlob.parse(own.blob()).orElse(IdentityBlob.EMPTY).withKey(secret.publicKey()));
  }

  /// @param change makes the new identity from the known one
  private KeyStatus replaceIdentity(Function<Contact, IdentityBlob> change) {
    Contact own = device.state().own();
    Bytes blob = change.apply(own).withNameDigest().encode();
    Receipt receipt = await(client.putIdentity(blob, own.ts()));
    // Fetches the identity after the status "known", since the node may have a newer one from
    // another device.
    if (receipt.status().equals("known")) {
      return status(fetch());
    }
    return status(
        device.update(
            state -> state.withOwn(state.own().learn(blob, receipt.ts()).checked(client.nowMs()))));
  }

  /// Changes the name or the picture in the identity, keeping the key.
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
        .orElseThrow(
            () -> new MalformedException("identity", "has a format that this client doesn't know"));
  }

  /// Publishes this device's keys, or new ones if it has none. For [KeyStatus.Unpublished]: the
  /// user says that no other device has any.
  public Future<KeyStatus> publish() {
    return publish(_ -> {});
  }

  /// Like [#publish()], but reports the mnemonic of new keys, as [#reset(Consumer)] does.
  public Future<KeyStatus> publish(Consumer<Mnemonic> show) {
    return client
        .procedures()
        .call(() -> announce(device.state().currentSecret().orElseGet(() -> begin(show))));
  }

  /// Replaces the user's keys with ones derived from a second twelve-word mnemonic, which the
  /// user's other devices then need. This recovers from a lost secret, but not from a theft. Other
  /// users grant the keys of recent messages again.
  ///
  /// @param show receives the mnemonic, which is not stored. It may block. If it throws, the keys
  ///   are unchanged.
  public Future<KeyStatus> reset(Consumer<Mnemonic> show) {
    return client.procedures().call(() -> replaceSecret(show));
  }

  private KeyStatus replaceSecret(Consumer<Mnemonic> show) {
    fetch();
    return announce(begin(show));
  }

  /// Creates a new secret, and stores it before anybody can encrypt to it.
  private UserSecret begin(Consumer<Mnemonic> show) {
    Mnemonic words = Mnemonic.random(12, SharedRandom.INSTANCE);
    show.accept(words);
    UserSecret secret = UserSecret.of(words);
    device.update(state -> state.withNext(secret));
    return secret;
  }

  /// Imports the keys from the user's newest mnemonic, which is the second one after a reset.
  ///
  /// @return fails with [MalformedException] if the user's current keys do not derive from the
  ///   mnemonic
  public Future<KeyStatus> importMnemonic(Mnemonic words) {
    return client.procedures().call(() -> importSecret(UserSecret.of(words)));
  }

  private KeyStatus importSecret(UserSecret secret) {
    queryNode();
    return status(device.update(state -> withAnnounced(secret, state)));
  }

  private static DeviceState withAnnounced(UserSecret secret, DeviceState state) {
    if (!state.own().announces(secret)) {
      throw new MalformedException("words", "do not lead to your current keys");
    }
    return state.withSecret(secret, false);
  }
}

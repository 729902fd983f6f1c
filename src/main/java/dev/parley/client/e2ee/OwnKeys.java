package dev.parley.client.e2ee;

import dev.parley.base.Internal;
import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.IdentityBlob;
import dev.parley.client.ParleyClient;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Identity;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The user's own keys for encrypted messages, shared by all of the user's devices. The public key
 * is published in the user's identity and rotated every week.
 */
@Stable
public final class OwnKeys {

  private static final long RENEWED_AFTER_MS = Duration.ofDays(7).toMillis();

  private final ParleyClient client;
  private final Device device;

  OwnKeys(ParleyClient client, Device device) {
    this.client = client;
    this.device = device;
  }

  /**
   * Creates the first keys of a new user, from the words that the signing key was just made of.
   * They are published without asking, since no other device can have keys.
   */
  public static void create(DeviceStore store, Mnemonic words) {
    start(store, Keyring.EMPTY.with(UserSecret.first(1, words)));
  }

  /** Creates random first keys for a new user who has no recovery words, such as a bot. */
  public static void create(DeviceStore store, SecureRandom random) {
    start(store, Keyring.EMPTY.with(UserSecret.random(1, random)));
  }

  /**
   * Gives a new device the keys of all epochs, from the words of an existing user. If the node does
   * not know that user, nothing is published, and the status is {@link KeyStatus.Unpublished}.
   */
  public static void recover(DeviceStore store, Mnemonic words) {
    start(store, Keyring.recovered(UserSecret.first(1, words)));
  }

  private static void start(DeviceStore store, Keyring first) {
    new Device(store)
        .update(state -> state.keyring().lines().isEmpty() ? state.withKeyring(first) : state);
  }

  /** The status, cached for at most a day. */
  public Future<KeyStatus> status() {
    return client
        .compute(device::state)
        .compose(
            state ->
                state.own().isFresh(client.nowMs())
                    ? client.compute(() -> status(state))
                    : check());
  }

  /**
   * Asks the node for the user's identity. Publishes the first keys, the next ones when it is time,
   * and the present ones again if the node has an older identity; never replaces keys that were
   * made elsewhere.
   */
  public Future<KeyStatus> check() {
    return client
        .identity(client.address())
        .compose(
            found ->
                found.isPresent()
                    ? check(found.get())
                    : client.isCatchingUp().compose(this::checkAbsence));
  }

  /**
   * Does what {@link #check} does. If the node has no identity of the user, it also publishes the
   * last one again, if this device has its key. It is for a user who has just joined a network,
   * where a missing identity is expected and no sign that the node hides one.
   */
  @Internal
  public Future<KeyStatus> restore() {
    return check()
        .compose(
            status ->
                status instanceof KeyStatus.Unpublished unpublished && unpublished.seenBefore()
                    ? client.compute(device::state).compose(this::publishAgain)
                    : Future.succeededFuture(status));
  }

  private Future<KeyStatus> check(Identity served) {
    return note(served)
        .compose(
            state ->
                state.own().replaces(served, client.nowMs())
                    ? publishAgain(state)
                    : publishIfDue(state));
  }

  private Future<DeviceState> note(Identity identity) {
    long nowMs = client.nowMs();
    return client
        .compute(() -> device.update(state -> noted(state, state.own().learn(identity, nowMs))))
        .compose(state -> state.hasOld(nowMs) ? forgetOld(nowMs) : Future.succeededFuture(state));
  }

  /** Deletes old secrets; later by as many days as the node keeps messages longer than usual. */
  private Future<DeviceState> forgetOld(long nowMs) {
    long usualDays = Limits.RETENTION.toDays();
    return client
        .status()
        // A node of Parley leaves the days out while it does not know them. Then nothing is
        // deleted.
        .map(node -> node.getLong("message_days", node.containsKey("access") ? 0 : usualDays))
        .compose(
            days -> {
              boolean isForEver = days <= 0 || days > nowMs / Hlc.DAY_MS;
              long thenMs = isForEver ? 0 : nowMs - Math.max(0, days - usualDays) * Hlc.DAY_MS;
              return client.compute(() -> device.update(state -> state.withoutOld(thenMs)));
            });
  }

  /** Learns the user's identity from the node, and publishes nothing. */
  private Future<DeviceState> fetch() {
    return client
        .identity(client.address())
        .compose(found -> found.isPresent() ? note(found.get()) : client.compute(device::state));
  }

  /** Waits while the node is catching up: it may still get an even newer identity. */
  private Future<KeyStatus> publishAgain(DeviceState state) {
    return client
        .isCatchingUp()
        .compose(
            catchingUp ->
                publishIfPresent(
                    state,
                    () ->
                        catchingUp
                            ? Optional.empty()
                            : due(state)
                                .or(() -> state.own().key().flatMap(state.keyring()::secret))));
  }

  private DeviceState noted(DeviceState state, Contact own) {
    Keyring keyring =
        own.key().map(key -> state.keyring().announced(key, own.ts())).orElse(state.keyring());
    return state.withOwn(own.checked(client.nowMs())).withKeyring(keyring);
  }

  private Future<KeyStatus> checkAbsence(boolean catchingUp) {
    if (catchingUp) {
      return Future.succeededFuture(new KeyStatus.Unknown());
    }
    return client
        .compute(device::state)
        .compose(
            state ->
                state.own().ts() == 0
                    ? publishIfDue(state)
                    : Future.succeededFuture(new KeyStatus.Unpublished(true)));
  }

  private Future<KeyStatus> publishIfDue(DeviceState state) {
    return publishIfPresent(state, () -> due(state));
  }

  private Future<KeyStatus> publishIfPresent(
      DeviceState state, Callable<Optional<UserSecret>> secret) {
    return client
        .compute(secret)
        .compose(
            due -> due.isPresent() ? announce(due.get()) : client.compute(() -> status(state)));
  }

  /** The secret whose key should be published now without asking the user, if any. */
  private Optional<UserSecret> due(DeviceState state) {
    Contact own = state.own();
    if (own.key().isEmpty()) {
      // A blob of another format was published on purpose.
      boolean isFree = own.blob().isEmpty() || IdentityBlob.parse(own.blob()).isPresent();
      return own.hadKey() || !isFree || state.keyring().isUnconfirmed()
          ? Optional.empty()
          : state.keyring().newest();
    }
    return own.ts() + RENEWED_AFTER_MS < client.nowMs()
        ? state.keyring().secret(own.key().get()).map(UserSecret::next)
        : Optional.empty();
  }

  static KeyStatus status(DeviceState state) {
    Contact own = state.own();
    if (own.key().isEmpty()) {
      return new KeyStatus.Unpublished(own.hadKey());
    }
    Instant since = Instant.ofEpochMilli(own.ts());
    return state.keyring().secret(own.key().get()).isPresent()
        ? new KeyStatus.Ready(own.key().get().epoch(), since)
        : new KeyStatus.Elsewhere(since);
  }

  private Future<KeyStatus> announce(UserSecret secret) {
    return publish(
        own ->
            IdentityBlob.parse(own.blob())
                .orElse(IdentityBlob.EMPTY)
                .withKey(secret.epoch(), secret.inboxKey().publicKey()),
        Keyring::resumed);
  }

  /**
   * @param change makes the new identity from the known one
   * @param keys changes the keyring once the node has the new identity
   */
  private Future<KeyStatus> publish(
      Function<Contact, IdentityBlob> change, BiFunction<Keyring, IdentityBlob, Keyring> keys) {
    return client
        .compute(() -> device.state().own())
        .compose(
            own ->
                client
                    .compute(() -> change.apply(own))
                    .compose(next -> put(next, own.ts(), keyring -> keys.apply(keyring, next))))
        .compose(state -> client.compute(() -> status(state)));
  }

  private Future<DeviceState> put(IdentityBlob next, long replacedTs, UnaryOperator<Keyring> keys) {
    Bytes blob = next.encode();
    return client
        .putIdentity(blob, replacedTs)
        .compose(
            receipt ->
                // "known" may mean that the node keeps a newer identity from another device.
                receipt.status().equals("known")
                    ? fetch()
                    : client.compute(() -> published(blob, receipt.ts(), keys)));
  }

  /** Changes the name or the picture in the identity, keeping the key. */
  Future<KeyStatus> publishProfile(UnaryOperator<IdentityBlob> edit) {
    return check()
        .compose(
            status ->
                publish(
                    own -> edit.apply(editable(own.blob(), status)), (keyring, next) -> keyring));
  }

  private static IdentityBlob editable(Bytes blob, KeyStatus status) {
    if (status instanceof KeyStatus.Unknown && blob.isEmpty()) {
      throw new IllegalStateException(
          "the node is still fetching records, and your identity may be among them; try again later");
    }
    return IdentityBlob.parse(blob)
        .or(() -> blob.isEmpty() ? Optional.of(IdentityBlob.EMPTY) : Optional.empty())
        .orElseThrow(() -> new Malformed("identity", "has a format that this client doesn't know"));
  }

  private DeviceState published(Bytes blob, long ts, UnaryOperator<Keyring> keys) {
    return device.update(
        state ->
            noted(state.withKeyring(keys.apply(state.keyring())), state.own().learn(blob, ts)));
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
        .compute(
            () -> {
              DeviceState state = device.state();
              return state.own().key().isEmpty()
                  ? state.keyring().newest().orElseGet(() -> begin(state, show))
                  : state
                      .keyring()
                      .secret(state.own().key().get())
                      .orElseGet(() -> begin(state, show));
            })
        .compose(this::announce);
  }

  /** Replaces the user's keys with ones that only this device has. No words bring them back. */
  public Future<KeyStatus> reset() {
    return reset(unseen -> {});
  }

  /**
   * Replaces the user's keys with ones from a second set of twelve words. The user's other devices
   * need these words, which cannot decrypt old messages.
   *
   * @param show gets the words, which are not stored. It may block. If it throws, the keys stay as
   *     they are.
   */
  public Future<KeyStatus> reset(Consumer<Mnemonic> show) {
    return fetch()
        .compose(state -> client.compute(() -> begin(state, show)))
        .compose(this::announce);
  }

  /** Creates a new secret, and stores it before anybody can encrypt to it. */
  private UserSecret begin(DeviceState before, Consumer<Mnemonic> show) {
    long epoch = before.own().key().map(IdentityBlob::epoch).orElse(0L);
    Mnemonic words = Mnemonic.random(12, SharedRandom.INSTANCE);
    show.accept(words);
    UserSecret secret = UserSecret.first(epoch + 1, words);
    device.update(state -> state.withKeyring(state.keyring().with(secret)));
    return secret;
  }

  /**
   * Imports the keys from the user's newest words: the second set if there is one.
   *
   * @return fails with {@link Malformed} if the user's current keys do not derive from them
   */
  public Future<KeyStatus> enterWords(Mnemonic words) {
    return check()
        .compose(
            status ->
                client.compute(
                    () ->
                        status(
                            device.update(
                                state ->
                                    state
                                        .own()
                                        .key()
                                        .flatMap(key -> state.keyring().join(words, key))
                                        .map(state::withKeyring)
                                        .orElseThrow(
                                            () ->
                                                new Malformed(
                                                    "words",
                                                    "do not lead to your present keys"))))));
  }
}

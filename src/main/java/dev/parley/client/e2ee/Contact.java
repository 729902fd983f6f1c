package dev.parley.client.e2ee;

import dev.parley.client.IdentityBlob;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Identity;
import dev.parley.protocol.Limits;
import java.time.Duration;
import java.util.Optional;

/**
 * The cached identity of a user on this device.
 *
 * @param blob the blob of the newest identity seen, empty if none was seen
 * @param digest of that identity, if {@code blob} is only its {@link #brief} form; otherwise null
 * @param ts the signed time of that identity. An older identity never replaces it.
 * @param checkedMs when it was last requested from a node, 0 if never
 * @param hasKey whether that identity has a key to which others can encrypt
 * @param hadKey whether any identity seen so far had such a key
 * @param plainAllowed whether this device's user agreed to write to this user without encryption
 * @param isRecipient whether this device's user has written to this user, also in a group
 */
record Contact(
    Bytes blob,
    Hash digest,
    long ts,
    long checkedMs,
    boolean hasKey,
    boolean hadKey,
    boolean plainAllowed,
    boolean isRecipient) {

  static final Contact UNKNOWN = new Contact(Bytes.EMPTY, null, 0, 0, false, false, false, false);

  private static final long FRESH_MS = Duration.ofDays(1).toMillis();
  private static final long FRESH_KEY_MS = Duration.ofMinutes(1).toMillis();
  private static final long FRESH_NAME_MS = Duration.ofDays(7).toMillis();
  private static final long FRESH_WITHOUT_NAME_MS = Duration.ofSeconds(10).toMillis();

  /** How far an identity may be in the future, since clocks differ. */
  private static final long AHEAD_MS = Duration.ofMinutes(1).toMillis();

  /** The identity with a key to which others can encrypt; empty if there is none. */
  Optional<IdentityBlob> key() {
    return hasKey ? IdentityBlob.parse(blob) : Optional.empty();
  }

  Identity.Version version() {
    return digest == null ? Identity.Version.of(blob, ts) : new Identity.Version(ts, digest);
  }

  /**
   * Without the picture and other large items: a device keeps thousands of contacts in one file.
   */
  Contact brief() {
    if (blob.length() <= Limits.SMALL_BLOB_BYTES) {
      return this;
    }
    Bytes brief = IdentityBlob.parse(blob).map(it -> it.brief().encode()).orElse(Bytes.EMPTY);
    return new Contact(
        brief, version().digest(), ts, checkedMs, hasKey, hadKey, plainAllowed, isRecipient);
  }

  /** Whether the user's own identity was checked recently enough. */
  boolean isFresh(long nowMs) {
    return Math.abs(nowMs - checkedMs) < FRESH_MS;
  }

  /**
   * Whether to encrypt to the cached key without asking. It may have been reset after a theft, and
   * a missing key may be published at any moment.
   */
  boolean hasFreshKey(long nowMs) {
    return hasKey && Math.abs(nowMs - checkedMs) < FRESH_KEY_MS;
  }

  /**
   * Whether the cached name is still fresh. Names are cached longer, as they change less often. A
   * missing one is not: a new user's message can reach a node before the identity does.
   */
  boolean hasFreshName(long nowMs) {
    boolean hasName = IdentityBlob.parse(blob).flatMap(IdentityBlob::name).isPresent();
    return Math.abs(nowMs - checkedMs) < (hasName ? FRESH_NAME_MS : FRESH_WITHOUT_NAME_MS);
  }

  /** Whether the cached identity is newer than this one, and not from a clock that was wrong. */
  boolean replaces(Identity identity, long nowMs) {
    return identity.version().compareTo(version()) < 0 && ts <= nowMs + AHEAD_MS;
  }

  Contact learn(Identity identity, long nowMs) {
    boolean counts =
        identity.version().compareTo(version()) > 0 && !isFromTheFuture(identity, nowMs);
    return counts ? learn(identity.blob(), identity.signed().originTs()) : this;
  }

  static boolean isFromTheFuture(Identity identity, long nowMs) {
    return identity.signed().originTs() > nowMs + AHEAD_MS;
  }

  /** Replaces the identity by a newer one. */
  Contact learn(Bytes newBlob, long newTs) {
    boolean isUsable =
        IdentityBlob.parse(newBlob)
            .filter(identity -> identity.epoch() > 0 && InboxKey.isUsable(identity.key()))
            .isPresent();
    return new Contact(
        newBlob, null, newTs, checkedMs, isUsable, hadKey || isUsable, plainAllowed, isRecipient);
  }

  Contact checked(long nowMs) {
    return new Contact(blob, digest, ts, nowMs, hasKey, hadKey, plainAllowed, isRecipient);
  }

  Contact allowPlain() {
    return new Contact(blob, digest, ts, checkedMs, hasKey, hadKey, true, isRecipient);
  }

  Contact asRecipient() {
    return new Contact(blob, digest, ts, checkedMs, hasKey, hadKey, plainAllowed, true);
  }
}

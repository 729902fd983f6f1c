package dev.parley.client.e2ee;

import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.IdentityBlob;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Identity;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The cached identity of a user on this device.
///
/// @param blob the content of the newest identity seen; empty if none was seen
/// @param digest the digest of that identity, if `blob` is only its [#brief] form
/// @param ts the signed time of that identity, which prevents a rollback to an older one
/// @param checkedMs when the identity was last requested from a node; 0 if never
/// @param hasKey whether the identity has a usable public encryption key
/// @param keyDigest the digest of the last public key seen
/// @param newSecretMs the signed time of the identity in which that key replaced another; 0 if none
///   did
/// @param isRecipient whether the local user has written to this user, directly or in a group
record Contact(
    Bytes blob,
    @Nullable Hash digest,
    long ts,
    long checkedMs,
    boolean hasKey,
    @Nullable Hash keyDigest,
    long newSecretMs,
    boolean isRecipient) {

  static final Contact UNKNOWN = new Contact(Bytes.EMPTY, null, 0, 0, false, null, 0, false);

  private static final long FRESH_MS = Duration.ofDays(1).toMillis();
  private static final long FRESH_NAME_MS = Duration.ofDays(7).toMillis();
  private static final long FRESH_WITHOUT_NAME_MS = Duration.ofSeconds(10).toMillis();

  /// The tolerated clock skew for identities signed in the future.
  private static final long AHEAD_MS = Duration.ofMinutes(1).toMillis();

  /// How far ahead the clock of a node can date its users' identities.
  private static final long MAX_ERROR_MS = Duration.ofHours(2).toMillis();

  /// Returns the digest of a public key. The key itself is too large to store for every contact.
  static Hash digestOf(Bytes publicKey) {
    return new ByteWriter().bytes(publicKey).hash();
  }

  /// Whether the identity has this public key.
  boolean announces(@Nullable Bytes publicKey) {
    return hasKey && publicKey != null && digestOf(publicKey).equals(keyDigest);
  }

  boolean announces(@Nullable UserSecret secret) {
    return hasKey && secret != null && secret.keyDigest().equals(keyDigest);
  }

  Identity.Version version() {
    return digest == null ? Identity.Version.of(blob, ts) : new Identity.Version(ts, digest);
  }

  /// Returns a copy with a large identity reduced to its brief form, since thousands of contacts
  /// share one document.
  Contact brief() {
    if (blob.length() <= Limits.SMALL_BLOB_BYTES) {
      return this;
    }
    Bytes brief = IdentityBlob.parse(blob).map(it -> it.brief().encode()).orElse(Bytes.EMPTY);
    return new Contact(
        brief, version().digest(), ts, checkedMs, hasKey, keyDigest, newSecretMs, isRecipient);
  }

  /// Whether the user's own identity was checked recently enough.
  boolean isFresh(long nowMs) {
    return Math.abs(nowMs - checkedMs) < FRESH_MS;
  }

  /// Whether the cached name is still fresh. Names rarely change and have a long TTL. A missing
  /// name has a short one, since a new user's message can reach a node before the identity does.
  boolean hasFreshName(long nowMs) {
    boolean hasName = IdentityBlob.parse(blob).flatMap(IdentityBlob::name).isPresent();
    return Math.abs(nowMs - checkedMs) < (hasName ? FRESH_NAME_MS : FRESH_WITHOUT_NAME_MS);
  }

  /// Whether the cached identity is newer than this one, and not from a clock that was wrong.
  boolean replaces(Identity identity, long nowMs) {
    return identity.version().compareTo(version()) < 0 && ts <= nowMs + AHEAD_MS;
  }

  /// Whether the identity was in the future when it was stored, and at each check since. Its
  /// successor may then be dated before it.
  boolean isProvisional() {
    return checkedMs != 0 && ts > checkedMs + AHEAD_MS;
  }

  Contact learn(Identity identity, long nowMs) {
    return isSupersededBy(identity, nowMs)
        ? learn(identity.blob(), identity.signed().originTs()).withCheckedMs(nowMs)
        : this;
  }

  /// An identity of the future is better than none. But it neither replaces a sound one, nor blocks
  /// its successor.
  private boolean isSupersededBy(Identity identity, long nowMs) {
    long signedMs = identity.signed().originTs();
    boolean isNewer = identity.version().compareTo(version()) > 0;
    if (signedMs > nowMs + AHEAD_MS) {
      return isNewer && signedMs <= nowMs + MAX_ERROR_MS + AHEAD_MS && (ts == 0 || isProvisional());
    }
    return isNewer || signedMs < ts && signedMs >= ts - MAX_ERROR_MS && isProvisional();
  }

  Contact learn(Bytes newBlob, long newTs) {
    Optional<Hash> key =
        IdentityBlob.parse(newBlob).flatMap(IdentityBlob::key).map(Contact::digestOf);
    boolean isNewSecret = keyDigest != null && !key.orElse(keyDigest).equals(keyDigest);
    return new Contact(
        newBlob,
        null,
        newTs,
        checkedMs,
        key.isPresent(),
        key.orElse(keyDigest),
        isNewSecret ? newTs : newSecretMs,
        isRecipient);
  }

  /// A node moves the corrected clock, so a check never makes a sound identity provisional.
  Contact checked(long nowMs) {
    return withCheckedMs(isProvisional() ? nowMs : Math.max(nowMs, ts - AHEAD_MS));
  }

  Contact unchecked() {
    return withCheckedMs(0);
  }

  private Contact withCheckedMs(long nowMs) {
    return new Contact(blob, digest, ts, nowMs, hasKey, keyDigest, newSecretMs, isRecipient);
  }

  /// Returns a copy marked as keyless, after HPKE has rejected its public key.
  Contact withoutKey() {
    return new Contact(blob, digest, ts, checkedMs, false, keyDigest, newSecretMs, isRecipient);
  }

  Contact asRecipient() {
    return new Contact(blob, digest, ts, checkedMs, hasKey, keyDigest, newSecretMs, true);
  }
}

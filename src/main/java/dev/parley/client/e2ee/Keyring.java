package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The keys of one chat on a device, with the rules for which may encrypt and which may be granted
/// to whom. It may be mutated only within [Keyrings#update].
final class Keyring {

  /// The maximum size of [StoredKey#missingOps].
  private static final int MAX_MISSING_OPS = 8;

  /// Bounds the keyring against flooding. Honest members create a few hundred keys a year, but any
  /// member can grant more.
  static final int MAX_KEYS = 8_192;

  private static final long MAX_AHEAD_MS = Duration.ofMinutes(2).toMillis();
  private static final long MAX_AGE_MS = Duration.ofDays(30).toMillis();
  private static final long REGRANT_INTERVAL_MS = Duration.ofHours(1).toMillis();

  final Hash chat;

  /// The keys by id, in order of arrival.
  final Map<Hash, StoredKey> keys = new LinkedHashMap<>();

  /// The users, at the indexes by which the bit sets of a [StoredKey] refer to them.
  final List<Address> users = new ArrayList<>();

  /// For each user, the start of the one-hour window in which no key is granted to them twice.
  final Map<Address, Long> givenMs = new LinkedHashMap<>();

  /// The HLC timestamp of each user's newest key request that needs no further answer from this
  /// device.
  final Map<Address, Long> answered = new LinkedHashMap<>();

  OwnRequest request = OwnRequest.NONE;

  private final Map<Address, Integer> numbers = new HashMap<>();

  /// The fact that an author has encrypted a message with a key.
  record Use(Hash keyId, Address author) {}

  Keyring(Hash chat) {
    this.chat = chat;
  }

  /// Returns a user's index, assigning one if necessary.
  int number(Address user) {
    return numbers.computeIfAbsent(
        user,
        _ -> {
          users.add(user);
          return users.size() - 1;
        });
  }

  private boolean contains(BitSet set, Address user) {
    Integer number = numbers.get(user);
    return number != null && set.get(number);
  }

  List<Address> usersOf(BitSet set) {
    return set.stream().mapToObj(users::get).toList();
  }

  boolean has(Hash id) {
    return keys.containsKey(id);
  }

  Optional<ChatKey> key(Hash id) {
    return Optional.ofNullable(keys.get(id)).map(stored -> stored.key);
  }

  /// Whether a user has written in the chat with one of the keys.
  boolean hasWriter(Address user) {
    return keys.values().stream().anyMatch(stored -> contains(stored.writers, user));
  }

  /// Adds a key, or updates the metadata of a known one.
  ///
  /// @param missingOps see [StoredKey#missingOps]
  StoredKey add(
      ChatKey key, Address source, @Nullable Hash grant, @Nullable List<Hash> missingOps) {
    StoredKey stored =
        keys.computeIfAbsent(
            key.id(chat),
            _ -> {
              StoredKey added = new StoredKey(key, source);
              added.grant = grant;
              return added;
            });
    // Among several grants of one key, the one with the fewest missing ops wins.
    int maxMissingOps = stored.missingOps == null ? MAX_MISSING_OPS : stored.missingOps.size() - 1;
    if (missingOps != null && missingOps.size() <= maxMissingOps) {
      stored.missingOps = missingOps;
    }
    return stored;
  }

  /// Records who has encrypted with a key and, if the key is current, who the readers are.
  void note(Use use, Audience audience) {
    StoredKey stored = keys.get(use.keyId);
    if (stored == null) {
      return;
    }
    stored.writers.set(number(use.author));
    if (audience.isCurrent(stored.key)) {
      audience.readers().forEach(reader -> stored.readers.set(number(reader)));
    }
  }

  /// Whether [#note] would add nothing that is worth a write to the disk.
  boolean knows(Use use, Audience audience) {
    StoredKey stored = keys.get(use.keyId);
    return stored != null
        && contains(stored.writers, use.author)
        && (!audience.isCurrent(stored.key)
            || audience.readers().stream().allMatch(reader -> contains(stored.readers, reader)));
  }

  /// Returns the newest key with which a user may encrypt. Anybody can create a grant, so a key is
  /// trusted only once a current reader has encrypted with it.
  ///
  /// @param retentionMs the nodes' message retention, which also applies to the key's grants
  Optional<StoredKey> toWrite(
      Address user, Audience audience, boolean isShared, long nowMs, long retentionMs) {
    return keys.values().stream()
        .filter(stored ->
            stored.grant != null && isCurrent(stored.key, audience, isShared, nowMs, retentionMs))
        .filter(stored ->
            usersOf(stored.writers).stream().anyMatch(author -> audience.trusts(user, author)))
        .max(Comparator.comparingLong(stored -> stored.key.createdMs()));
  }

  /// Whether a key matches the audience and the sharing mode, and is neither too old nor from the
  /// future.
  static boolean isCurrent(
      ChatKey key, Audience audience, boolean isShared, long nowMs, long retentionMs) {
    long ageMs = nowMs - key.createdMs();
    return key.isShared() == isShared
        && audience.isCurrent(key)
        && ageMs >= -MAX_AHEAD_MS
        && ageMs <= Math.min(retentionMs / 12, MAX_AGE_MS);
  }

  /// Returns the keys that may be granted to a user, except those that this device has granted them
  /// in the last hour.
  ///
  /// @param newSecretMs when the user's public key last changed; 0 for never
  Map<Hash, ChatKey> keysToShare(Address user, long newSecretMs, Audience audience, long nowMs) {
    Map<Hash, ChatKey> found = new LinkedHashMap<>();
    boolean gave = hasGrantedRecently(user, nowMs);
    keys.forEach((id, stored) -> {
      if (mayShare(stored, user, newSecretMs, audience)
          && !(gave && contains(stored.given, user))) {
        found.put(id, stored.key);
      }
    });
    return found;
  }

  /// Returns the shared keys without a known writer. Only a key with one is passed on.
  Stream<ChatKey> sharedWithoutWriter() {
    return keys.values().stream()
        .filter(stored -> stored.key.isShared() && stored.writers.isEmpty())
        .map(stored -> stored.key);
  }

  /// Returns the earliest time at which somebody may encrypt with a key.
  static long firstUseMs(ChatKey key) {
    return key.createdMs() - MAX_AHEAD_MS;
  }

  static long lastUseMs(ChatKey key) {
    return key.createdMs() + MAX_AGE_MS;
  }

  boolean mayShare(StoredKey stored, Address user, long newSecretMs, Audience audience) {
    if (!audience.readers().contains(user) || stored.writers.isEmpty()) {
      return false;
    }
    // Checks for missing ops that the key's writers knew, since one of them may be the user's
    // removal.
    boolean knowsEnough =
        !stored.readers.isEmpty()
            || stored.missingOps != null && audience.unknown(stored.missingOps).isEmpty();
    return isNoted(stored, user, newSecretMs)
        || stored.key.isShared() && audience.hasHistory() && knowsEnough;
  }

  /// Whether a user was recorded as a reader of a key. After a change of the user's public key,
  /// which an attacker may have published, keys more than 30 days older than the change are
  /// excluded.
  boolean isNoted(StoredKey stored, Address user, long newSecretMs) {
    return contains(stored.readers, user) && stored.key.createdMs() >= newSecretMs - MAX_AGE_MS;
  }

  private boolean hasGrantedRecently(Address user, long nowMs) {
    return Math.abs(nowMs - givenMs.getOrDefault(user, 0L)) < REGRANT_INTERVAL_MS;
  }

  void gave(Address user, Collection<Hash> ids, long nowMs) {
    int number = number(user);
    if (!hasGrantedRecently(user, nowMs)) {
      keys.values().forEach(stored -> stored.given.clear(number));
      givenMs.put(user, nowMs);
    }
    ids.stream().filter(this::has).forEach(id -> requireNonNull(keys.get(id)).given.set(number));
  }

  /// Evicts keys above the limit from the user who has granted the most, unused keys first.
  void limit() {
    if (keys.size() <= MAX_KEYS) {
      return;
    }
    Map<Address, Deque<Hash>> bySource = new HashMap<>();
    keys.entrySet().stream()
        .sorted(Comparator.comparing(entry -> !entry.getValue().writers.isEmpty()))
        .forEach(entry ->
            bySource
                .computeIfAbsent(entry.getValue().source, _ -> new ArrayDeque<>())
                .add(entry.getKey()));
    while (keys.size() > MAX_KEYS) {
      keys.remove(
          Collections.max(bySource.values(), Comparator.comparingInt(Deque::size)).remove());
    }
  }
}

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
import org.jspecify.annotations.Nullable;

/**
 * The keys of one chat on a device, and the rules for writing with them and for giving them. Only
 * {@link Keyrings#update} hands out one to change.
 */
final class Keyring {

  /** How many unknown ops a key may wait for. */
  private static final int MAX_AWAITED = 8;

  /** Honest members make some hundred keys a year, but anybody in the chat can grant more. */
  static final int MAX_KEYS = 8_192;

  private static final long MAX_AHEAD_MS = Duration.ofMinutes(2).toMillis();
  private static final long MAX_AGE_MS = Duration.ofDays(30).toMillis();
  private static final long REGRANT_INTERVAL_MS = Duration.ofHours(1).toMillis();

  final Hash chat;

  /** By id, in the order of arrival. */
  final Map<Hash, StoredKey> keys = new LinkedHashMap<>();

  /** The users that the keys name, by their numbers. */
  final List<Address> users = new ArrayList<>();

  /** When the hour began in which the device has given keys to a user. */
  final Map<Address, Long> givenMs = new LinkedHashMap<>();

  /** The stamp of each user's newest key request that needs no further answer from this device. */
  final Map<Address, Long> answered = new LinkedHashMap<>();

  OwnRequest request = OwnRequest.NONE;

  private final Map<Address, Integer> numbers = new HashMap<>();

  /** A message that was written or opened with a key. */
  record Use(Hash keyId, Address author) {}

  Keyring(Hash chat) {
    this.chat = chat;
  }

  /** Gives a user a number if necessary. */
  int number(Address user) {
    return numbers.computeIfAbsent(
        user,
        absent -> {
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

  /** Whether a user has written in the chat with one of the keys. */
  boolean hasWriter(Address user) {
    return keys.values().stream().anyMatch(stored -> contains(stored.writers, user));
  }

  /**
   * Stores a key, or learns more about one that is there.
   *
   * @param awaits see {@link StoredKey#awaits}
   */
  StoredKey add(ChatKey key, Address source, @Nullable Hash grant, @Nullable List<Hash> awaits) {
    StoredKey stored =
        keys.computeIfAbsent(
            key.id(chat),
            id -> {
              StoredKey added = new StoredKey(key, source);
              added.grant = grant;
              return added;
            });
    if (awaits != null
        && awaits.size() <= (stored.awaits == null ? MAX_AWAITED : stored.awaits.size() - 1)) {
      stored.awaits = awaits;
    }
    return stored;
  }

  /** Notes who has written with a key and, if it fits, the present readers. */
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

  /** Whether {@link #note} would add nothing that is worth a write to the disk. */
  boolean knows(Use use, Audience audience) {
    StoredKey stored = keys.get(use.keyId);
    return stored != null
        && contains(stored.writers, use.author)
        && (!audience.isCurrent(stored.key)
            || audience.readers().stream().allMatch(reader -> contains(stored.readers, reader)));
  }

  /**
   * The newest key with which a user may write. A grant alone proves nothing, since anybody can
   * make one: somebody who is still a reader must have written with the key.
   *
   * @param retentionMs how long nodes keep a message, and so the key's grants
   */
  Optional<StoredKey> toWrite(
      Address user, Audience audience, boolean isShared, long nowMs, long retentionMs) {
    return keys.values().stream()
        .filter(
            stored ->
                stored.grant != null
                    && isCurrent(stored.key, audience, isShared, nowMs, retentionMs))
        .filter(
            stored ->
                usersOf(stored.writers).stream().anyMatch(author -> audience.trusts(user, author)))
        .max(Comparator.comparingLong(stored -> stored.key.createdMs()));
  }

  /** Whether a key fits, is of the right kind, and is neither too old nor from the future. */
  static boolean isCurrent(
      ChatKey key, Audience audience, boolean isShared, long nowMs, long retentionMs) {
    long ageMs = nowMs - key.createdMs();
    return key.isShared() == isShared
        && audience.isCurrent(key)
        && ageMs >= -MAX_AHEAD_MS
        && ageMs <= Math.min(retentionMs / 12, MAX_AGE_MS);
  }

  /**
   * The keys that a user may get, by id, without those that this device gave in the last hour.
   *
   * @param newSecretMs when the user's public key last changed; 0 for never
   */
  Map<Hash, ChatKey> keysToShare(Address user, long newSecretMs, Audience audience, long nowMs) {
    Map<Hash, ChatKey> found = new LinkedHashMap<>();
    boolean gave = hasGrantedRecently(user, nowMs);
    keys.forEach(
        (id, stored) -> {
          if (mayShare(stored, user, newSecretMs, audience)
              && !(gave && contains(stored.given, user))) {
            found.put(id, stored.key);
          }
        });
    return found;
  }

  boolean mayShare(StoredKey stored, Address user, long newSecretMs, Audience audience) {
    if (!audience.readers().contains(user) || stored.writers.isEmpty()) {
      return false;
    }
    // A device that knows less than the key's writers may have missed the user's removal.
    boolean knowsEnough =
        !stored.readers.isEmpty()
            || stored.awaits != null && audience.unknown(stored.awaits).isEmpty();
    return isNoted(stored, user, newSecretMs)
        || stored.key.isShared() && audience.hasHistory() && knowsEnough;
  }

  /** Whoever publishes a new public key for a user gets only the keys of the 30 days before. */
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

  /** Above the limit, the source of the most keys loses some: first those that opened nothing. */
  void limit() {
    if (keys.size() <= MAX_KEYS) {
      return;
    }
    Map<Address, Deque<Hash>> bySource = new HashMap<>();
    keys.entrySet().stream()
        .sorted(Comparator.comparing(entry -> !entry.getValue().writers.isEmpty()))
        .forEach(
            entry ->
                bySource
                    .computeIfAbsent(entry.getValue().source, any -> new ArrayDeque<>())
                    .add(entry.getKey()));
    while (keys.size() > MAX_KEYS) {
      keys.remove(
          Collections.max(bySource.values(), Comparator.comparingInt(Deque::size)).remove());
    }
  }
}

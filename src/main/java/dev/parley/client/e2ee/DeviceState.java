package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The state that a device needs to encrypt and decrypt.
 *
 * @param keyring the user's secrets
 * @param own the user's own identity
 * @param contacts other users, the most recently updated last
 * @param sentKeys by group
 * @param givenKeys by chat: keys of old messages that others gave to this user
 */
record DeviceState(
    Keyring keyring,
    Contact own,
    Map<Address, Contact> contacts,
    Map<Hash, SentKey> sentKeys,
    Map<Hash, GivenKeys> givenKeys) {

  static final DeviceState EMPTY =
      new DeviceState(Keyring.EMPTY, Contact.UNKNOWN, Map.of(), Map.of(), Map.of());

  /**
   * The limit for recipients, and again for all other users. So strangers, whose names are only
   * shown, cannot make the device forget the key of a recipient.
   */
  private static final int MAX_CONTACTS = 4_096;

  private static final int MAX_GROUPS = 256;

  /** The limit for all chats together, since strangers can send keys too. */
  private static final int MAX_GIVEN_KEYS = 16_384;

  /**
   * Keys of old messages of one chat.
   *
   * @param untilMs when the messages have expired
   */
  record GivenKeys(List<MessageKey> keys, long untilMs) {

    private static final int MAX = 2_048;
    static final long KEPT_MS = Duration.ofDays(31).toMillis();

    GivenKeys {
      keys = List.copyOf(keys);
    }

    /**
     * Adds the keys of a message with this signed time. Above the limit, the oldest are evicted.
     */
    private GivenKeys with(List<MessageKey> more, long ts) {
      Map<Hash, MessageKey> all = new LinkedHashMap<>();
      keys.forEach(key -> all.put(key.id(), key));
      more.forEach(key -> all.put(key.id(), key));
      List<MessageKey> newest = new ArrayList<>(all.values());
      return new GivenKeys(
          newest.subList(Math.max(0, newest.size() - MAX), newest.size()),
          Math.max(untilMs, ts + KEPT_MS));
    }

    Bytes secrets() {
      ByteArrayOutputStream secrets = new ByteArrayOutputStream();
      keys.forEach(key -> secrets.writeBytes(key.bytes()));
      return Bytes.of(secrets.toByteArray());
    }
  }

  DeviceState {
    contacts = Collections.unmodifiableMap(contacts);
    sentKeys = Collections.unmodifiableMap(sentKeys);
    givenKeys = Collections.unmodifiableMap(givenKeys);
  }

  Contact contact(Address user) {
    return contacts.getOrDefault(user, Contact.UNKNOWN);
  }

  DeviceState withKeyring(Keyring changed) {
    return new DeviceState(changed, own, contacts, sentKeys, givenKeys);
  }

  DeviceState withOwn(Contact changed) {
    return new DeviceState(keyring, changed, contacts, sentKeys, givenKeys);
  }

  /** A copy with these users changed, and moved to the end. */
  DeviceState withContacts(
      Collection<Address> users, BiFunction<Address, Contact, Contact> change) {
    Map<Address, Contact> changed = new LinkedHashMap<>(contacts);
    for (Address user : users) {
      changed.remove(user);
      changed.put(user, change.apply(user, contact(user)));
    }
    evict(changed, Contact::isRecipient);
    evict(changed, contact -> !contact.isRecipient());
    return new DeviceState(keyring, own, changed, sentKeys, givenKeys);
  }

  private static void evict(Map<Address, Contact> contacts, Predicate<Contact> kind) {
    List<Address> oldestFirst =
        contacts.keySet().stream().filter(user -> kind.test(contacts.get(user))).toList();
    oldestFirst
        .subList(0, Math.max(0, oldestFirst.size() - MAX_CONTACTS))
        .forEach(contacts::remove);
  }

  DeviceState withSentKey(Hash group, SentKey key) {
    Map<Hash, SentKey> changed = with(sentKeys, group, key, MAX_GROUPS);
    return new DeviceState(keyring, own, contacts, changed, givenKeys);
  }

  DeviceState withGivenKeys(Hash chat, List<MessageKey> keys, long ts) {
    GivenKeys before = givenKeys.getOrDefault(chat, new GivenKeys(List.of(), 0));
    Map<Hash, GivenKeys> changed = with(givenKeys, chat, before.with(keys, ts), MAX_GROUPS);
    int count = changed.values().stream().mapToInt(given -> given.keys().size()).sum();
    for (Iterator<GivenKeys> oldest = changed.values().iterator(); count > MAX_GIVEN_KEYS; ) {
      count -= oldest.next().keys().size();
      oldest.remove();
    }
    return new DeviceState(keyring, own, contacts, sentKeys, changed);
  }

  /** Whether {@link #withoutOld} may drop something. */
  boolean hasOld(long nowMs) {
    return keyring.hasOld(nowMs)
        || sentKeys.values().stream().anyMatch(key -> key.ts() + GivenKeys.KEPT_MS < nowMs)
        || givenKeys.values().stream().anyMatch(keys -> keys.untilMs() < nowMs);
  }

  /** A copy without the secrets whose messages have all expired. The clock must be right. */
  DeviceState withoutOld(long nowMs) {
    Map<Hash, SentKey> sent = new LinkedHashMap<>(sentKeys);
    sent.values().removeIf(key -> key.ts() + GivenKeys.KEPT_MS < nowMs);
    Map<Hash, GivenKeys> given = new LinkedHashMap<>(givenKeys);
    given.values().removeIf(keys -> keys.untilMs() < nowMs);
    return new DeviceState(keyring.withoutOld(nowMs), own, contacts, sent, given);
  }

  /** A copy with an entry added at the end; above the limit, the first entry is evicted. */
  private static <K, V> Map<K, V> with(Map<K, V> map, K key, V value, int max) {
    Map<K, V> copy = new LinkedHashMap<>(map);
    copy.remove(key);
    copy.put(key, value);
    if (copy.size() > max) {
      copy.remove(copy.keySet().iterator().next());
    }
    return copy;
  }
}

package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The user's secret and the identities that a device has seen. Chat keys are in [Keyrings].
///
/// @param isRecovered whether the secret comes from recovery words that no identity has confirmed
///   yet
/// @param next a pending secret, which becomes current once an identity publishes its public key
/// @param own the user's own identity
/// @param contacts other users, the most recently updated last
record DeviceState(
    @Nullable UserSecret secret,
    boolean isRecovered,
    @Nullable UserSecret next,
    Contact own,
    Map<Address, Contact> contacts) {

  static final DeviceState EMPTY = new DeviceState(null, false, null, Contact.UNKNOWN, Map.of());

  /// The cache limit, applied separately to recipients and to other users, so that strangers cannot
  /// evict a recipient's key.
  private static final int MAX_CONTACTS = 4_096;

  DeviceState {
    contacts = Collections.unmodifiableMap(contacts);
  }

  Contact contact(Address user) {
    return contacts.getOrDefault(user, Contact.UNKNOWN);
  }

  /// The secret, unless the device has none or the user's identity announces another.
  Optional<UserSecret> currentSecret() {
    return Optional.ofNullable(secret).filter(it -> !own.hasKey() || own.announces(it));
  }

  DeviceState withSecret(UserSecret other, boolean isFromMnemonic) {
    return new DeviceState(other, isFromMnemonic, null, own, contacts);
  }

  /// Returns a copy with this secret, unless the device already has one.
  DeviceState withFirstSecret(UserSecret first, boolean isFromMnemonic) {
    return secret == null ? withSecret(first, isFromMnemonic) : this;
  }

  DeviceState withNext(UserSecret other) {
    return new DeviceState(secret, isRecovered, other, own, contacts);
  }

  DeviceState withOwn(Contact changed) {
    return changed.announces(next)
        ? new DeviceState(next, false, null, changed, contacts)
        : new DeviceState(
            secret, isRecovered && !changed.announces(secret), next, changed, contacts);
  }

  /// Returns a copy with these contacts updated, and moved to the end of the eviction order.
  DeviceState withContacts(
      Collection<Address> users, BiFunction<Address, Contact, Contact> change) {
    Map<Address, Contact> changed = new LinkedHashMap<>(contacts);
    for (Address user : users) {
      changed.remove(user);
      changed.put(user, change.apply(user, contact(user)));
    }
    evict(changed, Contact::isRecipient);
    evict(changed, contact -> !contact.isRecipient());
    return new DeviceState(secret, isRecovered, next, own, changed);
  }

  private static void evict(Map<Address, Contact> contacts, Predicate<Contact> kind) {
    List<Address> oldestFirst =
        contacts.keySet().stream().filter(user -> kind.test(contacts.get(user))).toList();
    oldestFirst
        .subList(0, Math.max(0, oldestFirst.size() - MAX_CONTACTS))
        .forEach(contacts::remove);
  }
}

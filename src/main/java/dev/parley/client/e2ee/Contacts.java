package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.BoundedMap;
import dev.parley.base.MalformedException;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.IdentityBlob;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Identity;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Looks up the identities of other users, and remembers the newest ones.
final class Contacts {

  /// How many public keys are kept in memory.
  private static final int MAX_PUBLIC_KEYS = 2 * EncryptedClient.MAX_READERS;

  private final ParleyClientImpl client;
  private final Device device;
  private final DeviceStore store;

  /// Cached public keys. An entry is valid only while it matches its user's [Contact].
  private final Map<Address, Bytes> publicKeys =
      Collections.synchronizedMap(new BoundedMap<>(MAX_PUBLIC_KEYS));

  Contacts(ParleyClientImpl client, Device device, DeviceStore store) {
    this.client = client;
    this.device = device;
    this.store = store;
  }

  /// Returns the locally known public keys of some users of a chat, without a request.
  Map<Address, Bytes> knownKeys(Hash chat, Collection<Address> users) {
    DeviceState state = device.state();
    Map<Address, Bytes> known = announced(state, users, publicKeys);
    if (users.stream().anyMatch(user -> state.contact(user).hasKey() && !known.containsKey(user))) {
      known.putAll(announced(state, users, read(chat)));
      publicKeys.putAll(known);
    }
    if (users.contains(client.address())) {
      IdentityBlob.parse(state.own().blob())
          .flatMap(IdentityBlob::key)
          .or(() -> state.currentSecret().map(UserSecret::publicKey))
          .ifPresent(own -> known.put(client.address(), own));
    }
    return known;
  }

  private static Map<Address, Bytes> announced(
      DeviceState state, Collection<Address> users, Map<Address, Bytes> candidates) {
    Map<Address, Bytes> found = new TreeMap<>();
    for (Address user : users) {
      Bytes key = candidates.get(user);
      if (state.contact(user).announces(key)) {
        found.put(user, key);
      }
    }
    return found;
  }

  /// Asks the node for newer identities of all readers of a chat, and stores their public keys.
  Map<Address, Bytes> refreshReaders(Hash chat, Collection<Address> readers) {
    Map<Address, Bytes> keys = refreshKeys(chat, readers);
    write(chat, keys);
    return keys;
  }

  /// Like [#refreshReaders], but for a subset of the readers, and without persisting their keys.
  Map<Address, Bytes> refreshKeys(Hash chat, Collection<Address> users) {
    List<Address> others = users.stream().filter(user -> !user.equals(client.address())).toList();
    Map<Address, Bytes> known = knownKeys(chat, others);
    DeviceState state = device.state();
    List<Address> complete =
        others.stream()
            .filter(user -> known.containsKey(user) || !state.contact(user).hasKey())
            .toList();
    learn(
        others, await(client.identities(others, versions(state, complete))), Contact::asRecipient);
    return knownKeys(chat, users);
  }

  /// Records that HPKE has rejected the public keys of these users.
  void markKeyless(Collection<Address> users) {
    if (!users.isEmpty()) {
      device.update(state -> state.withContacts(users, (_, known) -> known.withoutKey()));
    }
  }

  /// Returns the users who had no public key at the last lookup.
  List<Address> keyless(Collection<Address> users) {
    DeviceState state = device.state();
    return users.stream()
        .filter(user -> state.contact(user).checkedMs() > 0 && !state.contact(user).hasKey())
        .toList();
  }

  /// Reads the persisted public keys of a chat's readers. This is only a cache: after a storage
  /// failure they are fetched again.
  private Map<Address, Bytes> read(Hash chat) {
    Map<Address, Bytes> keys = new HashMap<>();
    try {
      for (ByteReader in = new ByteReader(storeOf(chat).read()); in.remaining() > 0; ) {
        keys.put(in.address(), in.bytes(IdentityBlob.KEY_BYTES));
      }
      return keys;
    } catch (StorageException | MalformedException _) {
      return Map.of();
    }
  }

  private void write(Hash chat, Map<Address, Bytes> keys) {
    ByteWriter out = new ByteWriter();
    keys.forEach((user, key) -> out.bytes(user).bytes(key));
    Bytes content = out.toBytes();
    try {
      storeOf(chat).update(stored -> stored.equals(content) ? stored : content);
    } catch (StorageException | MalformedException | RefusedException _) {
      // Ignores the failed write: the keys are in memory, and a later run fetches them again.
    }
  }

  private DeviceStore storeOf(Hash chat) {
    return store.child("readers " + chat);
  }

  /// The names of the users who have one; see [#profiles].
  Map<Address, String> names(Collection<Address> users) {
    Map<Address, String> names = new TreeMap<>();
    profiles(users).forEach((user, it) -> it.name().ifPresent(name -> names.put(user, name)));
    return names;
  }

  /// Returns the users who are marked as bots; see [#profiles].
  Set<Address> bots(Collection<Address> users) {
    return botsAmong(profiles(users));
  }

  /// Like [#bots], but uses only cached profiles.
  Set<Address> knownBots(Collection<Address> users) {
    return botsAmong(profiles(device.state(), users));
  }

  private static Set<Address> botsAmong(Map<Address, IdentityBlob> profiles) {
    profiles.values().removeIf(profile -> !profile.isBot());
    return profiles.keySet();
  }

  /// Returns the profiles of users. A call makes at most one request, for those missing or older
  /// than a week; the next call fetches more.
  private Map<Address, IdentityBlob> profiles(Collection<Address> users) {
    DeviceState state = device.state();
    List<Address> old =
        users.stream()
            .filter(user -> !user.equals(client.address()))
            .filter(user -> !state.contact(user).hasFreshName(client.nowMs()))
            .distinct()
            .sorted(Comparator.comparingLong(user -> state.contact(user).checkedMs()))
            .limit(ParleyClient.IDENTITIES_PER_REQUEST)
            .toList();
    try {
      if (!old.isEmpty()) {
        learn(old, await(client.identities(old, versions(state, old))), contact -> contact);
      }
    } catch (RuntimeException _) {
      // Falls back to the stale profiles until the next call.
    }
    return profiles(device.state(), users);
  }

  private Map<Address, IdentityBlob> profiles(DeviceState state, Collection<Address> users) {
    Map<Address, IdentityBlob> profiles = new TreeMap<>();
    for (Address user : users) {
      Contact contact = user.equals(client.address()) ? state.own() : state.contact(user);
      IdentityBlob.parse(contact.blob()).ifPresent(profile -> profiles.put(user, profile));
    }
    return profiles;
  }

  /// Omits provisional identities, since the node would leave out a successor that looks older.
  private static Map<Address, Identity.Version> versions(DeviceState state, List<Address> users) {
    Map<Address, Identity.Version> known = new TreeMap<>();
    for (Address user : users) {
      Contact contact = state.contact(user);
      if (contact.ts() != 0 && !contact.isProvisional()) {
        known.put(user, contact.version());
      }
    }
    return known;
  }

  private void learn(
      List<Address> asked, Map<Address, Identity> found, UnaryOperator<Contact> change) {
    long nowMs = client.nowMs();
    DeviceState learned =
        device.update(state ->
            state.withContacts(
                asked,
                (user, known) ->
                    change
                        .apply(
                            found.containsKey(user)
                                ? known.learn(found.get(user), nowMs).brief()
                                : known)
                        .checked(nowMs)));
    found.forEach((user, identity) ->
        IdentityBlob.parse(identity.blob())
            .flatMap(IdentityBlob::key)
            .filter(learned.contact(user)::announces)
            .ifPresent(key -> publicKeys.put(user, key)));
  }

  /// Stores an identity from a live event.
  void learn(Identity identity) {
    Address user = identity.author();
    learn(List.of(user), Map.of(user, identity), contact -> contact);
  }
}

package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The secret, the identities and the chat keys in a device's store, as an archive has them. The
 * methods block.
 */
public final class StoredKeys {

  /** How many unknown ops a key may wait for. */
  public static final int MAX_AWAITED = 8;

  /** The newest identity of a user that the device has seen. */
  public record Person(Address address, Bytes blob, long ts) {}

  /**
   * A chat key with what the device knows about it; see {@link StoredKey}.
   *
   * @param grant may be null
   * @param awaits may be null
   */
  public record Key(
      Bytes key,
      long usedMs,
      Hash grant,
      List<Address> readers,
      List<Address> writers,
      List<Hash> awaits) {

    public Key {
      if (key.length() != ChatKey.BYTES) {
        throw new Malformed("key", "must be " + ChatKey.BYTES + " bytes");
      }
    }
  }

  private final Device device;
  private final Keyrings keyrings;
  private final Address self;

  public StoredKeys(DeviceStore store, Address self) {
    this.device = new Device(store);
    this.keyrings = new Keyrings(store);
    this.self = self;
  }

  /** Null if the device has none. */
  public Bytes secret() {
    UserSecret secret = device.state().secret();
    return secret == null ? null : Bytes.of(secret.bytes());
  }

  /** Gives the secret to a device that has none. */
  public void addSecret(Bytes secret) {
    device.update(state -> state.withFirstSecret(UserSecret.of(secret.view()), false));
  }

  /** The user, and the others. */
  public List<Person> people() {
    Map<Address, Contact> all = new LinkedHashMap<>(device.state().contacts());
    all.put(self, device.state().own());
    return all.entrySet().stream()
        .filter(one -> one.getValue().ts() > 0)
        .map(one -> person(one.getKey(), one.getValue()))
        .toList();
  }

  /** An identity with the name alone is dated earlier, so that the whole one replaces it. */
  private static Person person(Address user, Contact contact) {
    return new Person(user, contact.blob(), contact.ts() - (contact.digest() == null ? 0 : 1));
  }

  /** Takes the identities that are newer than the device's. */
  public void addPeople(List<Person> people) {
    Map<Address, Person> others = new LinkedHashMap<>();
    people.forEach(person -> others.put(person.address, person));
    Person own = others.remove(self);
    device.update(
        state ->
            state
                .withOwn(own == null ? state.own() : newer(state.own(), own))
                .withContacts(
                    others.keySet(), (user, known) -> newer(known, others.get(user)).brief()));
  }

  private static Contact newer(Contact known, Person person) {
    return person.ts <= known.ts() ? known : known.learn(person.blob, person.ts).checked(0);
  }

  public List<Key> keys(Hash chat) {
    Keyring ring = keyrings.reload(chat);
    DeviceState state = device.state();
    return ring.keys.values().stream()
        .map(
            stored ->
                new Key(
                    stored.key.bytes(),
                    stored.usedMs,
                    stored.grant,
                    ring.usersOf(stored.readers).stream()
                        .filter(
                            user -> ring.isNoted(stored, user, state.contact(user).newSecretMs()))
                        .sorted()
                        .toList(),
                    ring.usersOf(stored.writers).stream().sorted().toList(),
                    stored.awaits))
        .toList();
  }

  public void addKeys(Hash chat, List<Key> keys) {
    keyrings.save(
        chat,
        ring ->
            keys.forEach(
                one ->
                    ChatKey.parse(one.key)
                        .ifPresent(
                            key -> {
                              StoredKey stored =
                                  ring.add(key, self, one.grant, one.awaits, one.usedMs);
                              stored.usedMs = Math.max(stored.usedMs, one.usedMs);
                              one.readers.forEach(user -> stored.readers.set(ring.number(user)));
                              one.writers.forEach(user -> stored.writers.set(ring.number(user)));
                            })));
  }
}

package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The secrets and identities in a device's store, as an archive has them. The methods block. */
public final class StoredKeys {

  /**
   * Consecutive secrets.
   *
   * @param announced when each epoch after the first was announced
   * @param replacedMs when a new beginning ended the chain; 0 if none did
   */
  public record Chain(long epoch, Bytes secret, List<Long> announced, long replacedMs) {}

  /** The newest identity of a user that the device has seen. */
  public record Person(Address address, Bytes blob, long ts, boolean hadKey) {}

  /** The key of old messages. */
  public record GivenKey(Bytes key, long untilMs) {}

  private final Device device;
  private final Address self;

  public StoredKeys(DeviceStore store, Address self) {
    this.device = new Device(store);
    this.self = self;
  }

  /** The present one is last. */
  public List<Chain> chains() {
    return device.state().keyring().lines().stream().map(this::chain).toList();
  }

  private Chain chain(Keyring.Line line) {
    List<Long> announced = new ArrayList<>();
    for (long epoch = line.oldest().epoch(); epoch < line.latest(); epoch++) {
      Map.Entry<Long, Long> replaced = line.replaced().ceilingEntry(epoch);
      announced.add(replaced == null ? device.state().own().ts() : replaced.getValue());
    }
    return new Chain(
        line.oldest().epoch(), Bytes.of(line.oldest().bytes()), announced, line.endedMs());
  }

  /** Gives secrets to a device that has none. */
  public void addChains(List<Chain> chains) {
    Keyring keyring = new Keyring(chains.stream().map(StoredKeys::line).toList());
    device.update(state -> state.keyring().lines().isEmpty() ? state.withKeyring(keyring) : state);
  }

  private static Keyring.Line line(Chain chain) {
    NavigableMap<Long, Long> replaced = new TreeMap<>();
    chain.announced.forEach(time -> replaced.put(chain.epoch + replaced.size(), time));
    return new Keyring.Line(
        UserSecret.of(chain.epoch, chain.secret.view()),
        chain.epoch + replaced.size(),
        replaced,
        chain.replacedMs);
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

  /** An identity without its picture is dated earlier, so that the whole one replaces it. */
  private static Person person(Address user, Contact contact) {
    return new Person(
        user, contact.blob(), contact.ts() - (contact.digest() == null ? 0 : 1), contact.hadKey());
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
    if (person.ts <= known.ts()) {
      return known;
    }
    Contact it = known.learn(person.blob, person.ts);
    return new Contact(
        it.blob(),
        null,
        it.ts(),
        0,
        it.hasKey(),
        it.hadKey() || person.hadKey,
        it.plainAllowed(),
        it.isRecipient());
  }

  public List<GivenKey> givenKeys(Hash chat) {
    DeviceState.GivenKeys given = device.state().givenKeys().get(chat);
    return given == null
        ? List.of()
        : given.keys().stream()
            .map(key -> new GivenKey(Bytes.of(key.bytes()), given.untilMs()))
            .toList();
  }

  public void addGivenKeys(Hash chat, List<GivenKey> given) {
    List<MessageKey> keys = given.stream().map(one -> MessageKey.of(one.key.view())).toList();
    given.stream()
        .mapToLong(GivenKey::untilMs)
        .max()
        .ifPresent(
            untilMs ->
                device.update(
                    state ->
                        state.withGivenKeys(chat, keys, untilMs - DeviceState.GivenKeys.KEPT_MS)));
  }

  /** Whether the user has agreed to write to somebody without encryption. */
  public boolean allowsPlain(Address peer) {
    return device.state().contact(peer).plainAllowed();
  }

  public void allowPlain(Address peer) {
    device.update(state -> state.withContacts(List.of(peer), (user, it) -> it.allowPlain()));
  }
}

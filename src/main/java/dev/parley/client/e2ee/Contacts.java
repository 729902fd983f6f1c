package dev.parley.client.e2ee;

import dev.parley.client.IdentityBlob;
import dev.parley.client.ParleyClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Identity;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Looks up the keys of other users, and remembers the newest ones. */
final class Contacts {

  /** Each costs a request and the check of a signature. */
  private static final int MAX_NAMES = 8;

  private final ParleyClient client;
  private final Device device;

  Contacts(ParleyClient client, Device device) {
    this.client = client;
    this.device = device;
  }

  /** Asks the node for those whose identity is unknown or a day old; then the state knows them. */
  Future<DeviceState> refresh(Collection<Address> users) {
    return client
        .compute(device::state)
        .compose(
            state -> {
              List<Address> old =
                  users.stream()
                      .filter(user -> !user.equals(client.address()))
                      .filter(user -> !state.contact(user).isFresh(client.nowMs()))
                      .toList();
              return old.isEmpty() ? Future.succeededFuture(state) : fetch(old);
            });
  }

  /**
   * The names that users gave themselves, of those who did. The node is asked for a few that are
   * unknown or a week old; the next call asks for others.
   */
  Future<Map<Address, String>> names(Collection<Address> users) {
    return client
        .compute(device::state)
        .compose(
            state -> {
              List<Address> old =
                  users.stream()
                      .filter(user -> !user.equals(client.address()))
                      .filter(user -> !state.contact(user).hasFreshName(client.nowMs()))
                      .distinct()
                      .limit(MAX_NAMES)
                      .toList();
              return old.isEmpty() ? Future.succeededFuture(state) : fetch(old).otherwise(state);
            })
        .map(state -> names(state, users));
  }

  private Map<Address, String> names(DeviceState state, Collection<Address> users) {
    Map<Address, String> names = new TreeMap<>();
    for (Address user : users) {
      Contact contact = user.equals(client.address()) ? state.own() : state.contact(user);
      IdentityBlob.parse(contact.blob())
          .flatMap(IdentityBlob::name)
          .ifPresent(name -> names.put(user, name));
    }
    return names;
  }

  /** Asks the node for these users, whatever is known of them. */
  Future<DeviceState> fetch(List<Address> users) {
    List<Future<Optional<Identity>>> answers = users.stream().map(client::identity).toList();
    return Future.all(answers)
        .compose(
            all -> {
              Map<Address, Optional<Identity>> found = new TreeMap<>();
              for (int i = 0; i < users.size(); i++) {
                found.put(users.get(i), answers.get(i).result());
              }
              return client.compute(() -> device.update(state -> learn(state, found)));
            });
  }

  private DeviceState learn(DeviceState state, Map<Address, Optional<Identity>> found) {
    long nowMs = client.nowMs();
    DeviceState changed = state;
    for (Map.Entry<Address, Optional<Identity>> one : found.entrySet()) {
      Contact known = state.contact(one.getKey());
      Contact now = one.getValue().map(identity -> known.learn(identity, nowMs)).orElse(known);
      changed = changed.withContact(one.getKey(), now.checked(nowMs));
    }
    return changed;
  }

  /** Notes an identity that an event has brought. */
  Future<DeviceState> learn(Identity identity) {
    return client.compute(
        () ->
            device.update(state -> learn(state, Map.of(identity.author(), Optional.of(identity)))));
  }
}

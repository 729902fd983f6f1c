package dev.parley.client.e2ee;

import dev.parley.client.IdentityBlob;
import dev.parley.client.ParleyClient;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Identity;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Looks up the keys of other users, and remembers the newest ones. */
final class Contacts {

  private final ParleyClient client;
  private final Device device;

  Contacts(ParleyClient client, Device device) {
    this.client = client;
    this.device = device;
  }

  /**
   * Fetches the identities that have no key or are older than a minute; returns the updated state.
   */
  Future<DeviceState> refresh(Collection<Address> users) {
    return client
        .compute(() -> markRecipients(users))
        .compose(
            state -> {
              List<Address> old =
                  users.stream()
                      .filter(user -> !user.equals(client.address()))
                      .filter(user -> !state.contact(user).hasFreshKey(client.nowMs()))
                      .toList();
              return old.isEmpty() ? Future.succeededFuture(state) : fetch(old);
            });
  }

  /**
   * Like {@link #refresh}, for the other user of a dialog. A missing key can lead to plain text, so
   * it is never taken from the cache, nor from an answer that may be wrong.
   */
  Future<DeviceState> refreshPeer(Address peer) {
    return client
        .compute(() -> markRecipients(List.of(peer)))
        .compose(
            state ->
                state.contact(peer).hasKey() || peer.equals(client.address())
                    ? refresh(List.of(peer))
                    : client.identity(peer).compose(found -> learnPeer(peer, found)));
  }

  private DeviceState markRecipients(Collection<Address> users) {
    DeviceState known = device.state();
    List<Address> unmarked =
        users.stream()
            .filter(user -> !user.equals(client.address()) && !known.contact(user).isRecipient())
            .toList();
    return unmarked.isEmpty()
        ? known
        : device.update(state -> state.withContacts(unmarked, (user, it) -> it.asRecipient()));
  }

  private Future<DeviceState> learnPeer(Address peer, Optional<Identity> found) {
    if (found.isPresent() && Contact.isFromTheFuture(found.get(), client.nowMs())) {
      throw new UntrustedAnswerException("the identity of " + peer + " is dated in the future");
    }
    Map<Address, Identity> identities = found.map(it -> Map.of(peer, it)).orElse(Map.of());
    return client.compute(() -> device.update(state -> learn(state, List.of(peer), identities)));
  }

  /**
   * The names of the users who have one. Each call makes at most one request, for the names that
   * are missing or older than a week; the next call fetches more.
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
                      .sorted(Comparator.comparingLong(user -> state.contact(user).checkedMs()))
                      .limit(ParleyClient.IDENTITIES_PER_REQUEST)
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

  /** Fetches the identities of these users, even if they are cached. */
  Future<DeviceState> fetch(List<Address> users) {
    return client
        .compute(() -> versions(device.state(), users))
        .compose(known -> client.identities(users, known))
        .compose(found -> client.compute(() -> device.update(state -> learn(state, users, found))));
  }

  private static Map<Address, Identity.Version> versions(DeviceState state, List<Address> users) {
    Map<Address, Identity.Version> known = new TreeMap<>();
    users.forEach(user -> known.put(user, state.contact(user).version()));
    known.values().removeIf(version -> version.ts() == 0);
    return known;
  }

  private DeviceState learn(DeviceState state, List<Address> asked, Map<Address, Identity> found) {
    long nowMs = client.nowMs();
    return state.withContacts(
        asked,
        (user, known) ->
            (found.containsKey(user) ? known.learn(found.get(user), nowMs).brief() : known)
                .checked(nowMs));
  }

  /** Stores an identity from a live event. */
  Future<DeviceState> learn(Identity identity) {
    Address user = identity.author();
    return client.compute(
        () -> device.update(state -> learn(state, List.of(user), Map.of(user, identity))));
  }
}

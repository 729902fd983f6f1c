package dev.parley.host;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.RefusedException;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.e2ee.UserSecret;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.Purge;
import dev.parley.crypto.JoinLink;
import dev.parley.node.bus.RosterStatus;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Admits and removes accounts, and publishes their identities. The methods block, and must not run
/// concurrently: an add that does not know of a removal would undo it.
final class Accounts {

  private final ParleyClientImpl application;
  private final NetworkClient network;
  private final Hash networkId;
  private final KeyDerivation keys;
  private final Roster roster;

  Accounts(ParleyClientImpl application, Hash networkId, KeyDerivation keys, Roster roster) {
    this.application = application;
    this.network = NetworkClient.of(application);
    this.networkId = networkId;
    this.keys = keys;
    this.roster = roster;
  }

  /// Makes the application the first admin of a new network, and gives both its name.
  ///
  /// @param firstLink the node's link for the first admin, if it offers one
  void setUpApplication(String name, @Nullable JoinLink firstLink) {
    if (!roster.awaitStatusOf(application.address()).isPerson()) {
      if (await(roster.summary()).people() > 0) {
        throw new IllegalStateException(
            "the network has people, but not the account of this secret. Pass the secret with which"
                + " it was founded, or found a new network in a new data directory");
      }
      if (firstLink == null) {
        throw new IllegalStateException(
            "the network has no admin yet, and this node cannot appoint one. Call ChatHost.create at"
                + " the instance that has founded it first");
      }
      await(LinkClient.of(application).join(firstLink));
    }
    publish(keys.application(), IdentityBlob.EMPTY.asBot().withName(name));
    if (!await(roster.summary()).name().equals(name)) {
      await(network.rename(name));
    }
  }

  Address put(String id, String name) {
    HostedAccount user = keys.user(id);
    RosterStatus status = roster.awaitStatusOf(user.address());
    if (status == RosterStatus.STRANGER) {
      await(application.groups().add(networkId, user.address(), Role.MEMBER));
    } else if (!status.isPerson()) {
      throw new RefusedException(
          NOT_ALLOWED,
          "the user " + id + " was removed for good. Give the new user an id that was never used");
    }
    publish(user, IdentityBlob.EMPTY.withName(name));
    return user.address();
  }

  /// Publishes an account's identity with its encryption key. Of the old one it keeps only the
  /// picture, so that a modified client can neither pose as a bot nor leave no room for the name.
  private void publish(HostedAccount account, IdentityBlob profile) {
    ParleyClientImpl client = application.signedBy(account.key());
    Optional<Identity> old = await(client.identity(account.address()));
    IdentityBlob known =
        old.flatMap(identity -> IdentityBlob.parse(identity.blob())).orElse(IdentityBlob.EMPTY);
    IdentityBlob wanted =
        profile
            .withPictureOf(known)
            .withKey(UserSecret.of(account.secret().toArray()).publicKey())
            .withNameDigest();
    if (!hasSameItems(known, wanted)) {
      long replacedTs = old.map(identity -> identity.signed().originTs()).orElse(0L);
      await(client.putIdentity(wanted.encode(), replacedTs));
    }
  }

  /// Ignores the order, which differs in the web client.
  private static boolean hasSameItems(IdentityBlob known, IdentityBlob wanted) {
    return known.items().size() == wanted.items().size()
        && known.items().containsAll(wanted.items());
  }

  /// Returns the account of a user who was admitted and not removed. It may run concurrently.
  HostedAccount require(String id) {
    HostedAccount user = keys.user(id);
    RosterStatus status = roster.awaitStatusesOf(List.of(user.address())).getFirst();
    if (status == RosterStatus.STRANGER) {
      throw unknown(List.of(id));
    }
    if (!status.isPerson()) {
      throw new RefusedException(NOT_ALLOWED, "the user " + id + " was removed");
    }
    return user;
  }

  void remove(String id, boolean erase) {
    HostedAccount user = keys.user(id);
    RosterStatus status = roster.awaitStatusesOf(List.of(user.address())).getFirst();
    if (status == RosterStatus.STRANGER) {
      throw unknown(List.of(id));
    }
    if (status.isPerson() && erase) {
      // Unlike a purge, an account deletion spares her key grants, which other people's messages
      // need. Only a member can sign one.
      await(NetworkClient.of(application.signedBy(user.key())).deleteAccount());
    } else if (status.isPerson()) {
      await(application.groups().remove(networkId, user.address()));
    } else if (erase && !isErased(user.address())) {
      await(network.purge(new Purge(List.of(), List.of(), List.of(user.address()), false)));
    }
  }

  private boolean isErased(Address user) {
    return await(network.purges()).stream()
        .anyMatch(purge -> purge.scope().authors().contains(user));
  }

  static RefusedException unknown(List<String> ids) {
    String others = ids.size() == 1 ? "" : ", nor " + (ids.size() - 1) + " others";
    return new RefusedException(
        NOT_FOUND,
        "this instance does not know the user " + ids.getFirst() + others + ": call put first");
  }
}

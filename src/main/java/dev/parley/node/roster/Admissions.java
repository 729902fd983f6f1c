package dev.parley.node.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.async.SerialQueue;
import dev.parley.client.RefusedException;
import dev.parley.client.network.LinkOptions;
import dev.parley.crypto.JoinLink;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterStatus;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Changes the roster for an embedding application, with the root key. Changes are serialized, so
/// that two calls for one user create one op. Confined to one Vert.x context.
final class Admissions {

  private final LocalNode node;
  private final @Nullable Hash network;
  private final ReaderClient reader;
  private final SerialQueue queue = new SerialQueue();

  Admissions(LocalNode node, @Nullable Hash network) {
    this.node = node;
    this.network = network;
    this.reader = new ReaderClient(node.vertx(), node.addresses(), 1);
  }

  Future<Void> admit(Address user) {
    return asRoot(
        "admit a user",
        root ->
            statusOfUser(user)
                // A second add would demote an admin.
                .compose(status ->
                    status.isPerson()
                        ? Future.succeededFuture()
                        : root.add(user, Role.MEMBER, Terms.NONE)));
  }

  Future<Void> remove(Address user) {
    return asRoot(
        "remove a user",
        root -> {
          if (user.equals(root.address())) {
            throw new IllegalArgumentException(
                user + " is the root key of the network, not a user");
          }
          return statusOfUser(user)
              .compose(status -> {
                // Success would be wrong if another node has admitted the user a moment ago.
                if (status == RosterStatus.STRANGER) {
                  throw new RefusedException(
                      RefusedException.Reason.NOT_FOUND,
                      user
                          + " has never been in this network, or this node has not synced that yet");
                }
                return new UserRemoval(node, requireNonNull(network), root).remove(user);
              });
        });
  }

  /// @param url the node's public URL
  Future<JoinLink> inviteNode(URI url) {
    return asRoot(
        "invite a node",
        root -> root.invite(url, LinkOptions.NODE, Term.FOR_NODES, _ -> Future.succeededFuture()));
  }

  private <T> Future<T> asRoot(String action, Function<OpWriter, Future<T>> change) {
    return queue.submit(() ->
        OpWriter.ofRoot(node, network)
            .compose(root -> {
              if (root == null) {
                throw new IllegalStateException(
                    "this node cannot " + action + " without " + RootKeyFile.in(node.data()));
              }
              return change.apply(root);
            }));
  }

  private Future<RosterStatus> statusOfUser(Address user) {
    return reader
        .rosterStatuses(List.of(user))
        .map(found -> {
          if (found.getFirst() == RosterStatus.NODE) {
            throw new IllegalArgumentException(user + " is a node of the network, not a user");
          }
          return found.getFirst();
        });
  }
}

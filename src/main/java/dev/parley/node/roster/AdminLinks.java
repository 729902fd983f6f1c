package dev.parley.node.roster;

import dev.parley.base.LateInit;
import dev.parley.base.SecretFile;
import dev.parley.base.async.SerialQueue;
import dev.parley.base.failure.FailureText;
import dev.parley.client.network.LinkOptions;
import dev.parley.crypto.JoinLink;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterQuery;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Appoints those who join by a link of the root key for admins, and offers the first such link
/// until the network has an admin. The address of that link is saved before the link exists, and
/// forgotten after the admin is appointed, so a start can finish what a crash interrupted. Confined
/// to one Vert.x context.
final class AdminLinks {

  private static final Logger LOG = LoggerFactory.getLogger(AdminLinks.class);

  /// The file that holds the first admin's invite link until it is used, for an operator who has
  /// missed it in the log.
  private static final String FILE = "first-link";

  private final LocalNode node;
  private final @Nullable Hash network;
  private final ReaderClient reader;
  private final SerialQueue queue = new SerialQueue();
  private NetworkFile file;
  @LateInit private Future<Void> nextCheck;
  private boolean isCheckWaiting;
  private volatile @Nullable JoinLink link;

  AdminLinks(LocalNode node, NetworkFile file) {
    this.node = node;
    this.network = file.membership().network();
    this.reader = new ReaderClient(node.vertx(), node.addresses(), 1);
    this.file = file;
  }

  /// Returns the invite link for the network's first admin, while one is needed. Thread-safe.
  @Nullable JoinLink first() {
    return link;
  }

  /// Replaces the previous run's invite link for the first admin, unless the network now has an
  /// admin.
  Future<Void> renewFirst(URI url) {
    return queue.submit(() -> file.awaitsAdmin() ? renew(url) : Future.succeededFuture());
  }

  private Future<Void> renew(URI url) {
    return OpWriter.ofRoot(node, network)
        .compose(root -> {
          if (root == null) {
            LOG.warn(
                "this node cannot appoint the first admin without {}. Put the file back and"
                    + " restart, or use the key with `parley network`",
                RootKeyFile.in(node.data()));
            return Future.succeededFuture();
          }
          // Appoint after revoking, since a join may have raced with the revocation.
          return revokeFirst(root)
              .compose(_ -> appointAll(root))
              .compose(_ -> file.awaitsAdmin() ? create(root, url) : Future.succeededFuture());
        });
  }

  /// Appoints the users who have joined by an admin link, at any node. Does nothing without the
  /// root key.
  Future<Void> check() {
    if (!isCheckWaiting) {
      isCheckWaiting = true;
      nextCheck =
          queue.submit(() -> {
            isCheckWaiting = false;
            return reader
                .rosterOps(new RosterQuery.JoinsOfNewAdmins())
                .compose(joins ->
                    joins.isEmpty() && !file.awaitsAdmin()
                        ? Future.succeededFuture()
                        : appointAll());
          });
    }
    return nextCheck;
  }

  private Future<Void> appointAll() {
    return OpWriter.ofRoot(node, network)
        .compose(root -> root == null ? Future.succeededFuture() : appointAll(root));
  }

  private Future<Void> appointAll(OpWriter root) {
    return reader
        .rosterOps(new RosterQuery.JoinsOfNewAdmins())
        .compose(joins ->
            joins.isEmpty()
                ? endFirst(root)
                : reader
                    .record(Domain.MEMBERS, joins.getFirst())
                    .compose(join -> appoint(root, ((MemberOp) join).target()))
                    .compose(_ -> appointAll(root)));
  }

  private Future<Void> revokeFirst(OpWriter root) {
    if (file.firstLink() == null) {
      return Future.succeededFuture();
    }
    return reader
        .ask(new Query.InvitationOf(file.firstLink(), null))
        .map(offer -> offer.network() == null ? null : offer.network().invitation())
        .compose(first ->
            first == null || first.state() == Invitation.State.REVOKED || first.used() > 0
                ? Future.succeededFuture()
                : root.revoke(first.address(), _ -> {}));
  }

  private Future<Void> create(OpWriter root, URI url) {
    return root.invite(
            url, LinkOptions.PERSON, Term.ADMIN, address -> save(file.withFirstLink(address)))
        .compose(this::publish);
  }

  private Future<?> appoint(OpWriter root, Address newcomer) {
    return root.add(newcomer, Role.ADMIN, Terms.NONE)
        .onSuccess(_ -> LOG.info("{} has joined by a link for admins, and is one now", newcomer));
  }

  /// Retires the first admin's invite link once the network has an admin.
  private Future<Void> endFirst(OpWriter root) {
    if (!file.awaitsAdmin()) {
      return Future.succeededFuture();
    }
    return reader
        .rosterOps(new RosterQuery.AddOfFirstAdmin())
        .compose(adds ->
            adds.isEmpty()
                ? Future.succeededFuture()
                : revokeFirst(root).compose(_ -> save(file.done())).compose(_ -> publish(null)));
  }

  private Future<Void> publish(@Nullable JoinLink current) {
    link = current;
    return node.vertx()
        .executeBlocking(() -> {
          writeOrDelete(node.data().resolve(FILE), current);
          return null;
        });
  }

  /// Updates the file with the first admin's invite link. A failure is only logged, since the node
  /// also prints the link.
  private static void writeOrDelete(Path path, @Nullable JoinLink current) {
    try {
      if (current == null) {
        Files.deleteIfExists(path);
      } else {
        SecretFile.replace(path, (current.url() + "\n").getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      LOG.warn("cannot update {}: {}", path, FailureText.of(e));
    }
  }

  private Future<Void> save(NetworkFile changed) {
    return node.vertx()
        .<Void>executeBlocking(() -> {
          changed.write(node.data());
          return null;
        })
        .onSuccess(_ -> file = changed);
  }
}

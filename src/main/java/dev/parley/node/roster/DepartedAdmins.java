package dev.parley.node.roster;

import dev.parley.base.async.AsyncLoop;
import dev.parley.client.groups.Change;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterQuery;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Signs an op with the root key after an admin has left or stepped down. Until a senior admin does
/// that, the former admin could still sign authorized ops, with the help of a node. Confined to one
/// Vert.x context.
final class DepartedAdmins {
  private static final Logger LOG = LoggerFactory.getLogger(DepartedAdmins.class);

  private final LocalNode node;
  private final Hash network;
  private final ReaderClient reader;

  /// The adds that the last op should have terminated. If it did not, another op would not either.
  private List<Hash> confirmed = List.of();

  private boolean isRunning;
  private boolean runsAgain;

  DepartedAdmins(LocalNode node, Hash network) {
    this.node = node;
    this.network = network;
    reader = new ReaderClient(node.vertx(), node.addresses(), 1);
  }

  /// Terminates the authority of departed admins. Does nothing without the root key.
  void check() {
    runsAgain = isRunning;
    if (isRunning) {
      return;
    }
    isRunning = true;
    reader
        .rosterOps(new RosterQuery.AddsOfDepartedAdmins())
        .compose(adds -> confirmed.containsAll(adds) ? Future.succeededFuture() : end(adds))
        .onFailure(
            e -> LOG.warn("cannot revoke the authority of a former admin: {}", e.getMessage()))
        .onComplete(_ -> {
          isRunning = false;
          if (runsAgain) {
            check();
          }
        });
  }

  private Future<Void> end(List<Hash> adds) {
    return OpWriter.ofRoot(node, network)
        .compose(root ->
            root == null
                ? Future.succeededFuture()
                : renewPoster(root)
                    .transform(_ -> root.make(Change.configure(Terms.NONE)))
                    .onSuccess(_ -> confirmed = adds));
  }

  /// Renews a poster (an invite link with approval) whose author is no longer an admin, since a
  /// printed link must keep working while no admin is online.
  private Future<Void> renewPoster(OpWriter root) {
    return reader
        .rosterOps(new RosterQuery.AddOfEndedApprovalLink())
        .compose(adds -> AsyncLoop.forEach(adds, add -> addAgain(root, add)))
        .onFailure(e -> LOG.warn("cannot renew the link with approval: {}", e.getMessage()));
  }

  /// Re-issues an invitation with the root key. Only the date, from which the link's key derives,
  /// is copied, since the root key would vouch for any other term.
  private Future<Void> addAgain(OpWriter root, Hash add) {
    return reader
        .record(Domain.MEMBERS, add)
        .map(MemberOp.class::cast)
        .compose(op -> {
          long expires = op.terms().number(Term.EXPIRES).orElse(0);
          return root.add(
              op.target(),
              Role.INVITATION,
              Terms.NONE.with(Term.EXPIRES, expires).with(Term.APPROVAL));
        });
  }
}

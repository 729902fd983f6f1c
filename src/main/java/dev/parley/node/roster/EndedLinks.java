package dev.parley.node.roster;

import dev.parley.client.ManyJoinsException;
import dev.parley.client.groups.JoinBudget;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.time.Duration;

/// Revokes the root key's links that have not been live for an hour. The revocation is an admin's
/// op that names the joins, so a node that was off accepts them even from a node that it does not
/// know yet. Confined to one Vert.x context.
final class EndedLinks {

  static final Duration INTERVAL = Duration.ofMinutes(5);

  private static final long GRACE_MS = Duration.ofHours(1).toMillis();
  private static final long STATE_TIMEOUT_MS = 5_000;

  private final LocalNode node;
  private final Hash network;
  private final ReaderClient reader;
  private final P2pClient peers;
  private final JoinBudget budget = new JoinBudget();

  EndedLinks(LocalNode node, Hash network) {
    this.node = node;
    this.network = network;
    reader = new ReaderClient(node.vertx(), node.addresses(), 1);
    peers = new P2pClient(node.vertx(), node.addresses(), System::nanoTime);
  }

  /// Revokes the ended invite links. Does nothing without the root key.
  Future<Void> revoke() {
    return OpWriter.ofRoot(node, network)
        .compose(root -> root == null ? Future.succeededFuture() : revokeIfInSync(root));
  }

  private Future<Void> revokeIfInSync(OpWriter root) {
    return reader
        .roster()
        .compose(
            roster -> peers.currentState(STATE_TIMEOUT_MS).map(state -> isInSync(roster, state)))
        .compose(inSync ->
            inSync
                ? reader.confirmedTimeMs().compose(nowMs -> revoke(root, nowMs))
                : Future.succeededFuture());
  }

  /// Whether the node is in sync enough to revoke an invite link. A lagging or partitioned node may
  /// be missing joins, which its revocation would invalidate.
  private static boolean isInSync(RosterSummary roster, NetworkState state) {
    return !state.catchingUp() && (roster.nodes().size() <= 1 || !state.peers().isEmpty());
  }

  private Future<Void> revoke(OpWriter root, long nowMs) {
    return root.forEachLink(
        link -> link.author().equals(root.address()) && hasEnded(link, nowMs),
        link -> revokeWithinBudget(root, link));
  }

  private static boolean hasEnded(Invitation link, long nowMs) {
    return link.ended() != 0 && link.ended() + GRACE_MS <= nowMs;
  }

  /// Revokes a link unless it has too many joins. They may be a flood through a hostile node, which
  /// an admin should review first.
  private Future<Void> revokeWithinBudget(OpWriter root, Invitation link) {
    return root.revoke(link.address(), joins -> budget.spend(joins, node.clock().millis()))
        .recover(failure ->
            failure instanceof ManyJoinsException
                ? Future.succeededFuture()
                : Future.failedFuture(failure));
  }
}

package dev.parley.node.monitoring;

import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.monitoring.RecoveryCheck.Risk;
import dev.parley.node.monitoring.RecoveryCheck.Topic;
import dev.parley.protocol.NodeId;
import java.util.List;
import java.util.Optional;

/// Checks whether push notifications would survive the loss of a public node. A replica without a
/// public URL is left out: it serves no phones, and should not have the pool's secret.
final class PoolCheck {

  private PoolCheck() {}

  /// Returns nothing unless this node and a connected one are public.
  static Optional<RecoveryCheck> of(
      NodeId self, RecoveryState.Roster roster, NetworkState network) {
    List<RecoveryState.Node> nodes = roster.nodes().stream().filter(PoolCheck::isPublic).toList();
    List<String> connected = network.peers().stream().map(NetworkState.Peer::id).toList();
    List<RecoveryState.Node> others =
        nodes.stream().filter(node -> connected.contains(node.peerId())).toList();
    if (others.isEmpty()
        || nodes.stream().noneMatch(node -> node.peerId().equals(self.toString()))) {
      return Optional.empty();
    }
    return others.stream()
        .filter(node -> !network.discovery().pool().contains(node.peerId()))
        .findFirst()
        .map(PoolCheck::outside)
        .or(() ->
            Optional.of(RecoveryCheck.ok(Topic.POOL, "The public nodes are in one pool.", 0)));
  }

  private static RecoveryCheck outside(RecoveryState.Node node) {
    return new RecoveryCheck(
        Topic.POOL,
        Risk.WARNING,
        "The node "
            + node.name()
            + " is not in a pool with this one. If one of them fails, its users get no notifications until they open Parley.",
        "If you run both servers, give them the same http.pool_secret, and restart them. Whoever has that secret can send notifications to your users.",
        0);
  }

  /// Browsers offer Web Push only over HTTPS, which a replica at home does not have.
  private static boolean isPublic(RecoveryState.Node node) {
    return node.url() != null && node.url().startsWith("https:");
  }
}

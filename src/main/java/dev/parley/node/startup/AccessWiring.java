package dev.parley.node.startup;

import dev.parley.crypto.Signatures;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.api.GroupOpsApi;
import dev.parley.node.http.api.OtherNode;
import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.http.operator.BlockedUsers;
import dev.parley.node.http.operator.Operators;
import dev.parley.node.http.request.Siblings;
import dev.parley.node.http.roster.Members;
import dev.parley.node.http.roster.NodeDirectory;
import dev.parley.node.http.roster.NodeOrigins;
import dev.parley.node.http.server.WriteLimit;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.pool.Readiness;
import dev.parley.node.push.WebPush;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The parts of the API that differ between a private node and an open or local one.
abstract sealed class AccessWiring permits OpenAccessWiring, PrivateAccessWiring {

  private final Siblings siblings;
  private final Members members;
  private final NodeOrigins nodeOrigins;

  /// @param others the configured siblings; none for a private node, whose roster names them
  AccessWiring(NodeId self, List<OtherNode> others) {
    siblings = new Siblings(self, others.stream().map(OtherNode::id).toList());
    members = new Members(Signatures.addressOf(self), siblings);
    nodeOrigins = new NodeOrigins(others);
  }

  /// Tests the access mode. Blocks on disk I/O.
  static AccessWiring of(
      Vertx vertx,
      ApiOptions api,
      NodeDescription node,
      InstantSource clock,
      Operators operators,
      WriteLimit writeLimit) {
    return api.http().access() == Access.PRIVATE
        ? new PrivateAccessWiring(vertx, api, node, clock, operators)
        : new OpenAccessWiring(api, node, operators, writeLimit);
  }

  final Siblings siblings() {
    return siblings;
  }

  /// The cached roster, which is empty unless the node is private.
  final Members members() {
    return members;
  }

  final NodeOrigins nodeOrigins() {
    return nodeOrigins;
  }

  abstract boolean isPrivate();

  /// The block list, which only a node that is not private has.
  abstract @Nullable BlockedUsers blockedUsers();

  /// Whether the node knows who may use it.
  abstract boolean isReady();

  /// Whether a user has no access to the node's records.
  abstract Future<Boolean> isOutsider(ReaderClient reader, Address user);

  abstract List<Deployable> verticles(StreamQuota streams, WebPush push, Readiness readiness);

  /// Adds the endpoints below `/network`.
  abstract void addNetworkApi(
      Handlers handlers, ReaderClient reader, NodeDirectory nodes, GroupOpsApi ops);

  /// Creates the access control of one event loop, and adds the endpoints that belong to it.
  abstract AccessControl accessControl(Handlers handlers, ReaderClient reader);
}

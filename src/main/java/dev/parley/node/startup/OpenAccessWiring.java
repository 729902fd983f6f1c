package dev.parley.node.startup;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.api.GroupOpsApi;
import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.http.operator.BlockedUsers;
import dev.parley.node.http.operator.OpenAccessControl;
import dev.parley.node.http.operator.Operators;
import dev.parley.node.http.roster.NetworkApi;
import dev.parley.node.http.roster.NodeDirectory;
import dev.parley.node.http.server.WriteLimit;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.pool.Readiness;
import dev.parley.node.push.WebPush;
import dev.parley.protocol.Address;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.List;

/// Wires an open or local node: everybody may use it who is not blocked.
final class OpenAccessWiring extends AccessWiring {

  private final Operators operators;
  private final WriteLimit writeLimit;
  private final BlockedUsers blocked;

  OpenAccessWiring(
      ApiOptions api, NodeDescription node, Operators operators, WriteLimit writeLimit) {
    super(node.id(), api.http().otherNodes());
    this.operators = operators;
    this.writeLimit = writeLimit;
    blocked = BlockedUsers.load(api.operators().blockedFile());
  }

  @Override
  boolean isPrivate() {
    return false;
  }

  @Override
  BlockedUsers blockedUsers() {
    return blocked;
  }

  @Override
  boolean isReady() {
    return true;
  }

  @Override
  Future<Boolean> isOutsider(ReaderClient reader, Address user) {
    return Future.succeededFuture(false);
  }

  @Override
  List<Deployable> verticles(StreamQuota streams, WebPush push, Readiness readiness) {
    return List.of();
  }

  @Override
  void addNetworkApi(Handlers handlers, ReaderClient reader, NodeDirectory nodes, GroupOpsApi ops) {
    NetworkApi.addFallbacksTo(handlers);
  }

  @Override
  AccessControl accessControl(Handlers handlers, ReaderClient reader) {
    return new OpenAccessControl(blocked, operators, writeLimit);
  }
}

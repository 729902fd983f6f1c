package dev.parley.node.startup;

import dev.parley.crypto.Signatures;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.api.GroupOpsApi;
import dev.parley.node.http.api.OtherNode;
import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.http.operator.BlockedUsers;
import dev.parley.node.http.operator.OpenAccessControl;
import dev.parley.node.http.operator.Operators;
import dev.parley.node.http.request.Siblings;
import dev.parley.node.http.roster.Members;
import dev.parley.node.http.roster.NetworkApi;
import dev.parley.node.http.roster.NodeDirectory;
import dev.parley.node.http.roster.NodeOrigins;
import dev.parley.node.http.server.WriteLimit;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.pool.Readiness;
import dev.parley.node.push.WebPush;
import dev.parley.protocol.Address;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.List;

/** Wires an open or local node: everybody may use it who is not blocked. */
final class OpenAccessWiring implements AccessWiring {

  private final Operators operators;
  private final WriteLimit writeLimit;
  private final Siblings siblings;
  private final Members members;
  private final NodeOrigins nodeOrigins;
  private final BlockedUsers blocked;

  OpenAccessWiring(
      ApiOptions api, NodeDescription node, Operators operators, WriteLimit writeLimit) {
    this.operators = operators;
    this.writeLimit = writeLimit;
    List<OtherNode> others = api.http().otherNodes();
    siblings = new Siblings(node.id(), others.stream().map(OtherNode::id).toList());
    members = new Members(Signatures.addressOf(node.id()), siblings);
    nodeOrigins = new NodeOrigins(others);
    blocked = BlockedUsers.load(api.operators().blockedFile());
  }

  @Override
  public boolean isPrivate() {
    return false;
  }

  @Override
  public Siblings siblings() {
    return siblings;
  }

  @Override
  public Members members() {
    return members;
  }

  @Override
  public NodeOrigins nodeOrigins() {
    return nodeOrigins;
  }

  @Override
  public BlockedUsers blockedUsers() {
    return blocked;
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public Future<Boolean> isOutsider(ReaderClient reader, Address user) {
    return Future.succeededFuture(false);
  }

  @Override
  public List<Deployable> verticles(StreamQuota streams, WebPush push, Readiness readiness) {
    return List.of();
  }

  @Override
  public void addNetworkApi(
      Handlers handlers, ReaderClient reader, NodeDirectory nodes, GroupOpsApi ops) {
    NetworkApi.addAbsentTo(handlers);
  }

  @Override
  public AccessControl accessControl(Handlers handlers, ReaderClient reader) {
    return new OpenAccessControl(blocked, operators, writeLimit);
  }
}

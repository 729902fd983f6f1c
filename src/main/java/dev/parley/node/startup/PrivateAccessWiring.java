package dev.parley.node.startup;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.api.GroupOpsApi;
import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.http.operator.BlockedUsers;
import dev.parley.node.http.operator.Operators;
import dev.parley.node.http.roster.GuestMailboxes;
import dev.parley.node.http.roster.GuestsApi;
import dev.parley.node.http.roster.ListedGroupsApi;
import dev.parley.node.http.roster.NetworkApi;
import dev.parley.node.http.roster.NodeDirectory;
import dev.parley.node.http.roster.PrivateAccessControl;
import dev.parley.node.http.roster.RosterVerticle;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.pool.Readiness;
import dev.parley.node.push.WebPush;
import dev.parley.protocol.Address;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Wires a node of a private network: its roster says who may use it, and who its siblings are.
final class PrivateAccessWiring extends AccessWiring {

  private final ApiOptions api;
  private final NodeDescription node;
  private final InstantSource clock;
  private final Operators operators;
  private final GuestMailboxes guests;

  PrivateAccessWiring(
      Vertx vertx, ApiOptions api, NodeDescription node, InstantSource clock, Operators operators) {
    super(node.id(), List.of());
    this.api = api;
    this.node = node;
    this.clock = clock;
    this.operators = operators;
    guests =
        new GuestMailboxes(vertx, node.addresses().guests(), api.accessControl().pool(), clock);
  }

  @Override
  boolean isPrivate() {
    return true;
  }

  @Override
  @Nullable BlockedUsers blockedUsers() {
    return null;
  }

  @Override
  boolean isReady() {
    return members().hasNode();
  }

  @Override
  Future<Boolean> isOutsider(ReaderClient reader, Address user) {
    return members().isOutsider(reader, user);
  }

  @Override
  List<Deployable> verticles(StreamQuota streams, WebPush push, Readiness readiness) {
    Deployable roster =
        new RosterVerticle(
            node.addresses(), clock, members(), guests, streams, push.subscriptions(), readiness);
    // Track the nodes' origins only if CORS is restricted; by default, every origin is allowed.
    return api.http().corsOrigins().isEmpty()
        ? List.of(roster)
        : List.of(roster, nodeOrigins().following(node.addresses(), members()));
  }

  @Override
  void addNetworkApi(Handlers handlers, ReaderClient reader, NodeDirectory nodes, GroupOpsApi ops) {
    new NetworkApi(reader, nodes).addTo(handlers);
    new ListedGroupsApi(reader, ops, api.accessControl().key(), node.id(), clock).addTo(handlers);
  }

  @Override
  AccessControl accessControl(Handlers handlers, ReaderClient reader) {
    GuestsApi guestsApi = new GuestsApi(guests);
    guestsApi.addTo(handlers);
    return new PrivateAccessControl(members(), operators, reader, guestsApi);
  }
}

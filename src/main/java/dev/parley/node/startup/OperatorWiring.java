package dev.parley.node.startup;

import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.ReplayGuard;
import dev.parley.node.http.operator.AdminApi;
import dev.parley.node.http.operator.BlockedUsers;
import dev.parley.node.http.operator.BlockedUsersApi;
import dev.parley.node.http.operator.DataApi;
import dev.parley.node.http.operator.LogLevel;
import dev.parley.node.http.operator.OperatorAccess;
import dev.parley.node.http.operator.Operators;
import dev.parley.node.http.operator.PeerAdminApi;
import dev.parley.node.http.operator.StorageApi;
import dev.parley.node.http.server.ClientIp;
import dev.parley.protocol.Address;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Wires the endpoints for operators, and keeps the state that their event loops share.
final class OperatorWiring {

  private final Vertx vertx;
  private final Addresses addresses;
  private final InstantSource clock;
  private final ClientIp clientIp;
  private final Signatures signatures;
  private final Operators operators;
  private final OperatorAccess access;
  private final LogLevel logLevel;

  /// Blocks on disk I/O.
  OperatorWiring(
      Vertx vertx,
      ApiOptions api,
      Addresses addresses,
      InstantSource clock,
      ClientIp clientIp,
      Signatures signatures) {
    this.vertx = vertx;
    this.addresses = addresses;
    this.clock = clock;
    this.clientIp = clientIp;
    this.signatures = signatures;
    operators = Operators.load(api.operators());
    access = new OperatorAccess(operators, new ReplayGuard(clock.millis()), clock);
    logLevel = new LogLevel(vertx, api.operators().log());
  }

  Operators operators() {
    return operators;
  }

  OperatorAccess access() {
    return access;
  }

  LogLevel logLevel() {
    return logLevel;
  }

  /// @param disconnect ends the streams and subscriptions of a user who was blocked
  void addTo(
      Handlers handlers,
      ReaderClient reader,
      P2pClient network,
      @Nullable BlockedUsers blocked,
      Consumer<Address> disconnect) {
    new AdminApi(vertx, addresses, clock, operators, logLevel, access, clientIp).addTo(handlers);
    new DataApi(vertx, addresses, reader, signatures, access).addTo(handlers);
    new PeerAdminApi(vertx, addresses, access).addTo(handlers);
    new BlockedUsersApi(vertx, blocked, operators, access, disconnect).addTo(handlers);
    new StorageApi(operators, reader, network).addTo(handlers);
  }
}

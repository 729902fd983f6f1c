package dev.parley.compat.demos;

import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.mail.Mail;
import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.compat.demos.mail.SignedCheckpoint.Signer;
import dev.parley.compat.demos.server.DemosVerticle;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.l2ps.L2psServices;
import dev.parley.compat.demos.server.l2ps.L2psVerticle;
import dev.parley.compat.demos.server.signaling.SignalingServices;
import dev.parley.compat.demos.server.signaling.SignalingVerticle;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.CannotStartException;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Warning;
import dev.parley.node.config.Extension;
import dev.parley.node.config.Extension.Listener;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Runs a node's servers for Demos clients, and the mail store that they share.
final class DemosServers implements Extension.Servers {

  private final Vertx vertx;
  private final DemosServerOptions demos;
  private final NodeOptions options;
  private final PrivateKey key;
  private final NodeId node;
  private final MeterRegistry meters;
  private final List<String> deployments = new ArrayList<>();
  private final Map<String, Listener> listeners = new LinkedHashMap<>();
  private @Nullable Mail mail;

  DemosServers(
      Vertx vertx,
      DemosServerOptions demos,
      NodeOptions options,
      PrivateKey key,
      MeterRegistry meters) {
    this.vertx = vertx;
    this.demos = demos;
    this.options = options;
    this.key = key;
    this.node = NodeId.of(key.peerId().bytes());
    this.meters = meters;
  }

  @Override
  public Future<Void> open() {
    return vertx
        .executeBlocking(this::openMail)
        .compose(opened -> opened.deploy(vertx, Addresses.of(node)))
        .compose(_ -> demos.signaling() != null ? serveSignaling() : Future.succeededFuture())
        .compose(_ -> demos.l2ps() != null ? serveL2ps() : Future.succeededFuture());
  }

  @Override
  public Map<String, Listener> listeners() {
    return listeners;
  }

  @Override
  public List<Warning> warnings() {
    return requireNonNull(mail).warnings();
  }

  /// Disconnects the clients, then closes the mail store.
  @Override
  public Future<Void> close() {
    return Future.join(deployments.stream().map(vertx::undeploy).toList())
        .transform(_ -> closeMail());
  }

  private Mail openMail() {
    Signer signer = new Signer(Bytes.of(key.publicKey().encoded()), key::sign);
    MailOptions defaults = MailOptions.at(options.data(), options.store(), signer);
    mail = Mail.open(demos.keeping().in(defaults), options.clock());
    return mail;
  }

  private Future<Void> serveSignaling() {
    SignalingVerticle signaling =
        new SignalingVerticle(
            new SignalingServices(
                requireNonNull(demos.signaling()),
                Addresses.of(node),
                node.toString(),
                options.clock(),
                meters));
    return serve(DemosProvider.SIGNALING, signaling, demos.signaling().sockets());
  }

  private Future<Void> serveL2ps() {
    L2psVerticle l2ps =
        new L2psVerticle(
            new L2psServices(
                requireNonNull(demos.l2ps()),
                Addresses.of(node),
                node.toString(),
                options.clock(),
                meters));
    return serve(DemosProvider.L2PS, l2ps, demos.l2ps().sockets());
  }

  private Future<Void> serve(String role, DemosVerticle server, SocketOptions sockets) {
    return vertx
        .deployVerticle(server)
        .onSuccess(deployment -> {
          deployments.add(deployment);
          listeners.put(role, new Listener("ws", sockets.host(), server.port()));
        })
        .recover(failure -> explained(role, failure))
        .mapEmpty();
  }

  private static <T> Future<T> explained(String role, Throwable failure) {
    return failure instanceof IOException
        ? Future.failedFuture(
            new CannotStartException(
                CannotStartException.Reason.PORT_UNAVAILABLE,
                "cannot listen for " + role + ": " + failure.getMessage(),
                failure))
        : Future.failedFuture(failure);
  }

  private Future<Void> closeMail() {
    if (mail == null) {
      return Future.succeededFuture();
    }
    return mail.undeploy(vertx)
        // Tolerates verticles that a closing Vert.x has already undeployed.
        .recover(failure ->
            failure instanceof IllegalStateException
                ? Future.succeededFuture()
                : Future.failedFuture(failure))
        .eventually(() ->
            vertx.executeBlocking(() -> {
              requireNonNull(mail).close();
              return null;
            }));
  }
}

package dev.parley.node;

import dev.parley.bus.Addresses;
import dev.parley.client.Author;
import dev.parley.crypto.SigningKey;
import dev.parley.demos.mail.Mail;
import dev.parley.demos.mail.MailOptions;
import dev.parley.demos.mail.SignedCheckpoint.Signer;
import dev.parley.demos.server.l2ps.L2psServices;
import dev.parley.demos.server.l2ps.L2psVerticle;
import dev.parley.demos.server.signaling.Dialogs;
import dev.parley.demos.server.signaling.SignalingServices;
import dev.parley.demos.server.signaling.SignalingVerticle;
import dev.parley.libp2p.PrivateKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Message;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.SigningString;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;

/** Runs the servers for Demos clients that the node has roles for, and the mail they share. */
final class DemosServers {

  /** The type of messages that come over the bridge. */
  private static final int BRIDGED_MESSAGE = 68;

  private final Vertx vertx;
  private final ParleyOptions options;
  private final PrivateKey key;
  private final NodeId node;
  private final MeterRegistry meters;
  private final List<String> deployments = new ArrayList<>();
  private final Map<String, Integer> ports = new TreeMap<>();
  private Mail mail;

  DemosServers(
      Vertx vertx, ParleyOptions options, PrivateKey key, NodeId node, MeterRegistry meters) {
    this.vertx = vertx;
    this.options = options;
    this.key = key;
    this.node = node;
    this.meters = meters;
  }

  /** Starts the servers. {@link #close} must be called also after a failure. */
  Future<Void> open() {
    return vertx
        .executeBlocking(this::openMail)
        .compose(opened -> opened.deploy(vertx, Addresses.of(node)))
        .compose(
            kept -> has(NodeRole.DEMOS_SIGNALING) ? serveSignaling() : Future.succeededFuture())
        .compose(kept -> has(NodeRole.DEMOS_L2PS) ? serveL2ps() : Future.succeededFuture());
  }

  /** The port of each server, by the name of its role. */
  Map<String, Integer> ports() {
    return Map.copyOf(ports);
  }

  /** Disconnects the clients, then closes the mail. */
  Future<Void> close() {
    List<Future<Void>> ending =
        deployments.stream()
            .map(server -> vertx.undeploy(server).recover(NodeVerticle::unlessUndeployed))
            .toList();
    return Future.join(ending).transform(ended -> closeMail());
  }

  private boolean has(NodeRole role) {
    return options.roles().contains(role);
  }

  private Mail openMail() {
    Signer signer = new Signer(Bytes.of(key.publicKey().encoded()), key::sign);
    MailOptions defaults = MailOptions.at(options.data(), options.store(), signer);
    mail = Mail.open(options.demos().keeping().in(defaults), options.clock());
    return mail;
  }

  private Future<Void> serveSignaling() {
    SignalingVerticle signaling =
        new SignalingVerticle(
            new SignalingServices(
                options.demos().signaling(),
                Addresses.of(node),
                node.toString(),
                options.clock(),
                meters,
                options.demos().signaling().bridge() ? dialogs() : null));
    return serve(NodeRole.DEMOS_SIGNALING, signaling, signaling::port);
  }

  private Future<Void> serveL2ps() {
    L2psVerticle l2ps =
        new L2psVerticle(
            new L2psServices(
                options.demos().l2ps(),
                Addresses.of(node),
                node.toString(),
                options.clock(),
                meters));
    return serve(NodeRole.DEMOS_L2PS, l2ps, l2ps::port);
  }

  private Future<Void> serve(NodeRole role, VerticleBase server, IntSupplier port) {
    return vertx
        .deployVerticle(server)
        .onSuccess(
            deployment -> {
              deployments.add(deployment);
              ports.put(role.wireName(), port.getAsInt());
            })
        .recover(failure -> explained(role, failure))
        .mapEmpty();
  }

  /** The bridge signs with a key of its own, derived from the node's. */
  private Dialogs dialogs() {
    HMac derivation = new HMac(new SHA256Digest());
    derivation.init(new KeyParameter(key.secret()));
    byte[] purpose = "parley/demos-bridge/1".getBytes(StandardCharsets.US_ASCII);
    derivation.update(purpose, 0, purpose.length);
    byte[] secret = new byte[derivation.getMacSize()];
    derivation.doFinal(secret, 0);
    Author author = new Author(SigningKey.of(secret), SigningString.PLAIN, node);
    return (to, control, timeMs) ->
        author.record(timeMs, signed -> Message.dialog(to, BRIDGED_MESSAGE, "", control, signed));
  }

  private static <T> Future<T> explained(NodeRole role, Throwable failure) {
    return failure instanceof IOException
        ? Future.failedFuture(
            new CannotStart(
                "cannot listen for " + role.wireName() + ": " + failure.getMessage(), failure))
        : Future.failedFuture(failure);
  }

  private Future<Void> closeMail() {
    if (mail == null) {
      return Future.succeededFuture();
    }
    return mail.undeploy(vertx)
        .recover(NodeVerticle::unlessUndeployed)
        .eventually(
            () ->
                vertx.executeBlocking(
                    () -> {
                      mail.close();
                      return null;
                    }));
  }
}

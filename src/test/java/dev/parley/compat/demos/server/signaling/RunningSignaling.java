package dev.parley.compat.demos.server.signaling;

import static dev.parley.Wait.await;

import dev.parley.compat.demos.mail.Mail;
import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.compat.demos.mail.SignedCheckpoint.Signer;
import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.TestSocket;
import dev.parley.node.BlockedLoops;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.InstantSource;

/// A signaling server with a mail on a real disk.
final class RunningSignaling implements AutoCloseable {

  static final NodeId NODE = NodeId.parse("16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW");

  static final SignalingServerOptions OPTIONS =
      SignalingServerOptions.DEFAULT.withSockets(
          new SocketOptions("127.0.0.1", 0, false, SocketLimits.DEFAULT));

  final Vertx vertx = Vertx.vertx(BlockedLoops.options());
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final BlockedLoops loops = BlockedLoops.watch(vertx);
  private final MailOptions mailOptions;
  private final SignalingServerOptions options;
  private Mail mail;
  private SignalingVerticle server;
  private String deployment;

  private RunningSignaling(MailOptions mailOptions, SignalingServerOptions options) {
    this.mailOptions = mailOptions;
    this.options = options;
    BusCodec.registerAll(vertx.eventBus());
    open();
  }

  static RunningSignaling start(Path data) {
    return start(data, OPTIONS);
  }

  static RunningSignaling start(Path data, SignalingServerOptions options) {
    Signer signer = new Signer(Bytes.of(new byte[] {1}), _ -> new byte[] {2});
    return start(MailOptions.at(data, StoreOptions.at(data.resolve("db")), signer), options);
  }

  static RunningSignaling start(MailOptions mail, SignalingServerOptions options) {
    return new RunningSignaling(mail, options);
  }

  static SignalingServerOptions limited(SocketLimits limits) {
    return OPTIONS.withSockets(OPTIONS.sockets().withLimits(limits));
  }

  int port() {
    return server.port();
  }

  Addresses addresses() {
    return Addresses.of(NODE);
  }

  TestClient connect() {
    return new TestClient(TestSocket.connect(port()));
  }

  /// Somebody who is registered, with a key made of the id.
  TestClient connect(String id) {
    TestClient client = connect();
    client.register(id);
    return client;
  }

  void restart() {
    shut();
    open();
  }

  /// The disk is gone from now on.
  void loseDisk() {
    await(mail.undeploy(vertx));
  }

  void shut() {
    await(vertx.undeploy(deployment));
    await(mail.undeploy(vertx));
    mail.close();
  }

  /// How many ids are registered.
  int clients() {
    return (int) meters.get("parley.demos.signaling.clients").gauge().value();
  }

  @Override
  public void close() {
    shut();
    loops.requireNone();
    await(vertx.close());
  }

  private void open() {
    mail = Mail.open(mailOptions, InstantSource.system());
    await(mail.deploy(vertx, addresses()));
    server =
        new SignalingVerticle(
            new SignalingServices(
                options, addresses(), NODE.toString(), InstantSource.system(), meters));
    deployment = await(vertx.deployVerticle(server));
  }
}

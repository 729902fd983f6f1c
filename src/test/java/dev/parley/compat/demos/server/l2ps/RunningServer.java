package dev.parley.compat.demos.server.l2ps;

import static dev.parley.Wait.await;

import dev.parley.OptionsEditor;
import dev.parley.compat.demos.mail.Mail;
import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.compat.demos.mail.SignedCheckpoint.Signer;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions.Network;
import dev.parley.node.BlockedLoops;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// An L2PS server with mail on disk, whose clock stands until it is moved.
final class RunningServer implements AutoCloseable {

  static final String NETWORK = "testnet_l2ps_001";
  static final long NOW = 1_795_264_333_018L;

  private static final NodeId NODE =
      NodeId.parse("16Uiu2HAmBdR6uoQ3FczAGMD6DqMqk2ZUWp2fpTQTFpqTKRdfwzTv");

  final AtomicLong now = new AtomicLong(NOW);
  private final Vertx vertx = Vertx.vertx(BlockedLoops.options());
  private final BlockedLoops loops = BlockedLoops.watch(vertx);
  private final Path data;
  private final L2psServerOptions options;
  private Mail mail;
  private L2psVerticle server;
  private String deployment;

  private RunningServer(Path data, L2psServerOptions options) {
    this.data = data;
    this.options = options;
    BusCodec.registerAll(vertx.eventBus());
  }

  static RunningServer start(Path data) {
    return start(data, options());
  }

  static RunningServer start(Path data, L2psServerOptions options) {
    RunningServer server = new RunningServer(data, options);
    server.start();
    return server;
  }

  /// The defaults on a free port, with two networks and any number of registrations.
  static L2psServerOptions options() {
    SocketOptions sockets = L2psServerOptions.DEFAULT.sockets().listenOn("127.0.0.1", 0);
    return OptionsEditor.with(
        L2psServerOptions.DEFAULT.withSockets(sockets),
        "registrationsPerMinute",
        0,
        "networks",
        List.of(new Network(NETWORK, Set.of()), new Network("other", Set.of())));
  }

  private void start() {
    Addresses addresses = Addresses.of(NODE);
    Signer signer = new Signer(Bytes.EMPTY, _ -> new byte[0]);
    mail =
        Mail.open(
            MailOptions.at(data, StoreOptions.at(data), signer),
            () -> Instant.ofEpochMilli(now.get()));
    await(mail.deploy(vertx, addresses));
    server =
        new L2psVerticle(
            new L2psServices(
                options,
                addresses,
                "test",
                () -> Instant.ofEpochMilli(now.get()),
                new SimpleMeterRegistry()));
    deployment = await(vertx.deployVerticle(server));
  }

  int port() {
    return server.port();
  }

  void stop() {
    await(vertx.undeploy(deployment));
    await(mail.undeploy(vertx));
    mail.close();
  }

  void restart() {
    stop();
    start();
  }

  @Override
  public void close() {
    stop();
    await(vertx.close());
    loops.requireNone();
  }
}

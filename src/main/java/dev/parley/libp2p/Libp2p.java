package dev.parley.libp2p;

import dev.parley.libp2p.host.PeerHost;
import dev.parley.libp2p.net.SocketTransports;
import dev.parley.libp2p.net.TcpTransport;
import dev.parley.libp2p.net.VertxLoop;
import dev.parley.libp2p.noise.Noise;
import dev.parley.libp2p.transport.Security;
import dev.parley.libp2p.transport.Transport;
import dev.parley.libp2p.yamux.YamuxSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The factory for libp2p hosts.
public final class Libp2p {

  private Libp2p() {}

  /// Starts a host on TCP and WebSocket, secured by Noise. Called in an event-loop verticle, it
  /// lives on the verticle's own loop and ends with it; elsewhere it gets a loop of its own and
  /// ends with Vert.x. The handlers of the returned future run on that loop, so they may call the
  /// host.
  public static Future<Host> host(Vertx vertx, HostOptions options) {
    return host(vertx, options, _ -> {});
  }

  /// Starts a host; `prepare` runs on its loop before it listens. Protocols that are added there
  /// are announced to the first peer already.
  public static Future<Host> host(Vertx vertx, HostOptions options, Consumer<Host> prepare) {
    return hostAfter(vertx, options, immediate(prepare));
  }

  /// Starts a host that listens once the future of `prepare` has succeeded on its loop.
  public static Future<Host> hostAfter(
      Vertx vertx, HostOptions options, Function<Host, Future<?>> prepare) {
    VertxLoop loop = VertxLoop.of(vertx);
    Promise<Host> started = loop.context().promise();
    vertx
        .executeBlocking(Libp2p::load, false)
        .compose(_ -> onSockets(loop, options, prepare))
        .onComplete(started);
    return started.future();
  }

  /// Loads native libraries, which blocks on the disk.
  private static @Nullable Void load() {
    Noise.load();
    return null;
  }

  private static Future<Host> onSockets(
      VertxLoop loop, HostOptions options, Function<Host, Future<?>> prepare) {
    Transport transport = new SocketTransports(loop);
    Security security = new Noise(options.key(), List.of(YamuxSession.PROTOCOL), loop);
    HostOptions listening = options.withListen(TcpTransport.withoutDoubles(options.listen()));
    return start(loop, transport, security, listening, prepare)
        .map(host -> {
          loop.context().closeWithContext(host::close, host.closed());
          return host;
        });
  }

  public static Future<Host> host(
      Loop loop, Transport transport, Security security, HostOptions options) {
    return host(loop, transport, security, options, _ -> {});
  }

  /// Starts a host on a custom transport; `prepare` runs before it listens.
  public static Future<Host> host(
      Loop loop,
      Transport transport,
      Security security,
      HostOptions options,
      Consumer<Host> prepare) {
    return start(loop, transport, security, options, immediate(prepare)).map(host -> host);
  }

  private static Function<Host, Future<?>> immediate(Consumer<Host> prepare) {
    return host -> {
      prepare.accept(host);
      return Future.succeededFuture();
    };
  }

  private static Future<PeerHost> start(
      Loop loop,
      Transport transport,
      Security security,
      HostOptions options,
      Function<Host, Future<?>> prepare) {
    if (loop.isHere()) {
      return PeerHost.start(loop, transport, security, options, prepare);
    }
    Promise<PeerHost> promise = Promise.promise();
    loop.execute(
        () -> PeerHost.start(loop, transport, security, options, prepare).onComplete(promise));
    return promise.future();
  }
}

package dev.parley.libp2p.net;

import dev.parley.base.HttpsProxy;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.address.WebSocketAddress;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The transports of a host on real sockets: it dials TCP and WebSocket, and listens on TCP.
public final class SocketTransports implements Transport {

  private final VertxLoop loop;
  private final TcpTransport tcp;
  private final Map<String, String> environment;
  private final Callable<SSLContext> tls;

  /// Uses the proxy of the process's environment, and the certificates that Java trusts.
  public SocketTransports(VertxLoop loop) {
    this(loop, System.getenv(), SSLContext::getDefault);
  }

  /// Creates the transports.
  ///
  /// @param environment may hold `HTTPS_PROXY` and `NO_PROXY`
  /// @param tls says which certificates are trusted; it may block
  public SocketTransports(
      VertxLoop loop, Map<String, String> environment, Callable<SSLContext> tls) {
    this.loop = loop;
    this.tcp = new TcpTransport(loop);
    this.environment = environment;
    this.tls = tls;
  }

  @Override
  public boolean reaches(Multiaddr address) {
    return tcp.reaches(address) || address.isWebSocket() && address.port() > 0;
  }

  @Override
  public Future<RawConnection> dial(Multiaddr address, long timeoutMillis) {
    WebSocketAddress server = WebSocketAddress.of(address);
    if (server == null) {
      return tcp.dial(address, timeoutMillis);
    }
    // Time out slightly before the caller does, so that the error can name the step that hangs.
    long deadline = loop.now() + timeoutMillis * 9 / 10;
    if (!server.tls()) {
      return dial(server, null, null, deadline);
    }
    try {
      HttpsProxy proxy =
          HttpsProxy.forServer(server.name(), address.port(), environment).orElse(null);
      return loop.context()
          .executeBlocking(tls)
          .compose(loaded -> dial(server, proxy, loaded, deadline));
    } catch (MalformedException e) {
      return Future.failedFuture(new Libp2pException(Reason.UNREACHABLE, e.getMessage()));
    }
  }

  private Future<RawConnection> dial(
      WebSocketAddress server,
      @Nullable HttpsProxy proxy,
      @Nullable SSLContext loaded,
      long deadline) {
    return new WebSocketDial(loop, server, proxy, loaded)
        .start(tcp, Math.max(1, deadline - loop.now()));
  }

  @Override
  public Future<Listener> listen(Multiaddr address, Consumer<RawConnection> accepted) {
    return tcp.listen(address, accepted);
  }
}

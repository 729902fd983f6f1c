package dev.parley.compat.direct;

import dev.parley.base.netty.PortUnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Accepts sessions, up to a limit.
public final class DirectServer {

  private static final Logger LOG = LoggerFactory.getLogger(DirectServer.class);

  /// The maximum of concurrent key exchanges; beyond it the oldest is dropped.
  private static final int MAX_KEY_EXCHANGES = 16;

  private final Vertx vertx;
  private final NetServer server;
  private final DirectOptions options;
  private final Handler<DirectSession> handler;
  private final Deque<NetSocket> exchanging = new ArrayDeque<>();
  private int sessions;

  private DirectServer(Vertx vertx, DirectOptions options, Handler<DirectSession> handler) {
    this.vertx = vertx;
    this.options = options;
    this.handler = handler;
    server =
        vertx
            .createNetServer(new NetServerOptions().setTcpKeepAlive(true).setTcpNoDelay(true))
            .connectHandler(this::connected);
  }

  /// Listens for direct sessions.
  ///
  /// @param port 0 for a free one
  /// @param handler receives each session after its key exchange
  public static Future<DirectServer> listen(
      Vertx vertx, String host, int port, DirectOptions options, Handler<DirectSession> handler) {
    DirectServer server = new DirectServer(vertx, options, handler);
    return server
        .server
        .listen(port, host)
        .recover(failure -> PortUnavailableException.diagnose(vertx, host, port, failure))
        .map(server);
  }

  public int port() {
    return server.actualPort();
  }

  /// Stops listening, and ends the sessions.
  public Future<Void> close() {
    return server.close();
  }

  private void connected(NetSocket socket) {
    if (sessions >= options.limits().sessions()) {
      LOG.debug("turned away peer={} sessions={}", socket.remoteAddress(), sessions);
      socket.close();
      return;
    }
    if (exchanging.size() >= MAX_KEY_EXCHANGES) {
      // Evict the oldest handshake, since honest clients send their key within a round trip.
      exchanging.remove().close();
    }
    exchanging.add(socket);
    DirectHandshake.on(vertx, socket, true, options)
        .onComplete(_ -> exchanging.remove(socket))
        .onSuccess(this::begin)
        .onFailure(failure ->
            LOG.debug(
                "no session peer={} reason={}", socket.remoteAddress(), failure.getMessage()));
  }

  private void begin(DirectSession session) {
    sessions++;
    session.closed().onComplete(_ -> sessions--);
    if (sessions >= options.limits().sessions()) {
      exchanging.forEach(NetSocket::close);
    }
    handler.handle(session);
  }
}

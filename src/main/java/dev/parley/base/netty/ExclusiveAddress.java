package dev.parley.base.netty;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.SocketAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.atomic.AtomicInteger;

/// Creates listen addresses that Vert.x shares with no other server. Vert.x distributes the
/// connections among all servers with the same host name and port, so a conflict with another node
/// or with the application would go unnoticed. Under a unique host name, the bind fails instead.
public final class ExclusiveAddress {

  /// Begins far above the ids that an application gives its own shared random ports.
  private static final AtomicInteger NEXT_ID = new AtomicInteger(1 << 20);

  private ExclusiveAddress() {}

  /// Resolves a host. The servers that listen on the returned object share its port.
  ///
  /// @param port 0 for a free one
  public static Future<SocketAddress> resolve(Vertx vertx, String host, int port) {
    int id = NEXT_ID.incrementAndGet();
    if (port == 0) {
      return Future.succeededFuture(SocketAddress.sharedRandomPort(id, host));
    }
    return vertx
        .executeBlocking(() -> named("parley-" + id, InetAddress.getByName(host)), false)
        .map(address -> SocketAddress.inetSocketAddress(new InetSocketAddress(address, port)))
        .recover(failure -> PortUnavailableException.diagnose(vertx, host, port, failure));
  }

  /// Starts a server that has only one instance. Fails with a [PortUnavailableException].
  public static Future<HttpServer> listen(Vertx vertx, HttpServer server, String host, int port) {
    return resolve(vertx, host, port)
        .compose(address ->
            server
                .listen(address)
                .recover(failure -> PortUnavailableException.diagnose(vertx, host, port, failure)));
  }

  private static InetAddress named(String name, InetAddress address) throws UnknownHostException {
    return address instanceof Inet6Address ip6 && ip6.getScopeId() != 0
        ? Inet6Address.getByAddress(name, ip6.getAddress(), ip6.getScopeId())
        : InetAddress.getByAddress(name, address.getAddress());
  }
}

package dev.parley.compat.direct;

import dev.parley.base.failure.SocketFailures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/// Opens direct sessions to a listening p2p-chat or Parley peer.
public final class DirectClient {

  private static final int MAX_ADDRESSES = 8;

  private final Vertx vertx;
  private final NetClient client;
  private final int port;
  private final DirectOptions options;

  private DirectClient(Vertx vertx, int port, DirectOptions options) {
    this.vertx = vertx;
    this.port = port;
    this.options = options;
    int timeoutMillis = (int) options.deadlines().keyExchange().toMillis();
    client =
        vertx.createNetClient(
            new NetClientOptions()
                .setConnectTimeout(timeoutMillis)
                .setTcpKeepAlive(true)
                .setTcpNoDelay(true));
  }

  /// Opens a session; the addresses of a DNS name are tried one after the other.
  public static Future<DirectSession> connect(
      Vertx vertx, String host, int port, DirectOptions options) {
    DirectClient client = new DirectClient(vertx, port, options);
    return vertx
        .executeBlocking(() -> addresses(host))
        .compose(found -> client.tryNext(found.iterator()))
        .onSuccess(session -> session.closed().onComplete(_ -> client.client.close()))
        .onFailure(_ -> client.client.close());
  }

  private static List<InetAddress> addresses(String host) {
    try {
      return Arrays.stream(InetAddress.getAllByName(host)).limit(MAX_ADDRESSES).toList();
    } catch (UnknownHostException e) {
      throw new DirectException("there is no host called " + host, e);
    }
  }

  private Future<DirectSession> tryNext(Iterator<InetAddress> addresses) {
    String address = addresses.next().getHostAddress();
    return client
        .connect(port, address)
        .transform(dialled -> {
          if (dialled.succeeded()) {
            return DirectHandshake.on(vertx, dialled.result(), false, options);
          }
          return addresses.hasNext()
              ? tryNext(addresses)
              : Future.failedFuture(unreachable(address, dialled.cause()));
        });
  }

  private static DirectException unreachable(String address, Throwable failure) {
    return new DirectException(
        "cannot connect to " + address + ": " + SocketFailures.describe(failure), failure);
  }
}

package dev.parley.compat.demos.server;

import dev.parley.base.netty.ReservedPorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Finds the first free port from a given one, also among the servers of this process. */
final class DemosPort {

  /** The highest port to try. Like the original Demos server, the search skips 65535. */
  private static final int LAST = 65_534;

  private final Vertx vertx;
  private final int reserved;
  private final int number;

  private DemosPort(Vertx vertx, int reserved, int number) {
    this.vertx = vertx;
    this.reserved = reserved;
    this.number = number;
  }

  /**
   * Binds the first free port.
   *
   * @param listen binds a port and returns its number, which differs only for 0
   */
  static Future<DemosPort> firstFree(
      Vertx vertx, String host, int from, IntFunction<Future<Integer>> listen) {
    if (from == 0) {
      return listen.apply(0).map(number -> new DemosPort(vertx, 0, number));
    }
    if (from > LAST) {
      return Future.failedFuture(new IOException("no port is free"));
    }
    if (ReservedPorts.of(vertx).putIfAbsent(from, "demos") != null) {
      return firstFree(vertx, host, from + 1, listen);
    }
    // Probe the port first: Vert.x would let two servers in one process share it, and split the
    // clients.
    return vertx
        .executeBlocking(() -> requireFree(host, from))
        .compose(free -> listen.apply(from))
        .map(number -> new DemosPort(vertx, from, number))
        .recover(
            taken -> {
              ReservedPorts.of(vertx).remove(from);
              return taken instanceof IOException && from < LAST
                  ? firstFree(vertx, host, from + 1, listen)
                  : Future.failedFuture(taken);
            });
  }

  int number() {
    return number;
  }

  Future<Void> release() {
    ReservedPorts.of(vertx).remove(reserved);
    return Future.succeededFuture();
  }

  private static @Nullable Void requireFree(String host, int port) throws IOException {
    new ServerSocket(port, 1, InetAddress.getByName(host)).close();
    return null;
  }
}

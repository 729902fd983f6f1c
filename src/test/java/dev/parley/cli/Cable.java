package dev.parley.cli;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The way from one process to another, which can be cut: all TCP of it goes through here. */
final class Cable {

  private final Vertx vertx;
  private final NetServer server;
  private final NetClient client;
  private final Set<NetSocket> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong downloaded = new AtomicLong();
  private final AtomicLong uploaded = new AtomicLong();
  private final int target;
  private volatile boolean cut;
  private volatile long delayMillis;

  private Cable(Vertx vertx, int target) {
    this.vertx = vertx;
    this.target = target;
    client = vertx.createNetClient();
    server = vertx.createNetServer().connectHandler(this::connect);
  }

  /** A cable to a port of this machine. */
  static Future<Cable> lay(Vertx vertx, int target) {
    Cable cable = new Cable(vertx, target);
    return cable.server.listen(0, "127.0.0.1").map(cable);
  }

  int port() {
    return server.actualPort();
  }

  /** The bytes that have come from the port since the last call. */
  long takeDownloaded() {
    return downloaded.getAndSet(0);
  }

  /** The bytes that have gone to the port since the last call. */
  long takeUploaded() {
    return uploaded.getAndSet(0);
  }

  /** Delays the bytes of each direction. It must not get shorter while bytes are under way. */
  void delay(long millis) {
    delayMillis = millis;
  }

  void cut() {
    cut = true;
    open.forEach(NetSocket::close);
  }

  void mend() {
    cut = false;
  }

  private void connect(NetSocket from) {
    if (cut) {
      from.close();
      return;
    }
    from.pause();
    client
        .connect(target, "127.0.0.1")
        .onSuccess(to -> join(from, to))
        .onFailure(failure -> from.close());
  }

  private void join(NetSocket from, NetSocket to) {
    open.add(from);
    open.add(to);
    from.closeHandler(closed -> end(from, to));
    to.closeHandler(closed -> end(to, from));
    forward(from, to, uploaded);
    forward(to, from, downloaded);
    from.resume();
    if (cut) {
      from.close();
    }
  }

  private void forward(NetSocket from, NetSocket to, AtomicLong counter) {
    from.handler(
        bytes -> {
          counter.addAndGet(bytes.length());
          if (delayMillis > 0) {
            vertx.setTimer(delayMillis, passed -> to.write(bytes));
            return;
          }
          from.pause();
          to.write(bytes).onComplete(written -> from.resume());
        });
  }

  private void end(NetSocket ended, NetSocket other) {
    open.remove(ended);
    other.close();
  }
}

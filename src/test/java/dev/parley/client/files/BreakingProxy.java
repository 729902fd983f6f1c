package dev.parley.client.files;

import static dev.parley.Wait.await;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/// A TCP proxy that counts the bytes of both directions, and cuts all connections at some counts.
public final class BreakingProxy implements AutoCloseable {

  private final Vertx vertx = Vertx.vertx();
  private final NetClient client = vertx.createNetClient();
  private final Set<NetSocket> sockets = ConcurrentHashMap.newKeySet();
  private final ConcurrentSkipListMap<Long, Runnable> breaks = new ConcurrentSkipListMap<>();
  private final AtomicLong bytes = new AtomicLong();
  private final NetServer server;
  private volatile URI node;

  /// It refuses connections until the task of a break has ended.
  private volatile boolean isDown;

  public BreakingProxy(URI node) {
    this.node = node;
    server = await(vertx.createNetServer().connectHandler(this::accept).listen(0, "127.0.0.1"));
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  /// Leads new connections to another address.
  public void leadTo(URI other) {
    node = other;
  }

  /// The bytes that have passed since the last call.
  public long takeBytes() {
    return bytes.getAndSet(0);
  }

  /// Cuts all connections when this many bytes have passed, and then runs a task that may block.
  public void breakAt(long count, Runnable then) {
    breaks.put(count, then);
  }

  public int breaksLeft() {
    return breaks.size();
  }

  private void accept(NetSocket inner) {
    inner.pause().exceptionHandler(_ -> {});
    if (isDown) {
      inner.close();
      return;
    }
    client
        .connect(node.getPort(), node.getHost())
        .onFailure(_ -> inner.close())
        .onSuccess(outer -> {
          pass(inner, outer);
          pass(outer, inner);
        });
  }

  private void pass(NetSocket from, NetSocket to) {
    sockets.add(from);
    from.exceptionHandler(_ -> {});
    from.endHandler(_ -> to.close());
    from.closeHandler(_ -> sockets.remove(from));
    from.handler(chunk -> {
      if (isDown || !sockets.contains(from)) {
        from.close();
        to.close();
        return;
      }
      to.write(chunk);
      cutIfDue(bytes.addAndGet(chunk.length()));
    });
    from.resume();
  }

  private void cutIfDue(long count) {
    Map.Entry<Long, Runnable> next = breaks.firstEntry();
    if (next != null && next.getKey() <= count) {
      breaks.remove(next.getKey());
      isDown = true;
      Set<NetSocket> open = Set.copyOf(sockets);
      sockets.clear();
      open.forEach(NetSocket::close);
      new Thread(
              () -> {
                next.getValue().run();
                isDown = false;
              })
          .start();
    }
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}

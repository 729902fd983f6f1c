package dev.parley.libp2p.net;

import dev.parley.base.netty.NettyContext;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.Transport;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A listening TCP socket. For a wildcard address, the interface addresses are refreshed
/// periodically, off the event loop.
final class TcpListener implements Transport.Listener {

  private static final long LOOK_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Channel channel;
  private final NettyContext context;
  private final InetSocketAddress socket;
  private List<Multiaddr> reachable = List.of();
  private long refreshedAt;

  TcpListener(Channel channel, NettyContext context) {
    this.channel = channel;
    this.context = context;
    this.socket = (InetSocketAddress) channel.localAddress();
  }

  @Override
  public Multiaddr address() {
    return Multiaddr.of(socket);
  }

  @Override
  public List<Multiaddr> reachable() {
    if (socket.getAddress().isAnyLocalAddress()
        && System.nanoTime() - refreshedAt > LOOK_AGAIN_NANOS) {
      refreshAddresses();
    }
    return reachable;
  }

  Future<TcpListener> refreshAddresses() {
    refreshedAt = System.nanoTime();
    Promise<TcpListener> promise = Promise.promise();
    context
        .executeBlocking(() -> SocketNames.reachable(socket))
        .onComplete(found -> {
          reachable = found.succeeded() ? found.result() : reachable;
          promise.complete(this);
        });
    return promise.future();
  }

  @Override
  public void pause() {
    channel.config().setAutoRead(false);
  }

  @Override
  public void resume() {
    channel.config().setAutoRead(true);
  }

  @Override
  public Future<Void> close() {
    Promise<Void> promise = Promise.promise();
    Runnable complete = () -> context.execute(() -> promise.tryComplete());
    // Completes in a scheduled task, which runs after the select at which NIO frees the port.
    channel
        .close()
        .addListener(_ -> channel.eventLoop().schedule(complete, 1, TimeUnit.MILLISECONDS));
    return promise.future();
  }
}

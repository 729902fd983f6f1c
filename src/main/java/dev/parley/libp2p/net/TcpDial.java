package dev.parley.libp2p.net;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetSocketAddress;
import java.util.List;

/// Dials the socket addresses of one multiaddress, one after the other, within one timeout.
final class TcpDial {

  private final Loop loop;
  private final TcpTransport.Connect connect;
  private final long deadline;
  private final Loop.Timer timeout;
  private final Promise<Channel> promise = Promise.promise();
  @LateInit private List<InetSocketAddress> sockets;
  private int next;

  TcpDial(Loop loop, TcpTransport.Connect connect, long timeoutMillis) {
    this.loop = loop;
    this.connect = connect;
    this.deadline = loop.now() + timeoutMillis;
    this.timeout =
        loop.schedule(
            timeoutMillis, () -> fail(new Libp2pException(Reason.TIMEOUT, "nothing answered")));
  }

  Future<Channel> channel() {
    return promise.future();
  }

  void start(List<InetSocketAddress> sockets) {
    this.sockets = sockets;
    tryNext();
  }

  void fail(Throwable failure) {
    timeout.cancel();
    promise.tryFail(failure);
  }

  /// Dials the next socket address, with its share of the remaining timeout.
  private void tryNext() {
    if (promise.future().isComplete()) {
      return;
    }
    int left = sockets.size() - next;
    long share = Math.max(1, (deadline - loop.now()) / left);
    connect.to(sockets.get(next++), share).onSuccess(this::connected).onFailure(this::failed);
  }

  private void connected(Channel channel) {
    timeout.cancel();
    if (!promise.tryComplete(channel)) {
      channel.close();
    }
  }

  private void failed(Throwable failure) {
    if (next < sockets.size()) {
      tryNext();
    } else {
      fail(failure);
    }
  }
}

package dev.parley.node.peers;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.net.WebSocketListener;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.PeerAcceptor;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Passes the peers that connect through the HTTP port to the libp2p host. Thread-safe.
public record WebSocketPeers(Host host, WebSocketListener listener, WebSocketAccess access)
    implements PeerAcceptor {

  @Override
  public @Nullable HttpError refusal(boolean isDirect) {
    String reason = access.refusal(isDirect);
    if (reason != null) {
      return HttpError.because(ErrorCode.PEERS_REFUSED, reason);
    }
    return listener.isFull()
        ? HttpError.because(ErrorCode.OVERLOADED, "too many peers are connecting: try again")
        : null;
  }

  @Override
  public void accept(Future<Channel> channel, InetSocketAddress remote, String key) {
    listener.accept(channel, remote, key);
  }

  /// Closes the WebSocket peers gracefully. Call it before the HTTP server stops.
  public Future<Void> close() {
    Promise<Void> closed = Promise.promise();
    host.loop()
        .execute(() -> {
          listener.close();
          List<Future<Void>> closing =
              host.connections().stream()
                  .filter(one -> !one.isInitiator() && one.remoteAddress().isWebSocket())
                  .map(one -> one.close("the node stops"))
                  .toList();
          Future.join(closing).onComplete(_ -> closed.complete());
        });
    return closed.future();
  }
}

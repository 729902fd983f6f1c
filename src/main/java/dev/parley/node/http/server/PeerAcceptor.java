package dev.parley.node.http.server;

import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/// Accepts the WebSocket upgrades of other nodes. May be called on any event loop.
public interface PeerAcceptor {

  /// Rejects all peers, in a process that runs no libp2p host.
  PeerAcceptor NONE =
      refusing(
          "this process does not have the role p2p. Connect to the process of this node that has"
              + " it");

  /// Returns why a peer is rejected; null if it may connect.
  ///
  /// @param isDirect whether the peer is on this machine, and no proxy is in between
  @Nullable HttpError refusal(boolean isDirect);

  /// Completes the WebSocket upgrade, and takes ownership of the connection.
  ///
  /// @param channel completes once the channel is deregistered from its event loop
  /// @param remote the peer's address, which behind a proxy differs from the channel's
  /// @param key the request's Sec-WebSocket-Key
  void accept(Future<Channel> channel, InetSocketAddress remote, String key);

  /// Rejects every peer, and tells it why.
  static PeerAcceptor refusing(String reason) {
    return new PeerAcceptor() {
      @Override
      public HttpError refusal(boolean isDirect) {
        return HttpError.because(ErrorCode.PEERS_REFUSED, reason);
      }

      @Override
      public void accept(Future<Channel> channel, InetSocketAddress remote, String key) {
        throw new IllegalStateException(reason);
      }
    };
  }
}

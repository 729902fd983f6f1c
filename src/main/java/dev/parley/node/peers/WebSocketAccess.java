package dev.parley.node.peers;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.config.Exposure;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NetworkOptions.WebSocketMode;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.tls.HttpsOptions;
import dev.parley.protocol.Access;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// Which peers may connect through the HTTP port, by a WebSocket.
enum WebSocketAccess {
  /// No peers: WebSockets are disabled, or the process serves no HTTP.
  OFF,

  /// No peers. A peer can replicate more than a user can read, so an open node accepts strangers as
  /// peers on its HTTP port only if its operator opts in.
  WITHHELD,

  /// Programs on this machine, without a proxy: the same as a peer port on loopback.
  THIS_MACHINE,

  /// Any peer that reaches the HTTP port, which listens only on loopback.
  LOOPBACK,

  /// Any peer that reaches the HTTP port, which other machines can reach.
  EXPOSED;

  static WebSocketAccess of(NodeOptions options, Access access) {
    NetworkOptions network = options.network();
    if (network.webSocket() == WebSocketMode.OFF || !options.roles().contains(NodeRole.HTTP)) {
      return OFF;
    }
    if (access == Access.LOCAL) {
      return THIS_MACHINE;
    }
    boolean isExposed = Exposure.byHttpPort(options) != null;
    boolean isWanted =
        access == Access.PRIVATE
            || network.webSocket() == WebSocketMode.ON
            || options.http().https().isOn()
            || !network.rules().allowedPeers().isEmpty();
    if (isWanted) {
      return isExposed ? EXPOSED : LOOPBACK;
    }
    return isExposed ? WITHHELD : THIS_MACHINE;
  }

  /// Returns what a refused peer is told; null if the peer may connect.
  ///
  /// @param isDirect whether the peer is on this machine, and no proxy is in between
  @Nullable String refusal(boolean isDirect) {
    if (this == OFF) {
      return "the node's operator has set p2p.websocket to \"off\"";
    }
    return this == WITHHELD || this == THIS_MACHINE && !isDirect
        ? "the node's operator must first list the peers in p2p.allow_peers, or set p2p.websocket"
            + " to \"on\""
        : null;
  }

  /// The address to announce; null if no peer is accepted, or the settings name no URL.
  @Nullable Multiaddr address(NodeOptions options) {
    URI url = options.membership().url();
    HttpsOptions https = options.http().https();
    if (url == null && https.isOn() && https.port() != 0) {
      url = https.url(https.port());
    }
    if (url == null || this == OFF || this == WITHHELD) {
      return null;
    }
    try {
      return Multiaddr.ofUrl(url);
    } catch (MalformedException e) {
      throw new InvalidSettingException("http.url cannot be used by peers: " + e.getMessage());
    }
  }
}

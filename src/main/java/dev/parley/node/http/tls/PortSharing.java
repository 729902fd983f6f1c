package dev.parley.node.http.tls;

import io.netty.channel.Channel;

/// Another protocol on the HTTPS port, such as TURN.
public interface PortSharing {

  /// Takes a new connection over if its first byte is that of the other protocol.
  ///
  /// @param endHandshake lifts the limits of handshakes from the connection
  void watch(Channel client, Runnable endHandshake);
}

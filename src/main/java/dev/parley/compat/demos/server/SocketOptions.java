package dev.parley.compat.demos.server;

/// Options of a WebSocket server.
///
/// @param host the interface
/// @param port the first port to try; if it is taken, the next free one is used. 0 takes any
/// @param trustForwardedFor whether the last entry of X-Forwarded-For is the client's address; only
///   behind a proxy that appends it
/// @param limits limits for clients
public record SocketOptions(String host, int port, boolean trustForwardedFor, SocketLimits limits) {

  public SocketOptions {
    if (port < 0 || port > 65_534) {
      throw new IllegalArgumentException("port must be 0 to 65534");
    }
  }

  public SocketOptions withLimits(SocketLimits limits) {
    return new SocketOptions(host, port, trustForwardedFor, limits);
  }

  public SocketOptions listenOn(String host, int port) {
    return new SocketOptions(host, port, trustForwardedFor, limits);
  }
}

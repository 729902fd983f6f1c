package dev.parley.compat.demos.server.signaling;

import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;

/// Options of the signaling server. Start from [#DEFAULT].
///
/// @param sockets the listen address and the limits for clients
/// @param registerMode what a registration must prove; transitional by default
/// @param offlineKeys whether clients can get the last public key of an offline id; on by default,
///   since the common client needs it to write to offline ids
/// @param offlineLimit how many messages of one sender may be queued for offline recipients, 100
public record SignalingServerOptions(
    SocketOptions sockets, RegisterMode registerMode, boolean offlineKeys, int offlineLimit) {

  public enum RegisterMode {
    /// A chosen id needs a signature of the public key; an id that is a key needs a signature by
    /// that key.
    TRANSITIONAL,
    /// Accepts only ids that are Ed25519 keys, authenticated by challenge and response.
    STRICT
  }

  public static final SignalingServerOptions DEFAULT =
      new SignalingServerOptions(
          new SocketOptions("127.0.0.1", 3005, false, SocketLimits.DEFAULT),
          RegisterMode.TRANSITIONAL,
          true,
          100);

  public SignalingServerOptions withSockets(SocketOptions sockets) {
    return new SignalingServerOptions(sockets, registerMode, offlineKeys, offlineLimit);
  }

  boolean isStrict() {
    return registerMode == RegisterMode.STRICT;
  }
}

package dev.parley.compat.demos.client;

import io.vertx.core.Future;
import java.time.Instant;

/// Handles the events of an L2PS server. Called on the client's event loop, so it must not block.
///
/// The next frame is read when a message's future completes. Success acknowledges the message.
/// After a failure, a server that [retains][Arrival#retained] it redelivers it after the next
/// registration.
public interface L2psListener {

  /// A received message, still encrypted.
  ///
  /// @param time when the server delivered it
  /// @param offline whether it was queued while the recipient was offline
  /// @param retained whether the server keeps it until it is acknowledged, which the original Demos
  ///   server does not
  record Arrival(
      String from,
      Encrypted encrypted,
      String hash,
      Instant time,
      boolean offline,
      boolean retained) {}

  Future<Void> message(Arrival message);

  default void joined(String peer) {}

  default void left(String peer) {}

  default void connection(ConnectionState state) {}

  /// Called for a server error that correlates with no request.
  default void error(DemosException error) {}
}

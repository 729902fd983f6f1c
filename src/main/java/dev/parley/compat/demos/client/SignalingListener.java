package dev.parley.compat.demos.client;

import io.vertx.core.Future;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Handles the events of a signaling server. Called on the client's event loop, so it must not
/// block.
///
/// The next frame is read when a message's future completes. Success acknowledges the message.
/// After a failure, a server that [retains][Incoming#retained] it redelivers it after the next
/// registration.
public interface SignalingListener {

  /// A decrypted message. Its sender is not authenticated: only the server names it.
  ///
  /// @param stored when the server stored it; some servers report that only for queued messages
  /// @param retained whether the server keeps it until it is acknowledged, which the original Demos
  ///   server does not
  record Incoming(String from, String text, Optional<Instant> stored, boolean retained) {}

  /// A message that cannot be decrypted.
  ///
  /// @param retained whether the server keeps it until it is acknowledged
  record Unreadable(String from, String reason, boolean retained) {}

  /// A question of the server.
  ///
  /// @param content the question, as JSON
  record Question(String id, @Nullable Object content) {}

  Future<Void> message(Incoming message);

  default Future<Void> unreadable(Unreadable message) {
    return Future.succeededFuture();
  }

  /// Called if the server reports, after a send has completed, that it queued the message for an
  /// offline peer.
  default void queued(String peer) {}

  default void question(Question question) {}

  default void disconnected(String peer) {}

  default void connection(ConnectionState state) {}

  /// Called for a server error that correlates with no request.
  default void error(DemosException error) {}
}

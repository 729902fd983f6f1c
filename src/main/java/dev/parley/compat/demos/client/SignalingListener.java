package dev.parley.compat.demos.client;

import io.vertx.core.Future;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles events of the server. Called on the client's event loop, so it must not block.
 *
 * <p>The next frame is read when the future of a message is complete. If it succeeds, the message
 * counts as delivered. If it fails, a server that {@linkplain Incoming#retained retains} the
 * message delivers it again after the next registration.
 */
public interface SignalingListener {

  /**
   * A decrypted message. Its sender is unproven: only the server names it.
   *
   * @param stored when the server stored it; some servers tell it only for queued messages
   * @param retained whether the server keeps it until it counts as delivered; the original server
   *     has forgotten it already
   */
  record Incoming(String from, String text, Optional<Instant> stored, boolean retained) {}

  /**
   * A message that cannot be decrypted.
   *
   * @param retained as for a readable message
   */
  record Unreadable(String from, String reason, boolean retained) {}

  /**
   * A question of the server.
   *
   * @param content the question, as JSON
   */
  record Question(String id, @Nullable Object content) {}

  Future<Void> message(Incoming message);

  default Future<Void> unreadable(Unreadable message) {
    return Future.succeededFuture();
  }

  /** A message was queued because the peer is offline; reported after the send had completed. */
  default void queued(String peer) {}

  default void question(Question question) {}

  default void disconnected(String peer) {}

  default void connection(ConnectionState state) {}

  /** An error that belongs to no request. */
  default void error(DemosException error) {}
}

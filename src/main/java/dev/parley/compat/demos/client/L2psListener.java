package dev.parley.compat.demos.client;

import io.vertx.core.Future;
import java.time.Instant;

/**
 * Handles events of the server. Called on the client's event loop, so it must not block.
 *
 * <p>The next frame is read when the future of a message is complete. If it succeeds, the message
 * counts as delivered. If it fails, a server that {@linkplain Arrival#retained retains} the message
 * delivers it again after the next registration.
 */
public interface L2psListener {

  /**
   * A message, still encrypted.
   *
   * @param time when the server delivered it
   * @param offline whether it was queued while the reader was offline
   * @param retained whether the server keeps it until it counts as delivered; the original server
   *     has forgotten it already
   */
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

  /** An error that belongs to no request. */
  default void error(DemosException error) {}
}

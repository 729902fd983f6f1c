package dev.parley.node.http.membership;

import dev.parley.crypto.SigningKey;
import dev.parley.node.http.server.PeerAcceptor;
import dev.parley.node.pool.Pool;
import org.jspecify.annotations.Nullable;

/**
 * What the HTTP server needs from the rest of the node.
 *
 * @param key the node's own key, which signs the invitations that members ask for
 * @param peers takes the WebSockets of other nodes
 * @param pool the other nodes behind the same load balancer
 */
public record AccessControlOptions(
    @Nullable SigningKey key, JoinListener joins, PeerAcceptor peers, Pool pool) {

  /** For a node that is not private, and has no peers. */
  public static final AccessControlOptions NONE =
      new AccessControlOptions(null, JoinListener.NONE, PeerAcceptor.NONE, Pool.NONE);
}

package dev.parley.http.network;

import dev.parley.crypto.SigningKey;

/**
 * What the HTTP server of a private node needs from the rest of the node.
 *
 * @param key the node's own key, which signs the invitations that members ask for
 */
public record NetworkOptions(SigningKey key, JoinListener joins) {

  /** For a node that is not private. */
  public static final NetworkOptions NONE = new NetworkOptions(null, JoinListener.NONE);
}

package dev.parley.http.network;

import dev.parley.crypto.SigningKey;

/**
 * What the HTTP server of a private node needs from the rest of the node.
 *
 * @param key the node's own key, which signs the invitations that members ask for
 */
public record EntranceOptions(SigningKey key, JoinListener joins) {

  /** For a node that is not private. */
  public static final EntranceOptions NONE = new EntranceOptions(null, JoinListener.NONE);
}

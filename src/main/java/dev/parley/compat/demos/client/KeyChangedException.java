package dev.parley.compat.demos.client;

/// The server reports another key for a peer than before, so nothing was sent. Either the peer has
/// new keys, or somebody tries to intercept the messages.
public final class KeyChangedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  KeyChangedException(String peer) {
    super(
        "the server now names another key for "
            + peer
            + "; nothing was sent. Forget the old one if you know that it was replaced");
  }
}

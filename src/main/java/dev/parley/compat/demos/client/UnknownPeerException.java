package dev.parley.compat.demos.client;

/// The peer is offline and its key is unknown, so nothing was sent.
public final class UnknownPeerException extends RuntimeException {

  private static final long serialVersionUID = 1;

  UnknownPeerException(String peer) {
    super(
        "cannot write to "
            + peer
            + ": nobody of that name is there now, and no key is known yet to encrypt with");
  }
}

package dev.parley.crypto;

import dev.parley.base.Stable;

/** An invalid key, key file, wallet or mnemonic; the message is for the user. */
@Stable
public final class InvalidKey extends RuntimeException {

  private static final long serialVersionUID = 1;

  public InvalidKey(String message) {
    super(message);
  }
}

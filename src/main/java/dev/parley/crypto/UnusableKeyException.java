package dev.parley.crypto;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;

/// An invalid key, key file, wallet or mnemonic, or a key file for which the heap is too small. The
/// message is for the user.
@Stable
public final class UnusableKeyException extends ParleyException {

  private static final long serialVersionUID = 1;

  public UnusableKeyException(String message) {
    super(message);
  }
}

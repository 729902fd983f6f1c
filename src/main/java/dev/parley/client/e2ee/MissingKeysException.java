package dev.parley.client.e2ee;

import dev.parley.base.ParleyException;
import dev.parley.base.Preview;

/// This device cannot encrypt, because it does not have the user's keys.
@Preview
public final class MissingKeysException extends ParleyException {

  private static final long serialVersionUID = 1;

  private final transient KeyStatus status;

  MissingKeysException(KeyStatus status) {
    super(reason(status));
    this.status = status;
  }

  KeyStatus status() {
    return status;
  }

  private static String reason(KeyStatus status) {
    return status instanceof KeyStatus.Elsewhere elsewhere
        ? "your keys for encrypted messages were made or replaced on another device, at "
            + elsewhere.since()
            + "; use a new copy of that device's key file, or enter your newest twelve words"
        : "this device has no keys for encrypted messages";
  }
}

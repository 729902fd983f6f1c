package dev.parley.client.e2ee;

import java.time.Instant;

/// Whether this device has the user's keys for encrypted messages.
public sealed interface KeyStatus {

  /// This device has the keys, and the public key is published.
  ///
  /// @param since when the user's identity was last published
  record Ready(Instant since) implements KeyStatus {}

  /// The keys were created or replaced on another device. This device needs their recovery words,
  /// or a new secret (a key reset).
  ///
  /// @param since when the keys were published
  record Elsewhere(Instant since) implements KeyStatus {}

  /// The node shows no key of the user, but it may be hiding one. So a key is published only if the
  /// user confirms that no other device has keys.
  ///
  /// @param seenBefore whether this device has seen a key of the user
  record Unpublished(boolean seenBefore) implements KeyStatus {}

  /// The status is unknown, since the node is still syncing.
  record Unknown() implements KeyStatus {}

  /// Creates the failure of an operation that needs keys while the device has this status.
  default MissingKeysException toException() {
    return new MissingKeysException(this);
  }

  /// Returns the status that caused a failure.
  static KeyStatus of(MissingKeysException failure) {
    return failure.status();
  }
}

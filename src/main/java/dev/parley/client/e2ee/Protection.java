package dev.parley.client.e2ee;

/// The encryption state of a message.
public sealed interface Protection {

  /// The message was not encrypted, so every node could read it.
  record None() implements Protection {}

  /// The message was encrypted, and this device has decrypted it.
  ///
  /// @param isShared whether its key may be granted to later members, while history is on
  record Encrypted(boolean isShared) implements Protection {}

  /// The message is encrypted, and this device cannot decrypt it.
  record Unreadable(Reason reason) implements Protection {}

  enum Reason {
    /// The key is missing until a device that may grant it sees the key request.
    WAITING("waiting for another member to come online"),
    /// The key has been missing for a week, or the message uses an obsolete encryption format.
    NO_KEY("not available"),
    NEWER("sent by a newer version"),
    DAMAGED("damaged, or copied from another chat or author");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }
}

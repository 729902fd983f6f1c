package dev.parley.libp2p.pubsub;

/// The result of validating a message.
public enum Validation {
  /// Deliver and forward the message.
  ACCEPT,
  /// Drop the invalid message, and penalize its sender.
  REJECT,
  /// Drop the message without penalizing its sender.
  IGNORE
}

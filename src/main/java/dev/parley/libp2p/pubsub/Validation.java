package dev.parley.libp2p.pubsub;

/** The result of validating a message. */
public enum Validation {
  /** Deliver and forward it. */
  ACCEPT,
  /** Drop it and lower the sender's score: it breaks the application's rules. */
  REJECT,
  /** Drop it without a penalty. */
  IGNORE
}

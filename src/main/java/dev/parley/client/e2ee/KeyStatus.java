package dev.parley.client.e2ee;

import java.time.Instant;

/** Whether this device has the user's keys for encrypted messages. */
public sealed interface KeyStatus {

  /**
   * It has, and others can find the public one.
   *
   * @param since when the present key was published
   */
  record Ready(long epoch, Instant since) implements KeyStatus {}

  /**
   * The keys were made or replaced on another device. This one needs its words, or a new beginning.
   *
   * @param since when they were published
   */
  record Elsewhere(Instant since) implements KeyStatus {}

  /**
   * The node shows no key of the user, and may hide one. So a key is published only if the user
   * says that no other device has any.
   *
   * @param seenBefore whether this device has seen one
   */
  record Unpublished(boolean seenBefore) implements KeyStatus {}

  /** The node does not have all records yet, so nothing is known. */
  record Unknown() implements KeyStatus {}
}

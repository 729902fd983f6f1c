package dev.parley.client.chat;

import dev.parley.protocol.ReadPosition;
import java.time.Instant;
import java.util.Optional;

/**
 * The peer of a dialog has read a message.
 *
 * @param time null if the peer has read further: a position tells only when its own message was
 *     read
 */
public record ReadReceipt(Instant time) {

  /**
   * The receipt for the message at {@code hlc}; empty if it is unread.
   *
   * @param peerRead null if unknown
   */
  public static Optional<ReadReceipt> of(ReadPosition peerRead, long hlc) {
    if (peerRead == null || peerRead.position() < hlc) {
      return Optional.empty();
    }
    return Optional.of(
        new ReadReceipt(peerRead.position() == hlc ? ChatMessage.time(peerRead.ts()) : null));
  }
}

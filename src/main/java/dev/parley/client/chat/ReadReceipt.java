package dev.parley.client.chat;

import dev.parley.protocol.Hlc;
import dev.parley.protocol.ReadPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The peer of a dialog has read a message.
 *
 * @param time null if the peer has read further: a position tells only when its own message was
 *     read
 */
public record ReadReceipt(Instant time) {

  /** How long nodes usually keep a message. */
  private static final Duration KEPT = Duration.ofDays(30);

  /**
   * The receipt for the message at {@code hlc}; empty if it is unread. A position also passes the
   * messages that expired before the peer came, so it counts only for those that had not.
   *
   * @param peerRead null if unknown
   */
  public static Optional<ReadReceipt> of(ReadPosition peerRead, long hlc) {
    if (peerRead == null || peerRead.position() < hlc) {
      return Optional.empty();
    }
    if (peerRead.position() == hlc) {
      return Optional.of(new ReadReceipt(ChatMessage.time(peerRead.ts())));
    }
    boolean hadExpired = peerRead.ts() - Hlc.physicalMs(hlc) > KEPT.toMillis();
    return hadExpired ? Optional.empty() : Optional.of(new ReadReceipt(null));
  }
}

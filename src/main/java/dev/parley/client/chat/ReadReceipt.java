package dev.parley.client.chat;

import dev.parley.protocol.Limits;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The peer of a dialog has read a message.
 *
 * @param time null if the peer has read further: a position tells only when its own message was
 *     read
 */
public record ReadReceipt(@Nullable Instant time) {

  /**
   * How long a node keeps messages, from its {@code GET /node}; the usual time if it does not say.
   */
  public static Duration retentionOf(JsonObject status) {
    long days =
        status.getValue("message_days") instanceof Number said
            ? said.longValue()
            : Limits.RETENTION.toDays();
    // 0 stands for no limit.
    return Duration.ofDays(days <= 0 ? Integer.MAX_VALUE : Math.min(days, Integer.MAX_VALUE));
  }

  /**
   * The receipt for the message at {@code hlc}; empty if it is unread. A position also passes the
   * messages that expired before the peer came, so it counts only for those that had not.
   *
   * @param kept see {@link #retentionOf}
   */
  public static Optional<ReadReceipt> of(@Nullable ReadPosition peerRead, long hlc, Duration kept) {
    if (peerRead == null || peerRead.position() < hlc) {
      return Optional.empty();
    }
    if (peerRead.position() == hlc) {
      return Optional.of(new ReadReceipt(ChatMessages.time(peerRead.ts())));
    }
    boolean hadExpired = peerRead.ts() - Hlc.physicalMs(hlc) > kept.toMillis();
    return hadExpired ? Optional.empty() : Optional.of(new ReadReceipt(null));
  }
}

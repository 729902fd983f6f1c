package dev.parley.client.chat;

import dev.parley.protocol.Limits;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The peer of a dialog has read a message.
///
/// @param time when the message was read; known only for the message at the peer's read position
public record ReadReceipt(@Nullable Instant time) {

  /// Returns a node's message retention from its `GET /node` response, or the default.
  public static Duration retentionOf(JsonObject status) {
    long days =
        status.getValue("message_days") instanceof Number said
            ? said.longValue()
            : Limits.RETENTION.toDays();
    // A retention of 0 days means unlimited.
    return Duration.ofDays(days <= 0 ? Integer.MAX_VALUE : Math.min(days, Integer.MAX_VALUE));
  }

  /// Returns the receipt for the message at `hlc`; empty if it is unread, or had already expired
  /// when the peer's read position passed it.
  ///
  /// @param kept see [#retentionOf]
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

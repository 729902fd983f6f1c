package dev.parley.node.bus;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import org.jspecify.annotations.Nullable;

/// Selects a range of a chat's messages, which are ordered by their HLC timestamps.
///
/// @param after a cursor: only later messages; null for no bound
/// @param before a cursor: only earlier messages; null for no bound
/// @param fromMs only messages from this time on
/// @param toMs only messages up to this time
/// @param ascending oldest first, instead of newest first
/// @param limit the maximum number of messages
public record MessageRange(
    @Nullable Bytes after,
    @Nullable Bytes before,
    long fromMs,
    long toMs,
    boolean ascending,
    int limit) {

  /// `hlc[8] seq[4]`: a message's position in its chat.
  public static final int CURSOR_LENGTH = 12;

  public static MessageRange latest(int limit) {
    return new MessageRange(null, null, 0, Hlc.physicalMs(Long.MAX_VALUE), false, limit);
  }
}

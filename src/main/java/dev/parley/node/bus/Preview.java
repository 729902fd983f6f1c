package dev.parley.node.bus;

import dev.parley.protocol.records.Message;
import org.jspecify.annotations.Nullable;

/// The newest message of a conversation. A client can verify only a whole message, so a long one is
/// left out and not cut.
///
/// @param message null if it is too long for a page of the inbox
public record Preview(long hlc, @Nullable Message message) {

  public static final int TEXT_BYTES = 1_024;

  /// The largest control field in a preview: enough for a short message encrypted for a few
  /// members.
  public static final int CONTROL_BYTES = 2_048;

  public static Preview of(Message message) {
    boolean fits =
        message.textUtf8().length <= TEXT_BYTES && message.control().length() <= CONTROL_BYTES;
    return new Preview(message.hlc(), fits ? message : null);
  }

  /// Returns the combined size of the previewed message's text and control payload.
  public int contentBytes() {
    return message == null ? 0 : message.textUtf8().length + message.control().length();
  }
}

package dev.parley.client.chat;

import dev.parley.client.conversation.Actions;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import java.time.Instant;

/// Gives other packages the parts of a [ChatMessage] that are not in the stable API.
public final class ChatMessages {

  /// The end of the year 9999.
  private static final long LAST_MS = 253_402_300_799_999L;

  private ChatMessages() {}

  /// Clamps an untrusted timestamp to a range that can be formatted.
  public static Instant time(long unixMs) {
    return Instant.ofEpochMilli(Math.clamp(unixMs, 0, LAST_MS));
  }

  /// Returns the message without its edits; without content if it is deleted.
  public static ReadMessage read(ChatMessage message) {
    return message.read();
  }

  public static Protection protection(ChatMessage message) {
    return message.read().protection();
  }

  public static MessageView view(ChatMessage message) {
    return message.view();
  }

  public static Actions actions(ChatMessage message) {
    return message.actions();
  }

  /// Returns a warning about the encryption or delivery of a message; may be empty.
  public static String remark(ChatMessage message) {
    if (message.isUndelivered()) {
      return "not delivered";
    } else if (protection(message) instanceof Protection.Unreadable unreadable) {
      return message.deletedBy() == null ? unreadable.reason().toString() : "";
    }
    return !message.isEncrypted() ? "not encrypted" : message.isLate() ? "arrived late" : "";
  }
}

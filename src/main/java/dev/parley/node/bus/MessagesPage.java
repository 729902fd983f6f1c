package dev.parley.node.bus;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.records.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of messages.
///
/// @param next the cursor of the last one if there may be more, null at the end
/// @param peerRead how far the peer of a dialog has read
public record MessagesPage(
    List<Message> messages, @Nullable Bytes next, @Nullable ReadPosition peerRead) {

  public MessagesPage {
    messages = List.copyOf(messages);
  }
}

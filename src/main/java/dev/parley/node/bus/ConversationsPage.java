package dev.parley.node.bus;

import dev.parley.protocol.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of an inbox.
///
/// @param next the cursor for the next page, null at the end
public record ConversationsPage(List<Conversation> conversations, @Nullable Bytes next) {

  /// The cursor's length: inbox position, chat id, and 9 bytes of sort state.
  public static final int CURSOR_LENGTH = 49;

  public ConversationsPage {
    conversations = List.copyOf(conversations);
  }
}

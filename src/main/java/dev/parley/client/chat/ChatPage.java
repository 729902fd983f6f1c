package dev.parley.client.chat;

import dev.parley.base.Preview;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.protocol.ReadPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of messages with their edits, reactions and deletes applied. Messages of blocked users
/// are filtered out, so any page may be short or empty.
@Preview
public interface ChatPage {

  /// Returns the messages, with the control messages between clients, but without the changes.
  List<ChatMessage> all();

  /// Returns the messages with an invalid signature or an unauthorized author.
  List<Rejected> rejected();

  /// Returns the cursor of the next page, null at the end.
  @Nullable String next();

  /// Returns the other user's read position in a dialog, if the node reports one. It is not
  /// verified.
  @Nullable ReadPosition peerRead();

  /// Returns the position that marks this page as read, also its hidden messages in a group; 0 if
  /// there is nothing to mark.
  long readPosition();

  /// Returns false if the page may be stale: no node responded, or too many later messages exist to
  /// check them all for edits and deletes.
  boolean hasAllChanges();

  /// Returns the visible messages, without control messages.
  default List<ChatMessage> messages() {
    return all().stream().filter(ChatMessage::isShown).toList();
  }
}

package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.protocol.ReadPosition;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page of messages, after their edits, reactions and deletes. It lacks those that blocking hides,
 * so it may be short, or even empty, before the end.
 */
@Stable
@NullMarked
public interface ChatPage {

  /** The messages, with the control messages between clients, but without the changes. */
  List<ChatMessage> all();

  /** What has a wrong signature, or an author who may not write here. */
  List<Rejected> rejected();

  /** The cursor of the next page, null at the end. */
  @Nullable String next();

  /** How far the peer of a dialog has read, as the node says; null if unknown. */
  @Nullable ReadPosition peerRead();

  /**
   * The position that marks this page as read, also its hidden messages in a group; 0 if there is
   * nothing to mark.
   */
  long readPosition();

  /**
   * False if no node has answered, or if the page is so far in the past that not all later messages
   * were read: then it may show what was edited or deleted since.
   */
  boolean hasAllChanges();

  /** The messages that people see. */
  default List<ChatMessage> messages() {
    return all().stream().filter(ChatMessage::isShown).toList();
  }
}

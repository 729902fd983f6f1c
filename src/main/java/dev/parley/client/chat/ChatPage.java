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
 *
 * @param all the messages, with the control messages between clients, but without the changes
 * @param rejected what has a wrong signature, or an author who may not write here
 * @param next the cursor of the next page, null at the end
 * @param peerRead how far the peer of a dialog has read, as the node says; null if unknown
 * @param readPosition the position that marks this page as read, also its hidden messages in a
 *     group; 0 if there is nothing to mark
 * @param hasAllChanges false if no node has answered, or if the page is so far in the past that not
 *     all later messages were read: then it may show what was edited or deleted since
 */
@Stable
@NullMarked
public record ChatPage(
    List<ChatMessage> all,
    List<Rejected> rejected,
    @Nullable String next,
    @Nullable ReadPosition peerRead,
    long readPosition,
    boolean hasAllChanges) {

  public ChatPage {
    all = List.copyOf(all);
    rejected = List.copyOf(rejected);
  }

  /** The messages that people see. */
  public List<ChatMessage> messages() {
    return all.stream().filter(ChatMessage::isShown).toList();
  }
}

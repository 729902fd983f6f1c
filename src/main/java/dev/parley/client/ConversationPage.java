package dev.parley.client;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import java.util.List;

/**
 * A page of conversations. Titles, previews, counts and positions are not signed, so they depend on
 * the node.
 *
 * @param next the cursor of the next page, null at the end
 */
public record ConversationPage(List<Conversation> conversations, String next) {

  /**
   * A conversation in the inbox.
   *
   * @param peer the other user of a dialog, null otherwise
   * @param title of a group or channel, empty for a dialog
   * @param accepted whether the user has done something in it; otherwise it is a request
   * @param last the newest message, null if there is none
   * @param unreadCapped whether there are more unread messages than {@code unread}
   * @param readPosition the hlc up to which the user has read
   * @param peerRead how far the peer has read, null if unknown and in groups
   */
  public record Conversation(
      Hash chat,
      ChatKind kind,
      Address peer,
      String title,
      boolean accepted,
      Preview last,
      int unread,
      boolean unreadCapped,
      long readPosition,
      ReadPosition peerRead) {

    /** The recipient for a reply. */
    public Recipient recipient() {
      return peer == null ? new Recipient.Group(chat) : new Recipient.Peer(peer);
    }

    /** A copy with another preview. */
    public Conversation withLast(Preview preview) {
      return new Conversation(
          chat, kind, peer, title, accepted, preview, unread, unreadCapped, readPosition, peerRead);
    }
  }

  /**
   * The beginning of a conversation's newest message.
   *
   * @param control empty if there is none, or if it was omitted
   * @param controlOmitted whether there is a control that is too long for a preview
   */
  public record Preview(
      Hash id,
      Address author,
      long ts,
      long hlc,
      int type,
      String text,
      Bytes control,
      boolean controlOmitted) {}

  public ConversationPage {
    conversations = List.copyOf(conversations);
  }
}

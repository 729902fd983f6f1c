package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page of conversations. Each preview is from a message that its author signed for that chat.
 * Counts and positions are the node's claims. So are the titles of groups and the membership of
 * authors, unless the page is from a {@code ChatClient}, which checks them against the ops.
 *
 * @param next the cursor of the next page, null at the end
 */
@Stable
@NullMarked
public record ConversationPage(List<Conversation> conversations, @Nullable String next) {

  /**
   * A conversation in the inbox.
   *
   * @param peer the other user of a dialog, null otherwise
   * @param title of a group or channel, empty for a dialog
   * @param accepted whether the user has done something in it, or has read in a group after being
   *     added again; otherwise it is a request
   * @param lastHlc the hlc of the newest message as the node reports it, 0 if there is none
   * @param last the newest message; null if there is none, or if it was too long for the list
   * @param unreadCapped whether there are more unread messages than {@code unread}
   * @param readPosition the hlc up to which the user has read
   * @param peerRead how far the peer has read, null if unknown and in groups
   */
  public record Conversation(
      Hash chat,
      ChatKind kind,
      @Nullable Address peer,
      String title,
      boolean accepted,
      long lastHlc,
      @Nullable Preview last,
      int unread,
      boolean unreadCapped,
      long readPosition,
      @Nullable ReadPosition peerRead) {

    /** The recipient for a reply. */
    public Recipient recipient() {
      return peer == null ? new Recipient.Group(chat) : new Recipient.Peer(peer);
    }

    /** The time of the newest message in Unix milliseconds, 0 if there is none. */
    public long activityMs() {
      return last == null ? Hlc.physicalMs(lastHlc) : last.ts();
    }

    /** A copy with another {@link #lastHlc}. */
    public Conversation withLastHlc(long hlc) {
      return new Conversation(
          chat,
          kind,
          peer,
          title,
          accepted,
          hlc,
          last,
          unread,
          unreadCapped,
          readPosition,
          peerRead);
    }
  }

  /**
   * The beginning of a conversation's newest message.
   *
   * @param text the first 140 characters
   * @param control empty if there is none
   */
  public record Preview(
      Hash id, Address author, long ts, long hlc, int type, String text, Bytes control) {

    private static final int CHARACTERS = 140;

    public Preview {
      if (text.codePointCount(0, text.length()) > CHARACTERS) {
        text = text.substring(0, text.offsetByCodePoints(0, CHARACTERS));
      }
    }

    /** A message that erases others is nothing but their delete, whatever else it says. */
    public static Preview of(Message message) {
      List<Hash> erased = message.directive().erases();
      Draft says = erased.isEmpty() ? Draft.of(message) : new Content.Delete(erased).toDraft();
      return new Preview(
          message.key(),
          message.author(),
          message.signed().originTs(),
          message.hlc(),
          says.type(),
          says.text(),
          says.control());
    }

    /** What the message says. */
    public Content content() {
      return Content.of(Draft.of(text, type, control));
    }
  }

  public ConversationPage {
    conversations = List.copyOf(conversations);
  }
}

package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of conversations. Each preview is from a message that its author signed for that chat.
/// Counts and positions are the node's claims. So are the titles of groups and the membership of
/// authors, unless the page is from a `ChatClient`, which checks them against the ops.
@Stable
public interface ConversationPage {

  interface Conversation {

    Hash chat();

    ChatKind kind();

    /// Returns the other user, if the conversation is a dialog.
    @Nullable Address peer();

    /// Returns the title of a group or channel, empty for a dialog.
    String title();

    /// Returns whether the user has accepted the conversation by acting in it. Until then, it is a
    /// message request.
    boolean accepted();

    /// Returns the HLC timestamp of the newest message as the node reports it, 0 if there is none.
    long lastHlc();

    /// Returns the newest message, unless the chat is empty or the message is too long for the
    /// list.
    @Nullable Preview last();

    int unread();

    /// Returns whether there are more unread messages than `unread`.
    boolean unreadCapped();

    /// Returns the HLC timestamp up to which the user has read.
    long readPosition();

    /// Returns the other user's read position in a dialog, if it is known.
    @Nullable ReadPosition peerRead();

    /// Returns the recipient for a reply.
    default Recipient recipient() {
      Address peer = peer();
      return peer == null ? new Recipient.Group(chat()) : new Recipient.Peer(peer);
    }

    /// Returns the time of the newest message in Unix milliseconds, 0 if there is none.
    default long activityMs() {
      Preview last = last();
      return last == null ? Hlc.physicalMs(lastHlc()) : last.ts();
    }
  }

  /// The beginning of a conversation's newest message.
  interface Preview {

    Hash id();

    Address author();

    long ts();

    long hlc();

    int type();

    /// Returns the first 140 characters.
    String text();

    /// Returns the control bytes; empty if there are none.
    Bytes control();

    /// Parses the content of the previewed message.
    default Content content() {
      return Content.of(Draft.of(text(), type(), control()));
    }
  }

  List<Conversation> conversations();

  /// Returns the cursor of the next page, null at the end.
  @Nullable String next();
}

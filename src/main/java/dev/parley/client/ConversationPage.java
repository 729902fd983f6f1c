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
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page of conversations. Each preview is from a message that its author signed for that chat.
 * Counts and positions are the node's claims. So are the titles of groups and the membership of
 * authors, unless the page is from a {@code ChatClient}, which checks them against the ops.
 */
@Stable
@NullMarked
public interface ConversationPage {

  /** A conversation in the inbox. */
  interface Conversation {

    Hash chat();

    ChatKind kind();

    /** The other user of a dialog, null otherwise. */
    @Nullable Address peer();

    /** The title of a group or channel, empty for a dialog. */
    String title();

    /**
     * Whether the user has done something in it, or has read in a group after being added again;
     * otherwise it is a request.
     */
    boolean accepted();

    /** The hlc of the newest message as the node reports it, 0 if there is none. */
    long lastHlc();

    /** The newest message; null if there is none, or if it was too long for the list. */
    @Nullable Preview last();

    int unread();

    /** Whether there are more unread messages than {@code unread}. */
    boolean unreadCapped();

    /** The hlc up to which the user has read. */
    long readPosition();

    /** How far the peer has read, null if unknown and in groups. */
    @Nullable ReadPosition peerRead();

    /** The recipient for a reply. */
    default Recipient recipient() {
      Address peer = peer();
      return peer == null ? new Recipient.Group(chat()) : new Recipient.Peer(peer);
    }

    /** The time of the newest message in Unix milliseconds, 0 if there is none. */
    default long activityMs() {
      Preview last = last();
      return last == null ? Hlc.physicalMs(lastHlc()) : last.ts();
    }
  }

  /** The beginning of a conversation's newest message. */
  interface Preview {

    Hash id();

    Address author();

    long ts();

    long hlc();

    int type();

    /** The first 140 characters. */
    String text();

    /** The control bytes; empty if there are none. */
    Bytes control();

    /** What the message says. */
    default Content content() {
      return Content.of(Draft.of(text(), type(), control()));
    }
  }

  List<Conversation> conversations();

  /** The cursor of the next page, null at the end. */
  @Nullable String next();
}

package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An event of {@link ParleyClient#events}. Its records are verified; all other fields are only the
 * node's claims.
 */
@Stable
@NullMarked
public sealed interface LiveEvent {

  /**
   * The cursor for resuming the stream after this event, even after a restart of the program. Null
   * until a node has answered.
   */
  @Nullable String cursor();

  /** A message. */
  non-sealed interface NewMessage extends LiveEvent {

    /** The recipient for a reply. */
    Recipient chat();

    /** Whether the user sent it, from here or from another device. */
    boolean own();

    SignedMessage message();
  }

  /** A change to a group, or to the user's own role in a private network. */
  non-sealed interface GroupChange extends LiveEvent {

    /** The user's current role in the group; null if the user is not a member. */
    @Nullable Role standing();

    /** The id of the group, or of the network. */
    Hash chat();

    /** Who has made the change. */
    Address author();

    /** Whether it is about a private network, which is no conversation. */
    boolean isOfNetwork();
  }

  /** Somebody has read a chat, perhaps the user on another device. */
  non-sealed interface ReadPosition extends LiveEvent {

    Recipient chat();

    Address reader();

    /** The hlc of the last message read. */
    long position();

    /** When a node received this position, in Unix milliseconds. */
    long timeMs();
  }

  /** A new identity of the user, or of somebody with whom the user chats. */
  non-sealed interface NewIdentity extends LiveEvent {

    /** Whose name, picture or key may have changed. */
    Address user();
  }

  /**
   * Somebody else is typing. Show it for {@link #SHOWN}, or until a message of that user arrives.
   * It is never delivered again, and its cursor is that of the event before it.
   */
  non-sealed interface Typing extends LiveEvent {

    Duration SHOWN = Duration.ofSeconds(7);

    Recipient chat();

    Address author();

    /** The signed time. A message with a later one may arrive first, and ends the typing. */
    long ts();
  }

  /** All missed events have been delivered; the following events are live. */
  non-sealed interface Ready extends LiveEvent {}

  /** A new cursor after minutes without events. Save it, since old cursors expire. */
  non-sealed interface Checkpoint extends LiveEvent {}

  /** Some events are permanently lost: reload the lists. {@link Ready} follows. */
  non-sealed interface Resync extends LiveEvent {

    String reason();
  }

  /**
   * No node is reachable, or able to answer. The stream keeps retrying, and emits {@link Ready}
   * when it is back.
   */
  non-sealed interface Interrupted extends LiveEvent {

    String reason();
  }

  /** A node sent something that does not verify. Do not show it to users. */
  non-sealed interface Rejected extends LiveEvent {

    String type();

    String reason();
  }
}

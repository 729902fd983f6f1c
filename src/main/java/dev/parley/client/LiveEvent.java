package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// An event of [ParleyClient#events]. Its records are verified; all other fields are only the
/// node's claims.
@Stable
public sealed interface LiveEvent {

  /// Returns the cursor for resuming the stream after this event, even after a restart of the
  /// program. Null until a node has responded.
  @Nullable String cursor();

  /// A new message has arrived in one of the user's chats.
  non-sealed interface NewMessage extends LiveEvent {

    /// Returns the recipient for a reply.
    Recipient chat();

    /// Returns whether the user sent the message, from any device.
    boolean own();

    SignedMessage message();
  }

  /// A change to a group, or to the user's own role in a private network.
  non-sealed interface GroupChange extends LiveEvent {

    /// Returns the user's current role in the group; null if the user is not a member.
    @Nullable Role standing();

    /// Returns the id of the group, or of the network.
    Hash chat();

    /// Returns the user who signed the op.
    Address author();

    /// Returns whether the op belongs to the roster of a private network rather than to a chat.
    boolean isOfNetwork();
  }

  /// Somebody has read a chat, perhaps the user on another device.
  non-sealed interface ReadPosition extends LiveEvent {

    Recipient chat();

    Address reader();

    /// Returns the HLC timestamp of the last message read.
    long position();

    /// Returns when a node received this read position, in Unix milliseconds.
    long timeMs();
  }

  /// A new identity of the user, or of somebody with whom the user chats.
  non-sealed interface NewIdentity extends LiveEvent {

    /// Returns the user whose name, picture or encryption key may have changed.
    Address user();
  }

  /// Another user is typing. Show an indicator for [#SHOWN], or until that user's message arrives.
  /// This event is never replayed, and has the cursor of the previous event.
  non-sealed interface Typing extends LiveEvent {

    Duration SHOWN = Duration.ofSeconds(7);

    Recipient chat();

    Address author();

    /// Returns the signed time. Ignore the event if a message with a later time has already
    /// arrived.
    long ts();
  }

  /// All missed events have been delivered; the following events are live.
  non-sealed interface Ready extends LiveEvent {}

  /// A new cursor after minutes without events. Save it, since old cursors expire.
  non-sealed interface Checkpoint extends LiveEvent {}

  /// Some events are permanently lost: reload the lists. [Ready] follows.
  non-sealed interface Resync extends LiveEvent {

    String reason();
  }

  /// No node is reachable, or able to respond. The stream keeps retrying, and emits [Ready] once it
  /// has reconnected.
  non-sealed interface Interrupted extends LiveEvent {

    String reason();
  }

  /// A node sent something that does not verify. Do not show it to users.
  non-sealed interface Rejected extends LiveEvent {

    String type();

    String reason();
  }
}

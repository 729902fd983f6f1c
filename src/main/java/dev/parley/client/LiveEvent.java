package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Identity;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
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

  /**
   * A message.
   *
   * @param chat the recipient for a reply
   * @param own whether the user sent it, from here or from another device
   */
  record NewMessage(@Nullable String cursor, Recipient chat, boolean own, Message message)
      implements LiveEvent {}

  /**
   * A change to a group, or to the user's own role in a private network.
   *
   * @param standing the user's current role in the group; null if the user is not a member
   */
  record GroupChange(@Nullable String cursor, MemberOp op, @Nullable Role standing)
      implements LiveEvent {

    /** The id of the group, or of the network. */
    public Hash chat() {
      return op.chat();
    }

    /** Who has made the change. */
    public Address author() {
      return op.author();
    }

    /** Whether it is about a private network, which is no conversation. */
    public boolean isOfNetwork() {
      return op.kind() == ChatKind.NETWORK;
    }
  }

  /**
   * Somebody has read a chat, perhaps the user on another device.
   *
   * @param position the hlc of the last message read
   * @param timeMs when a node received this position, in Unix milliseconds
   */
  record ReadPosition(
      @Nullable String cursor, Recipient chat, Address reader, long position, long timeMs)
      implements LiveEvent {}

  /** A new identity of the user, or of somebody with whom the user chats. */
  record NewIdentity(@Nullable String cursor, Identity identity) implements LiveEvent {

    /** Whose name, picture or key may have changed. */
    public Address user() {
      return identity.author();
    }
  }

  /**
   * Somebody else is typing. Show it for {@link #SHOWN}, or until a message of that user arrives.
   * It is never delivered again, and its cursor is that of the event before it.
   *
   * @param ts the signed time. A message with a later one may arrive first, and ends the typing.
   */
  record Typing(@Nullable String cursor, Recipient chat, Address author, long ts)
      implements LiveEvent {

    public static final Duration SHOWN = Duration.ofSeconds(7);
  }

  /** All missed events have been delivered; the following events are live. */
  record Ready(@Nullable String cursor) implements LiveEvent {}

  /** A new cursor after minutes without events. Save it, since old cursors expire. */
  record Checkpoint(@Nullable String cursor) implements LiveEvent {}

  /** Some events are permanently lost: reload the lists. {@link Ready} follows. */
  record Resync(@Nullable String cursor, String reason) implements LiveEvent {}

  /**
   * No node is reachable, or able to answer. The stream keeps retrying, and emits {@link Ready}
   * when it is back.
   */
  record Interrupted(@Nullable String cursor, String reason) implements LiveEvent {}

  /** A node sent something that does not verify. Do not show it to users. */
  record Rejected(@Nullable String cursor, String type, String reason) implements LiveEvent {}
}

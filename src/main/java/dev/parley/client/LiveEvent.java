package dev.parley.client;

import dev.parley.protocol.Address;
import dev.parley.protocol.Identity;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;

/**
 * An event of {@link ParleyClient#events}. Records in it were verified; what else it says is the
 * node's word.
 */
public sealed interface LiveEvent {

  /**
   * Where a stream goes on after this event, also after the program was restarted. Null before a
   * node has answered.
   */
  String cursor();

  /**
   * A message.
   *
   * @param chat the recipient for a reply
   * @param own whether the user sent it, from here or from another device
   */
  record NewMessage(String cursor, Recipient chat, boolean own, Message message)
      implements LiveEvent {}

  /**
   * A change to a group.
   *
   * @param standing what the user is in the group now, null for no member
   */
  record GroupChange(String cursor, MemberOp op, Role standing) implements LiveEvent {}

  /**
   * Somebody has read a chat, perhaps the user on another device.
   *
   * @param position the hlc of the last message read
   */
  record ReadPosition(String cursor, Recipient chat, Address reader, long position)
      implements LiveEvent {}

  /** The identity of the user, or of somebody who writes with the user. */
  record NewIdentity(String cursor, Identity identity) implements LiveEvent {}

  /** All that was missed has been told; what follows is live. */
  record Ready(String cursor) implements LiveEvent {}

  /** Nothing has happened for minutes. Save the cursor: older ones are forgotten in the end. */
  record Checkpoint(String cursor) implements LiveEvent {}

  /** Events are missing for good: read the lists again. {@link Ready} follows. */
  record Resync(String cursor, String reason) implements LiveEvent {}

  /**
   * No node can be reached now. The stream tries on, and is {@link Ready} again when it is back.
   */
  record Interrupted(String cursor, String reason) implements LiveEvent {}

  /** A node sent something that does not verify. Do not show it to users. */
  record Rejected(String cursor, String type, String reason) implements LiveEvent {}
}

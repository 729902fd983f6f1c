package dev.parley.node.bus;

import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import org.jspecify.annotations.Nullable;

/// Why the store rejects a record or a query. The ordinal travels as a reply's failure code.
public enum Refusal {
  /// The op is invalid, whoever signs it.
  INVALID,
  /// The op creates a group that exists already.
  EXISTS,
  /// The op references ops that the node does not have, or omits required ancestors.
  STALE_PREV,
  /// The op waits for a replay of its group: submit it again to learn the result.
  GROUP_BUSY,
  /// The group has too many ops for a replay, so this node applies no more of them.
  GROUP_FROZEN,
  NOT_MEMBER,
  /// In place of [#NOT_MEMBER]: the user was a member, or the group was purged.
  REMOVED,
  NOT_ADMIN,
  NOT_FOUND,
  /// A join names no invitation of its author, or one that does not permit it.
  NOT_INVITED,
  INVITATION_EXPIRED,
  INVITATION_USED_UP,
  INVITATION_REVOKED,
  /// The invitation's author or inviter is no longer a member.
  INVITER_LEFT,
  /// An admin has removed the newcomer since the invitation was made.
  NEWCOMER_REMOVED,
  /// The key is no longer a member of the network, but its owner may use this link with a new key.
  NEW_KEY_NEEDED,
  /// With one more member, the group's messages could not be encrypted.
  GROUP_FULL,
  /// The queue of users who await approval is full.
  TOO_MANY_WAITING,
  /// The member has joined this listed group too often in a day.
  TOO_MANY_JOINS,
  /// The member has asked for too many listed groups in a day.
  TOO_MANY_GROUPS,
  /// The key has another role in the roster, or the key to replace is still in it.
  KEY_IN_USE,
  /// The op adds a key that has named a successor.
  KEY_RETIRED,
  /// A lock-out, or a join by a replacement link, lacks the new key's consent.
  NO_CONSENT,
  /// The file or large message does not fit into its author's quota.
  QUOTA_EXCEEDED,
  /// The author is over quota, and has exceeded the reduced rate limit that then applies.
  TOO_FAST_ABOVE_QUOTA,
  /// The author has used up the daily allowance for ops at a private node.
  TOO_MANY_OPS,
  /// The author has used up the daily allowance for identities, or that for read positions.
  TOO_MANY_UPDATES,
  /// The author has used up the daily allowance for messages.
  TOO_MANY_MESSAGES,
  /// Free disk space is too low for a file or a large message.
  DISK_LOW,
  /// Free disk space is down to the reserved minimum.
  DISK_FULL,
  /// The file is larger than the network allows.
  FILE_TOO_LARGE,
  /// The file was withdrawn, or has a record with another chat or size.
  FILE_EXISTS,
  /// The record was signed so long ago that other nodes would reject it.
  STALE,
  /// The read position is in the future.
  NOT_YET_READ,
  /// A purge of the network covers the record.
  PURGED,
  /// Another message of its author erases the message.
  ERASED,
  /// The message's `until` has passed.
  EXPIRED,
  /// The file has no record, or was withdrawn.
  NO_FILE,
  /// The bytes do not match the file's piece or piece list.
  WRONG_PIECE,
  /// A piece or the piece list does not match the size in the file record.
  WRONG_SIZE,
  /// A piece came before the list of its file.
  LIST_MISSING,
  /// A queue is full: try again.
  OVERLOADED,
  /// The store cannot read or write, or the node is stopping. The failure's message says why.
  UNAVAILABLE,
  /// A rule threw an exception for this record, because of a bug or a damaged row.
  INTERNAL;

  private static final Refusal[] ALL = values();

  /// The failure to reply with on the bus.
  public ReplyException toException(String detail) {
    return new ReplyException(ReplyFailure.RECIPIENT_FAILURE, ordinal(), detail);
  }

  /// Extracts the refusal from a failed event bus request.
  public static @Nullable Refusal of(Throwable failure) {
    if (failure instanceof ReplyException reply
        && reply.failureType() == ReplyFailure.RECIPIENT_FAILURE
        && reply.failureCode() >= 0
        && reply.failureCode() < ALL.length) {
      return ALL[reply.failureCode()];
    }
    return null;
  }
}

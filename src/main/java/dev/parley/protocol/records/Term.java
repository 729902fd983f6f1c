package dev.parley.protocol.records;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Signature;

/// The items that an op's [Terms] can have.
public enum Term {
  /// A term of an invitation: when it expires, in Unix milliseconds.
  EXPIRES(1, 8),
  /// A term of an invitation: how many may join by it.
  USES(2, 4),
  /// A term of an invitation: it admits nodes instead of users.
  FOR_NODES(3, 0),
  /// On whose behalf an op was signed: the member who asked a node for a listed group, or an admin
  /// for an invitation.
  INVITER(4, Address.LENGTH),
  /// A term of an invitation in the roster: the old key, for whose owner the link is.
  REPLACES(5, Address.LENGTH),
  /// A term of a leave of the roster: the new key that its author has made.
  SUCCESSOR(6, Address.LENGTH),
  /// A term of the op that gives the title: the group's picture, as a list of bytes.
  PICTURE(7, 1),
  /// A term of a create or set_title: the seconds after which messages disappear, 0 for never.
  TIMER(8, 4),
  /// A term of an invitation in the roster: the group that the link leads to.
  GROUP(9, Hash.LENGTH),
  /// A new key's consent to succeed an old one: in its join, or in the old key's leave.
  CONSENT(10, Signature.LENGTH),
  /// A term of a create or set_title: 1 if new members may read earlier messages.
  HISTORY(11, 1),
  /// A term of an invitation in the roster: its author will make the newcomer an admin.
  ADMIN(12, 0),
  /// A term of a create that a node signed: everybody in its network may join.
  LISTED(13, 0),
  /// A term of a channel's create op: nodes accept responses, such as reactions, from all members.
  RESPONSES(14, 0),
  /// A term of an invitation in the roster: its invitees need an admin's approval.
  APPROVAL(15, 0),

  // A term of a configure: see NetworkSettings.
  MESSAGE_DAYS(16, 8),
  FILE_DAYS(17, 8),
  QUOTA(18, 8),
  LARGEST_FILE(19, 8),
  /// A term of a configure: the listed groups that clients join without being asked.
  EVERYONE(21, Hash.LENGTH),

  // A term of a configure in a group.
  DESCRIPTION(22, 1),
  PINS(23, Hash.LENGTH + Long.BYTES),

  /// A term of a purge: message ids.
  RECORDS(32, Hash.LENGTH),
  /// A term of a purge: chat ids.
  CHATS(33, Hash.LENGTH),
  /// A term of a purge: addresses.
  AUTHORS(34, Address.LENGTH),
  /// A term of a purge: all keys that the roster does not know.
  STRANGERS(35, 0),
  /// A term of a purge: the ids of the purges and account deletions that it undoes.
  CANCELS(36, Hash.LENGTH),
  /// A term of a leave of the roster: it is an account deletion.
  ERASE(37, 0);

  private final int type;
  private final int length;

  Term(int type, int length) {
    this.type = type;
    this.length = length;
  }

  /// Returns the term's type number on the wire.
  public int type() {
    return type;
  }

  /// Returns the length of the term's value in bytes; for a list, that of one entry.
  public int length() {
    return length;
  }
}

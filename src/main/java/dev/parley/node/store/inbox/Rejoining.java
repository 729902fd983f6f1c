package dev.parley.node.store.inbox;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.ReadPositions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;

/// Scopes the acceptance of a group to one membership. Otherwise a group that the user has left
/// could add the user again, and impose any number of co-members. The inbox records only that a
/// chat was once accepted, so a later membership needs a read position at or after its start.
final class Rejoining {

  private final GroupRows groups;
  private final ReadPositions positions;

  Rejoining(Database database, GroupRows groups) {
    this.groups = groups;
    this.positions = new ReadPositions(database);
  }

  /// Whether somebody has added the user again, and the user has not accepted that.
  boolean isUnaccepted(Address user, Hash group) {
    MemberRow member = groups.member(group, user);
    if (!member.isMember() || member.removedAt() == 0 || user.equals(member.inviter())) {
      return false;
    }
    ReadPosition read = positions.of(user, group);
    return read == null || read.position() < Math.max(member.since(), member.removedAt());
  }
}

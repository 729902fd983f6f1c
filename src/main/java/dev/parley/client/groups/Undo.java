package dev.parley.client.groups;

import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;

/// A signed but unsent op that removes an admin and reverts the admin's changes.
///
/// @param before the current state of the group
/// @param after the state after the removal
public record Undo(MemberOp removal, GroupState before, GroupState after) {}

package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A query for the ids of some ops of the roster, by which two nodes compare it.
public sealed interface RosterQuery extends Query<RosterQuery.Ops> {

  /// The response to any [RosterQuery].
  record Ops(List<Hash> ids) {}

  /// Selects the roster's heads; empty until the node has the create op.
  record Heads() implements RosterQuery {}

  /// Selects those of the given ops that are in the trunk: authorized, or an ancestor of an
  /// authorized op.
  record InTrunk(List<Hash> ids) implements RosterQuery {}

  /// Selects the ops in `of` and their ancestors, minus those in `without` and their ancestors. The
  /// order is topological, with each op as late as its first dependent allows. Ids outside the
  /// trunk are ignored.
  record Ancestors(List<Hash> of, List<Hash> without) implements RosterQuery {}

  /// The ops by which admins first revoked the adds of a node; no later ones.
  record RemovalsOf(Address node) implements RosterQuery {}

  /// Selects an op that has retired the key.
  record Retiring(Address key) implements RosterQuery {}

  /// Pages through the lock-outs (leaves with a successor) of keys that have been members, by
  /// address.
  ///
  /// @param after the last key of an earlier page, null for the first
  record Leaves(int keys, @Nullable Address after) implements RosterQuery {}

  /// The adds of admins who have left or stepped down, and whose authority no senior has ended.
  record AddsOfDepartedAdmins() implements RosterQuery {}

  /// The newest add of a link with approval that has ended because its author has left or stepped
  /// down, unless another link with approval is open.
  record AddOfEndedApprovalLink() implements RosterQuery {}

  /// Selects the joins of users whom the root key has invited as admins, but not yet appointed.
  record JoinsOfNewAdmins() implements RosterQuery {}

  /// The add of the most senior admin after the root key; none if there is no such admin.
  record AddOfFirstAdmin() implements RosterQuery {}
}

package dev.parley.client.groups;

import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.List;

/// The ops that a new op references. A removal invalidates ops that are not its ancestors.
public sealed interface Parents {

  /// All that the node knows, so the op invalidates no other. It is signed again if the group
  /// changes meanwhile.
  ///
  /// @param also verified ops to reference even if the node does not require them. They are charged
  ///   to the join budget
  record Latest(List<Hash> also) implements Parents {}

  /// Only the heads, for an undo of the joins that no admin's op has referenced.
  record HeadsOnly() implements Parents {}

  /// Exactly these ops, for an undo of what is not among their ancestors.
  record Exactly(ChatKind kind, List<Hash> ids) implements Parents {}
}

package dev.parley.node.store.group;

import dev.parley.protocol.Address;

/// The authorized ops in a group do not fit into the memory of a replay.
public final class GroupTooLargeException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /// The author of most of the loaded ops.
  final transient Address mainAuthor;

  GroupTooLargeException(Address mainAuthor) {
    super(null, null, false, false);
    this.mainAuthor = mainAuthor;
  }
}

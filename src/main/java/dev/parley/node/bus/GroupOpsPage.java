package dev.parley.node.bus;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import java.util.List;

/// A page of a group's ops, in the order in which they became relevant to clients at this node.
///
/// @param heads the ops that the next op must reference
/// @param cursor the position after this page; ops that are listed later follow it too
public record GroupOpsPage(List<Hash> heads, List<MemberOp> ops, Bytes cursor, boolean hasMore) {

  /// A cursor has a hash, and a position for each node that has served it, the latest first.
  public static final int PART_BYTES = 16;

  public static final int MAX_PARTS = 16;

  public GroupOpsPage {
    heads = List.copyOf(heads);
    ops = List.copyOf(ops);
  }
}

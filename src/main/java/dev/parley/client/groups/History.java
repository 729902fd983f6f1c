package dev.parley.client.groups;

import dev.parley.client.UntrustedResponseException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The ops of a group.
///
/// @param heads the heads that the node reports
/// @param cursor where the node's list ended; empty if nothing was read
public record History(List<MemberOp> ops, List<Hash> heads, String cursor) {

  public static final History NONE = new History(List.of(), List.of(), "");

  /// Whether the ops include the heads and all their ancestors. If not, the node withholds some.
  public boolean isComplete() {
    Map<Hash, List<Hash>> prev = new HashMap<>();
    ops.forEach(op -> prev.put(op.key(), op.prev()));
    for (Deque<Hash> needed = new ArrayDeque<>(heads); !needed.isEmpty(); ) {
      // Clears the op's parents, so that it is visited only once.
      List<Hash> more = prev.replace(needed.pop(), List.of());
      if (more == null) {
        return false;
      }
      needed.addAll(more);
    }
    return true;
  }

  /// A copy with more ops. They replace those with the same id.
  public History with(List<MemberOp> more) {
    Map<Hash, MemberOp> all = new LinkedHashMap<>();
    ops.forEach(op -> all.put(op.key(), op));
    more.forEach(op -> all.put(op.key(), op));
    return new History(List.copyOf(all.values()), heads, cursor);
  }

  /// Throws unless the history is complete, since a withheld op may be a removal.
  public History requireComplete() {
    if (!isComplete()) {
      throw new UntrustedResponseException(
          "it withholds changes to the group, so the members are not known; try again later, or at another node");
    }
    return this;
  }
}

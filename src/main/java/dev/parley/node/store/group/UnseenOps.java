package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Seniority;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the ops of a group that the author of a new op had not seen. It walks the graph backwards,
/// deepest op first, from the heads and from the ops that the new op references, until only common
/// ancestors are left. So the cost depends on how far the two sides have diverged, not on the
/// length of the history.
final class UnseenOps {

  private static final int MAX_VISITED = 256;

  private static final int BY_HEADS = 1;
  private static final int BY_AUTHOR = 2;

  private final GroupRows rows;
  private final Hash chat;
  private final PriorityQueue<Seniority> queue = new PriorityQueue<>(Comparator.reverseOrder());
  private final Map<Hash, OpPosition> opPositions = new HashMap<>();
  private final Map<Hash, Integer> reached = new HashMap<>();

  /// How many ops in the queue were reached only from the heads.
  private int open;

  private UnseenOps(GroupRows rows, Hash chat) {
    this.rows = rows;
    this.chat = chat;
  }

  /// Returns the heads and their ancestors that are not ancestors of the new op.
  ///
  /// @param heads all heads of the group
  /// @param named the new op's parents; each must have a position in the graph
  /// @return null if the search would visit too many ops
  static @Nullable Set<Hash> of(
      GroupRows rows, Hash chat, Collection<Hash> heads, Collection<Hash> named) {
    return named.containsAll(heads) ? Set.of() : new UnseenOps(rows, chat).walk(heads, named);
  }

  private @Nullable Set<Hash> walk(Collection<Hash> heads, Collection<Hash> named) {
    named.forEach(op -> reach(op, BY_AUTHOR));
    heads.forEach(op -> reach(op, BY_HEADS));
    Set<Hash> unseen = new HashSet<>();
    while (open > 0) {
      if (opPositions.size() > MAX_VISITED) {
        return null;
      }
      Hash op = queue.remove().op();
      int by = requireNonNull(reached.get(op));
      if (by == BY_HEADS) {
        open--;
        unseen.add(op);
      }
      requireNonNull(opPositions.get(op)).prev().forEach(prev -> reach(prev, by));
    }
    return unseen;
  }

  private void reach(Hash op, int by) {
    Integer before = reached.get(op);
    if (before == null) {
      OpPosition opPosition = requireNonNull(rows.opPosition(chat, op));
      opPositions.put(op, opPosition);
      queue.add(opPosition.seniority(op));
      // The Create is an ancestor of every op.
      int now = opPosition.depth() == 0 ? by | BY_AUTHOR : by;
      reached.put(op, now);
      open += now == BY_HEADS ? 1 : 0;
    } else if ((before | by) != before) {
      reached.put(op, before | by);
      open -= before == BY_HEADS ? 1 : 0;
    }
  }
}

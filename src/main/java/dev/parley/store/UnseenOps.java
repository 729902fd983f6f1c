package dev.parley.store;

import dev.parley.protocol.Hash;
import dev.parley.protocol.Seniority;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Finds which ops of a group the author of a new one had not seen: a walk from the heads and from
 * what the new op names, the deepest first, until both ways have met. So it costs as much as the
 * two have grown apart, however long the history is.
 */
final class UnseenOps {

  private static final int MAX_VISITED = 256;

  private static final int BY_HEADS = 1;
  private static final int BY_AUTHOR = 2;

  private final GroupRows rows;
  private final Hash chat;
  private final PriorityQueue<Seniority> queue = new PriorityQueue<>(Comparator.reverseOrder());
  private final Map<Hash, OpPlace> places = new HashMap<>();
  private final Map<Hash, Integer> reached = new HashMap<>();

  /** How many ops of the queue only the heads have led to. */
  private int open;

  private UnseenOps(GroupRows rows, Hash chat) {
    this.rows = rows;
    this.chat = chat;
  }

  /**
   * The ops that count, or are in the past of such, and are not in the past of an op.
   *
   * @param heads all heads of the group
   * @param named what the op names, all of which has a place
   * @return null if they are too many to look for
   */
  static Set<Hash> of(GroupRows rows, Hash chat, Collection<Hash> heads, Collection<Hash> named) {
    return named.containsAll(heads) ? Set.of() : new UnseenOps(rows, chat).walk(heads, named);
  }

  private Set<Hash> walk(Collection<Hash> heads, Collection<Hash> named) {
    named.forEach(op -> reach(op, BY_AUTHOR));
    heads.forEach(op -> reach(op, BY_HEADS));
    Set<Hash> unseen = new HashSet<>();
    while (open > 0) {
      if (places.size() > MAX_VISITED) {
        return null;
      }
      Hash op = queue.remove().op();
      int by = reached.get(op);
      if (by == BY_HEADS) {
        open--;
        unseen.add(op);
      }
      places.get(op).prev().forEach(prev -> reach(prev, by));
    }
    return unseen;
  }

  private void reach(Hash op, int by) {
    Integer before = reached.get(op);
    if (before == null) {
      OpPlace place = rows.place(chat, op);
      places.put(op, place);
      queue.add(place.seniority(op));
      // Everybody has seen the Create.
      int now = place.depth() == 0 ? by | BY_AUTHOR : by;
      reached.put(op, now);
      open += now == BY_HEADS ? 1 : 0;
    } else if ((before | by) != before) {
      reached.put(op, before | by);
      open -= before == BY_HEADS ? 1 : 0;
    }
  }
}

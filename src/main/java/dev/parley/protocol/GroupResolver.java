package dev.parley.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;

/**
 * Computes a {@link GroupState} from all ops of a group. The rules are in the documentation of the
 * protocol, under "Groups and channels"; the names here are those of the rules. The "past" of an op
 * is the set of its ancestors.
 *
 * <p>Ops are identified by their index in the graph. One pass over the graph checks ancestry for 64
 * ops at once, with one bit for each.
 */
final class GroupResolver {

  private static final int CREATE = 0;
  private static final int NONE = -1;
  private static final int AT_ONCE = Long.SIZE;

  // Flags of an op, used while deciding which ops count by one Add of an admin.
  private static final int AFTER_ADD = 1;
  private static final int AFTER_END = 2;

  /** The admin steps down in this op or in one of its ancestors. */
  private static final int STEPPED_DOWN = 4;

  /** The admin steps down in an ancestor of this op. */
  private static final int AFTER_STEPPING_DOWN = 8;

  private final GroupGraph graph;
  private final int size;

  /** The first op that is not a Create. */
  private final int first;

  private final Map<Address, List<Integer>> byAuthor = new HashMap<>();
  private final Map<Address, List<Integer>> byTarget = new HashMap<>();

  /** For each op: the oldest Add by which it counts, or {@link #NONE}. */
  private final int[] power;

  /** For each Add: whether it has an end. */
  private final BitSet ended = new BitSet();

  /** For each Add: the earliest op that revokes it, or {@link #NONE}. */
  private final int[] revokedBy;

  /** Ops that count, and all their ancestors. */
  private final BitSet used = new BitSet();

  private final byte[] known;
  private final long[] bits;

  GroupResolver(GroupGraph graph) {
    this.graph = graph;
    size = graph.size();
    power = new int[size];
    revokedBy = new int[size];
    known = new byte[size];
    bits = new long[size];
    Arrays.fill(power, NONE);
    Arrays.fill(revokedBy, NONE);
    int creates = 0;
    while (creates < size && graph.op(creates).isCreate()) {
      creates++;
    }
    first = creates;
    for (int op = first; op < size; op++) {
      byAuthor.computeIfAbsent(graph.op(op).author(), user -> new ArrayList<>(2)).add(op);
      byTarget.computeIfAbsent(graph.op(op).target(), user -> new ArrayList<>(2)).add(op);
    }
  }

  GroupState resolve() {
    power[CREATE] = CREATE;
    for (int op = 0; op < size; op++) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("interrupted while resolving a group");
      }
      // An op can only count by an older Add, so this op is already decided.
      if (counts(op) && graph.op(op).makesAdmin()) {
        judgeOpsBy(op);
      }
    }
    markUsed();
    List<Hash> heads = revoke();
    return new GroupState(
        new Group(graph.op(CREATE).kind(), graph.op(titled()).title()),
        graph.place(titled()),
        heads,
        counting(),
        leaves(),
        users());
  }

  private boolean counts(int op) {
    return power[op] != NONE;
  }

  // Which ops count.

  /** Decides which ops of an admin count by one Add, and notes whether the Add has an end. */
  private void judgeOpsBy(int add) {
    Address admin = graph.op(add).target();
    List<Integer> own = after(add, byAuthor.get(admin));
    if (own.isEmpty()) {
      return;
    }
    List<Integer> ends = findEnds(add, admin, lastThatMatters(own, byTarget.get(admin)));
    own.removeIf(op -> (known[op] & (AFTER_ADD | AFTER_STEPPING_DOWN)) != AFTER_ADD);
    for (int from = 0; from < ends.size() && !own.isEmpty(); from += AT_ONCE) {
      List<Integer> some = ends.subList(from, Math.min(ends.size(), from + AT_ONCE));
      long all = markPasts(some, add);
      own.removeIf(op -> bits[op] != all);
    }
    if (!ends.isEmpty()) {
      ended.set(add);
    }
    for (int op : own) {
      power[op] = counts(op) ? power[op] : add;
    }
  }

  private static List<Integer> after(int add, List<Integer> ops) {
    List<Integer> after = new ArrayList<>();
    for (int i = ops == null ? -1 : ops.size() - 1; i >= 0 && ops.get(i) > add; i--) {
      after.add(ops.get(i));
    }
    return after;
  }

  /**
   * The last op to check for an end. After the last op by or about an admin, there can be an end
   * only if the admin stepped down.
   */
  private int lastThatMatters(List<Integer> own, List<Integer> about) {
    for (int op : own) {
      if (graph.op(op).isSteppingDown()) {
        return size - 1;
      }
    }
    return about == null ? own.get(0) : Math.max(own.get(0), about.get(about.size() - 1));
  }

  /**
   * The ends of an Add that have no other end as an ancestor. Fills {@link #known} up to {@code
   * last}.
   */
  private List<Integer> findEnds(int add, Address admin, int last) {
    List<Integer> ends = new ArrayList<>();
    Arrays.fill(known, add, last + 1, (byte) 0);
    known[add] = AFTER_ADD;
    for (int op = Math.max(first, add + 1); op <= last; op++) {
      int past = add == CREATE ? AFTER_ADD : 0;
      for (int prev : graph.prev(op)) {
        past |= prev >= add ? known[prev] : 0;
      }
      if (past == 0) {
        continue;
      }
      if ((past & STEPPED_DOWN) != 0) {
        past |= AFTER_STEPPING_DOWN;
      }
      GroupOp it = graph.op(op);
      boolean about = it.target().equals(admin);
      if (about && it.isSteppingDown()) {
        past |= STEPPED_DOWN;
      }
      // At this point, only ops that count by an older Add are marked as counting.
      boolean isEnd = counts(op) && ((past & STEPPED_DOWN) != 0 || about && it.isRevoking());
      if (isEnd && (past & AFTER_END) == 0) {
        ends.add(op);
        past |= AFTER_END;
      }
      known[op] = (byte) past;
    }
    return ends;
  }

  /**
   * Sets bit i on the i-th op of {@code some} and on its ancestors, down to {@code lowest}. Returns
   * the mask of all bits used.
   */
  private long markPasts(List<Integer> some, int lowest) {
    int last = some.get(some.size() - 1);
    Arrays.fill(bits, lowest, size, 0);
    for (int i = 0; i < some.size(); i++) {
      bits[some.get(i)] = 1L << i;
    }
    for (int op = last; op > lowest; op--) {
      if (bits[op] != 0) {
        for (int prev : graph.prev(op)) {
          bits[prev] |= bits[op];
        }
      }
    }
    return some.size() == AT_ONCE ? -1L : (1L << some.size()) - 1;
  }

  // Which Adds are revoked.

  private void markUsed() {
    used.set(CREATE);
    for (int op = size - 1; op >= first; op--) {
      if (counts(op)) {
        used.set(op);
      }
      if (used.get(op)) {
        for (int prev : graph.prev(op)) {
          used.set(prev);
        }
      }
    }
  }

  /**
   * Finds the op that revokes each Add, and returns the heads. Shortcut: if an op names all heads,
   * all earlier Adds are ancestors of it and of its descendants. That decides nearly all cases.
   */
  private List<Hash> revoke() {
    int[] complete = new int[size];
    TreeSet<Integer> heads = new TreeSet<>(Set.of(CREATE));
    BitSet doubtful = new BitSet();
    for (int op = first; op < size; op++) {
      int named = 0;
      for (int prev : graph.prev(op)) {
        complete[op] = Math.max(complete[op], complete[prev]);
        named += heads.contains(prev) ? 1 : 0;
      }
      if (named == heads.size() || heads.first() == CREATE) {
        complete[op] = op;
      }
      for (int add : addsThatMayEndBy(op)) {
        if (add <= complete[op]) {
          revoke(add, op);
        } else {
          doubtful.set(add);
        }
      }
      if (used.get(op)) {
        for (int prev : graph.prev(op)) {
          heads.remove(prev);
        }
        heads.remove(CREATE);
        heads.add(op);
      }
    }
    List<Integer> adds = doubtful.stream().boxed().toList();
    for (int from = 0; from < adds.size(); from += AT_ONCE) {
      revoke(adds.subList(from, Math.min(adds.size(), from + AT_ONCE)));
    }
    return heads.stream().map(head -> graph.op(head).id()).sorted().toList();
  }

  /** The Adds of an op's target that the op may revoke if they are its ancestors. */
  private List<Integer> addsThatMayEndBy(int op) {
    GroupOp it = graph.op(op);
    if (!it.isRevoking() || !counts(op) && !it.isSteppingDown()) {
      return List.of();
    }
    List<Integer> adds = new ArrayList<>();
    if (it.target().equals(graph.op(CREATE).target())) {
      adds.add(CREATE);
    }
    for (int add : byTarget.get(it.target())) {
      if (add >= op) {
        break;
      }
      if (counts(add) && graph.op(add).isAdd()) {
        adds.add(add);
      }
    }
    return adds;
  }

  /** Finds the revoking ops of Adds that the shortcut could not decide, by checking ancestry. */
  private void revoke(List<Integer> adds) {
    Map<Address, Long> ofUser = new HashMap<>();
    int lowest = adds.get(0);
    Arrays.fill(bits, 0);
    for (int i = 0; i < adds.size(); i++) {
      bits[adds.get(i)] = 1L << i;
      ofUser.merge(graph.op(adds.get(i)).target(), 1L << i, (one, other) -> one | other);
    }
    for (int op = lowest + 1; op < size; op++) {
      long past = 0;
      for (int prev : graph.prev(op)) {
        past |= bits[prev];
      }
      GroupOp it = graph.op(op);
      if (past != 0 && it.isRevoking() && (counts(op) || it.isSteppingDown())) {
        long ends = past & ofUser.getOrDefault(it.target(), 0L);
        for (; ends != 0; ends &= ends - 1) {
          revoke(adds.get(Long.numberOfTrailingZeros(ends)), op);
        }
      }
      bits[op] |= past;
    }
  }

  /** Revokes an Add by one of its descendants, if that op is allowed to. */
  private void revoke(int add, int op) {
    GroupOp it = graph.op(op);
    boolean ofAdmin = graph.op(add).makesAdmin();
    if (it.type() == OpType.ADD && !ofAdmin) {
      return;
    }
    boolean overrules = counts(op) && (!ofAdmin || power[op] < add);
    if (overrules) {
      ended.set(add);
    }
    boolean earlier = revokedBy[add] == NONE || graph.time(op) < graph.time(revokedBy[add]);
    if (earlier && (overrules || it.isSteppingDown())) {
      revokedBy[add] = op;
    }
  }

  // The resulting state.

  private int titled() {
    for (int op = size - 1; op >= first; op--) {
      if (counts(op) && graph.op(op).type() == OpType.SET_TITLE) {
        return op;
      }
    }
    return CREATE;
  }

  private Set<Hash> counting() {
    Set<Hash> counting = new HashSet<>();
    for (int op = 0; op < size; op++) {
      if (counts(op)) {
        counting.add(graph.op(op).id());
      }
    }
    return counting;
  }

  private Set<Hash> leaves() {
    Set<Hash> leaves = new HashSet<>();
    for (int end : revokedBy) {
      if (end != NONE && !counts(end)) {
        leaves.add(graph.op(end).id());
      }
    }
    return leaves;
  }

  private Map<Address, Membership> users() {
    Map<Address, List<Grant>> grants = new LinkedHashMap<>();
    for (int op = 0; op < size; op++) {
      GroupOp it = graph.op(op);
      if (counts(op) && it.isAdd()) {
        boolean open = revokedBy[op] == NONE;
        long until = open ? Grant.OPEN : graph.time(revokedBy[op]);
        boolean hasPower = it.makesAdmin() && !ended.get(op);
        grants
            .computeIfAbsent(it.target(), user -> new ArrayList<>(1))
            .add(
                new Grant(
                    graph.place(op), it.role(), it.author(), graph.time(op), until, hasPower));
      }
    }
    Map<Address, Membership> users = new HashMap<>();
    grants.forEach((user, all) -> users.put(user, new Membership(all)));
    return users;
  }
}

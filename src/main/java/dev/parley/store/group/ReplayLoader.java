package dev.parley.store.group;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Grant;
import dev.parley.protocol.GroupGraph;
import dev.parley.protocol.GroupOp;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.LimitedAdd;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Seniority;
import dev.parley.store.rows.GroupKeys;
import dev.parley.store.rows.GroupRows;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * Loads the ops of a group that can matter, and resolves them. Anybody can store any number of void
 * ops in a group, so it reads only those of keys that still have power, with their ancestors, and
 * then the leaves. Who has power depends on the ops of more senior admins, so it works in rounds.
 */
final class ReplayLoader {

  private final GroupRows rows;
  private final Hash chat;
  private final int maxOps;
  private final Map<Hash, GroupOp> ops = new HashMap<>();
  private final Map<Bytes, Bytes> interned = new HashMap<>();
  private final Set<Address> loadedAdmins = new HashSet<>();
  private final Set<Hash> loadedAdds = new HashSet<>();

  /** How many more ops may be read of admins who may turn out to have no power. */
  private int speculative;

  private GroupGraph graph;
  private GroupState state;

  ReplayLoader(GroupRows rows, Hash chat, int maxOps) {
    this.rows = rows;
    this.chat = chat;
    this.maxOps = maxOps;
    this.speculative = maxOps / 4;
  }

  /** Returns false if the ops that matter do not fit in memory. */
  boolean load() {
    read(rows.ids(GroupKeys.prefix(chat, GroupKeys.CREATE)).limit(1), 1);
    resolve();
    for (List<Address> admins = nextAdmins(); !admins.isEmpty(); admins = nextAdmins()) {
      if (!loadAdmins(admins)) {
        return false;
      }
      resolve();
    }
    for (List<LimitedAdd> adds = nextAdds(); !adds.isEmpty(); adds = nextAdds()) {
      if (!adds.stream().allMatch(this::loadPermitted)) {
        return false;
      }
      resolve();
    }
    loadLeaves();
    return true;
  }

  GroupGraph graph() {
    return graph;
  }

  GroupState state() {
    return state;
  }

  private void resolve() {
    if (graph == null || graph.size() + graph.waiting().size() != ops.size()) {
      graph = new GroupGraph(ops.values());
      state = GroupState.of(graph);
    }
  }

  /** The admins whose ops are not loaded yet, the most senior first. */
  private List<Address> nextAdmins() {
    SortedMap<Seniority, Address> admins = new TreeMap<>();
    state
        .users()
        .forEach(
            (user, membership) ->
                membership.grants().stream()
                    .filter(Grant::power)
                    .forEach(grant -> admins.put(grant.place(), user)));
    return admins.values().stream()
        .distinct()
        .filter(admin -> !loadedAdmins.contains(admin))
        .toList();
  }

  /**
   * Only the first admin surely has power. The others are loaded if it is cheap, to save rounds.
   */
  private boolean loadAdmins(List<Address> admins) {
    if (!loadAdmin(admins.get(0), maxOps - ops.size())) {
      return false;
    }
    for (Address admin : admins.subList(1, admins.size())) {
      int before = ops.size();
      speculative = loadAdmin(admin, speculative) ? speculative - (ops.size() - before) : 0;
    }
    return true;
  }

  private boolean loadAdmin(Address admin, int limit) {
    return read(rows.signedBy(chat, admin), limit) && loadedAdmins.add(admin);
  }

  private List<LimitedAdd> nextAdds() {
    return state.limited().values().stream()
        .filter(add -> !add.ended() && !loadedAdds.contains(add.id()))
        .toList();
  }

  private boolean loadPermitted(LimitedAdd add) {
    loadedAdds.add(add.id());
    Stream<Hash> permitted =
        rows.signedBy(chat, add.key())
            .filter(id -> !ops.containsKey(id) && add.permits(stored(id)));
    return read(permitted, maxOps - ops.size());
  }

  /** Resolves the leaves a part at a time, and keeps only those that revoke an Add first. */
  private void loadLeaves() {
    Set<Address> keys = new HashSet<>(state.users().keySet());
    state.limited().values().forEach(add -> keys.add(add.key()));
    Set<Hash> leaves = new HashSet<>();
    int kept = 0;
    for (Address key : keys) {
      for (Iterator<Hash> ids = rows.leavesOf(chat, key).iterator(); ids.hasNext(); ) {
        Hash id = ids.next();
        if (!ops.containsKey(id)) {
          ops.put(id, stored(id));
          leaves.add(id);
        }
        if (leaves.size() > kept + maxOps / 4) {
          keepFirst(leaves);
          kept = leaves.size();
        }
      }
    }
    resolve();
  }

  private void keepFirst(Set<Hash> leaves) {
    resolve();
    leaves.stream().filter(id -> !state.leaves().contains(id)).forEach(ops::remove);
    leaves.retainAll(state.leaves());
    graph = null;
  }

  /**
   * Loads ops with their ancestors; or nothing, and returns false, if they are more than the limit.
   */
  private boolean read(Stream<Hash> ids, int limit) {
    Map<Hash, GroupOp> found = new HashMap<>();
    Deque<Hash> wanted = new ArrayDeque<>();
    for (Iterator<Hash> more = ids.iterator(); !wanted.isEmpty() || more.hasNext(); ) {
      Hash id = wanted.isEmpty() ? more.next() : wanted.pop();
      GroupOp op = ops.containsKey(id) || found.containsKey(id) ? null : stored(id);
      if (op != null) {
        if (found.size() >= limit) {
          return false;
        }
        found.put(id, op);
        wanted.addAll(op.prev());
      }
    }
    found.values().stream().map(this::compact).forEach(op -> ops.put(op.id(), op));
    return true;
  }

  /** Null if the node lacks the op. */
  private GroupOp stored(Hash id) {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException("interrupted while loading a group");
    }
    MemberOp op = rows.op(chat, id);
    return op == null ? null : GroupOp.of(op);
  }

  /** A copy of the op with interned addresses and op ids, to save memory. */
  private GroupOp compact(GroupOp op) {
    return new GroupOp(
        intern(op.id()),
        intern(op.author()),
        intern(op.target()),
        op.type(),
        op.role(),
        op.kind(),
        op.title(),
        op.prev().stream().map(this::intern).toList(),
        op.terms(),
        op.hlc());
  }

  @SuppressWarnings("unchecked")
  private <B extends Bytes> B intern(B value) {
    Bytes first = interned.putIfAbsent(value, value);
    return first == null ? value : (B) first;
  }
}

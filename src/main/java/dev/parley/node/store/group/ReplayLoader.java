package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupGraph;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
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
import org.jspecify.annotations.Nullable;

/// Loads and resolves the ops that can affect a group's state. Anybody can store any number of
/// unauthorized ops, so it reads only the ops of keys with authority, their ancestors, and then the
/// leaves. Authority depends on the ops of more senior admins, so loading proceeds in rounds.
final class ReplayLoader {

  /// The memory for the parts of an op that have a fixed size, from its loading until its rows are
  /// written. A join by a link needs the most.
  private static final int OP_BYTES = 1_700;

  /// The estimated memory for each parent reference of an op.
  private static final int PREV_BYTES = 150;

  private final GroupRows rows;
  private final Hash chat;
  private final long maxBytes;
  private final Map<Hash, GroupOp> ops = new HashMap<>();
  private final Map<Bytes, Bytes> interned = new HashMap<>();
  private final Set<Address> loadedAdmins = new HashSet<>();

  private long usedBytes;

  /// The memory that is left for the ops of admins who may turn out to have no authority.
  private long speculativeBytes;

  private @Nullable GroupGraph graph;
  @LateInit private GroupState state;

  ReplayLoader(GroupRows rows, Hash chat, long maxBytes) {
    this.rows = rows;
    this.chat = chat;
    this.maxBytes = maxBytes;
    this.speculativeBytes = maxBytes / 4;
  }

  /// Throws [GroupTooLargeException] if the ops that matter do not fit in memory.
  void load() {
    loadAll(rows.ids(GroupKeys.prefix(chat, GroupKeys.CREATE)).limit(1));
    resolve();
    for (List<Address> admins = nextAdmins(); !admins.isEmpty(); admins = nextAdmins()) {
      loadAdmins(admins);
      resolve();
    }
    state.limited().values().stream().filter(add -> !add.ended()).forEach(this::loadPermitted);
    resolve();
    loadLeaves();
  }

  GroupGraph graph() {
    return requireNonNull(graph);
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

  /// The admins whose ops are not loaded yet, the most senior first.
  private List<Address> nextAdmins() {
    SortedMap<Seniority, Address> admins = new TreeMap<>();
    state
        .users()
        .forEach((user, membership) ->
            membership.grants().stream()
                .filter(Grant::hasAuthority)
                .forEach(grant -> admins.put(grant.seniority(), user)));
    return admins.values().stream()
        .distinct()
        .filter(admin -> !loadedAdmins.contains(admin))
        .toList();
  }

  /// Loads the ops of the most senior admin, whose authority is certain. The others are loaded
  /// speculatively if that is cheap, to save rounds.
  private void loadAdmins(List<Address> admins) {
    loadAll(rows.signedBy(chat, admins.getFirst()));
    loadedAdmins.add(admins.getFirst());
    for (Address admin : admins.subList(1, admins.size())) {
      long limit = Math.min(speculativeBytes, maxBytes - usedBytes);
      Collection<GroupOp> found = read(rows.signedBy(chat, admin), limit);
      long bytes = bytesOf(found);
      speculativeBytes = Math.max(0, speculativeBytes - bytes);
      if (bytes <= limit) {
        keep(found);
        loadedAdmins.add(admin);
      }
    }
  }

  private void loadPermitted(LimitedAdd add) {
    loadAll(
        rows.signedBy(chat, add.key())
            .filter(id -> !ops.containsKey(id) && add.permits(requireNonNull(stored(id)))));
  }

  /// Resolves the leaves a part at a time, and keeps only those that revoke an Add first.
  private void loadLeaves() {
    Set<Address> keys = new HashSet<>(state.users().keySet());
    state.limited().values().forEach(add -> keys.add(add.key()));
    Set<Hash> leaves = new HashSet<>();
    long keptBytes = usedBytes;
    for (Address key : keys) {
      for (Iterator<Hash> ids = rows.leavesOf(chat, key).iterator(); ids.hasNext(); ) {
        Hash id = ids.next();
        if (!ops.containsKey(id)) {
          GroupOp leave = requireNonNull(stored(id));
          ops.put(id, leave);
          usedBytes += bytesOf(leave);
          leaves.add(id);
        }
        if (usedBytes > keptBytes + maxBytes / 4) {
          keepFirst(leaves);
          keptBytes = usedBytes;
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
    usedBytes = bytesOf(ops.values());
    requireRoom();
  }

  private void loadAll(Stream<Hash> ids) {
    keep(read(ids, maxBytes - usedBytes));
    requireRoom();
  }

  private void keep(Collection<GroupOp> found) {
    found.stream().map(this::compact).forEach(op -> ops.put(op.id(), op));
    usedBytes += bytesOf(found);
  }

  private void requireRoom() {
    if (usedBytes > maxBytes) {
      Map<Address, Long> byAuthor = new HashMap<>();
      ops.values().forEach(op -> byAuthor.merge(op.author(), bytesOf(op), Long::sum));
      throw new GroupTooLargeException(
          Collections.max(byAuthor.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
  }

  /// Reads new ops with their ancestors. It stops once they take more bytes than the limit.
  private Collection<GroupOp> read(Stream<Hash> ids, long limit) {
    Map<Hash, GroupOp> found = new HashMap<>();
    Deque<Hash> wanted = new ArrayDeque<>();
    Iterator<Hash> more = ids.iterator();
    for (long bytes = 0; bytes <= limit && (!wanted.isEmpty() || more.hasNext()); ) {
      Hash id = wanted.isEmpty() ? more.next() : wanted.pop();
      GroupOp op = ops.containsKey(id) || found.containsKey(id) ? null : stored(id);
      if (op != null) {
        bytes += bytesOf(op);
        found.put(id, op);
        wanted.addAll(op.prev());
      }
    }
    return found.values();
  }

  private static long bytesOf(Collection<GroupOp> some) {
    return some.stream().mapToLong(ReplayLoader::bytesOf).sum();
  }

  private static long bytesOf(GroupOp op) {
    return OP_BYTES
        + (long) PREV_BYTES * op.prev().size()
        + (long) Character.BYTES * op.title().length()
        + op.terms().bytes().length();
  }

  private @Nullable GroupOp stored(Hash id) {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException("interrupted while loading a group");
    }
    MemberOp op = rows.op(chat, id);
    return op == null ? null : GroupOp.withoutPicture(op);
  }

  /// A copy of the op with interned addresses and op ids, to save memory.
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

package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.QueryHandlers;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.node.store.rows.RetiredKeys;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Handles [RosterQuery]s. Blocks on disk I/O.
public final class RosterHistory {

  private final Database database;
  private final GroupRows groups;
  private final RetiredKeys retired;
  private final @Nullable Hash id;

  public RosterHistory(Database database) {
    this.database = database;
    this.groups = new GroupRows(database);
    this.retired = new RetiredKeys(database);
    this.id = new RosterRows(database).id();
  }

  public void addTo(QueryHandlers handlers) {
    on(handlers, RosterQuery.Heads.class, (_, roster) -> roster.heads());
    on(handlers, RosterQuery.InTrunk.class, (query, _) -> inTrunk(query.ids()));
    on(
        handlers,
        RosterQuery.Ancestors.class,
        (query, _) -> inOrder(query.of(), between(query.of(), query.without())));
    on(handlers, RosterQuery.RemovalsOf.class, (query, _) -> removalsOf(query.node()));
    on(
        handlers,
        RosterQuery.Retiring.class,
        (query, _) -> Stream.ofNullable(retired.retiredBy(query.key())).toList());
    on(handlers, RosterQuery.Leaves.class, (query, _) -> leaves(query));
    on(
        handlers,
        RosterQuery.AddsOfDepartedAdmins.class,
        (_, roster) -> addsOfDepartedAdmins(roster));
    on(handlers, RosterQuery.AddOfEndedApprovalLink.class, (_, _) -> addOfEndedApprovalLink());
    on(handlers, RosterQuery.JoinsOfNewAdmins.class, (_, roster) -> joinsOfNewAdmins(roster));
    on(handlers, RosterQuery.AddOfFirstAdmin.class, (_, roster) -> addOfFirstAdmin(roster));
  }

  /// Registers a handler that selects no op until the node has the roster.
  private <Q extends RosterQuery> void on(
      QueryHandlers handlers, Class<Q> type, BiFunction<Q, GroupRow, List<Hash>> select) {
    handlers.on(
        type,
        query -> {
          GroupRow roster = id == null ? null : groups.row(id);
          return new RosterQuery.Ops(roster == null ? List.of() : select.apply(query, roster));
        });
  }

  private List<Hash> inTrunk(List<Hash> ops) {
    return ops.stream().filter(op -> opPosition(op) != null).toList();
  }

  private List<Hash> addOfFirstAdmin(GroupRow roster) {
    Stream<Hash> adds = groups.ids(GroupKeys.prefix(rosterId(), GroupKeys.ADMIN));
    return adds.filter(add -> !add.equals(roster.created())).limit(1).toList();
  }

  private List<Hash> leaves(RosterQuery.Leaves asked) {
    return Stream.iterate(retired.nextLeaver(asked.after()), Objects::nonNull, retired::nextLeaver)
        .filter(key -> !groups.member(rosterId(), key).equals(MemberRow.STRANGER))
        .limit(asked.keys())
        .flatMap(key -> retired.leavesOf(key).stream())
        .toList();
  }

  private List<Hash> addsOfDepartedAdmins(GroupRow roster) {
    return groups
        .leftAfter(rosterId(), new Seniority(0, roster.created()))
        .distinct()
        .flatMap(
            key -> requireNonNull(groups.member(rosterId(), key).membership()).grants().stream())
        .filter(grant -> grant.hasAuthority() && !grant.isOpen())
        .map(grant -> grant.seniority().op())
        .toList();
  }

  private List<Hash> addOfEndedApprovalLink() {
    List<LimitedAdd> posters =
        groups
            .allLimited(rosterId(), null)
            .filter(add -> !add.forNodes() && groups.needsApproval(rosterId(), add.id()))
            .toList();
    if (posters.stream().anyMatch(LimitedAdd::isOpen)) {
      return List.of();
    }
    return posters.stream()
        .max(Comparator.comparing(LimitedAdd::seniority))
        .filter(this::hasEndedByResignation)
        .map(LimitedAdd::id)
        .stream()
        .toList();
  }

  /// Whether a link has ended because its author resigned. Unlike a removal, that keeps the
  /// author's authority until a senior admin acts.
  private boolean hasEndedByResignation(LimitedAdd link) {
    Membership author = groups.member(rosterId(), link.author()).membership();
    return author != null
        && author.grants().stream()
            .anyMatch(grant -> grant.hasAuthority() && grant.until() == link.until());
  }

  /// Returns the joins that await appointment as admins. A link with a second join, even an
  /// unauthorized one, appoints nobody, since its holder can sign more.
  private List<Hash> joinsOfNewAdmins(GroupRow roster) {
    return groups
        .madeBy(rosterId(), requireNonNull(groups.op(rosterId(), roster.created())).author())
        .filter(link ->
            link.used() == 1
                && requireNonNull(groups.op(rosterId(), link.id())).terms().has(Term.ADMIN))
        .filter(link ->
            link.inviter() == null && groups.signedBy(rosterId(), link.key()).limit(2).count() == 1)
        .flatMap(link -> groups.addedBy(rosterId(), link.id()))
        .filter(join -> hasOnlyJoined(join.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean hasOnlyJoined(Address key) {
    Membership its = groups.member(rosterId(), key).membership();
    return its != null && its.grants().size() == 1 && its.isMember() && !retired.contains(key);
  }

  /// Returns an op's position in the graph; null outside the trunk.
  private @Nullable OpPosition opPosition(Hash op) {
    OpPosition opPosition = groups.opPosition(rosterId(), op);
    return opPosition == null || !opPosition.isInTrunk() ? null : opPosition;
  }

  /// Traverses the ancestors of both sets, deepest first, until only ancestors of the second set
  /// remain.
  private Map<Hash, OpPosition> between(List<Hash> of, List<Hash> without) {
    Walk walk = new Walk();
    without.forEach(op -> walk.reach(op, false));
    of.forEach(op -> walk.reach(op, true));
    Map<Hash, OpPosition> found = new HashMap<>();
    while (!walk.wanted.isEmpty()) {
      Hash op = walk.queue.remove();
      OpPosition opPosition = walk.opPositions.get(op);
      boolean isWanted = walk.wanted.remove(op);
      if (isWanted) {
        found.put(op, opPosition);
      }
      requireNonNull(opPosition).prev().forEach(named -> walk.reach(named, isWanted));
    }
    return found;
  }

  private final class Walk {
    private final Map<Hash, OpPosition> opPositions = new HashMap<>();
    private final PriorityQueue<Hash> queue = new PriorityQueue<>(deepestFirst(opPositions));

    /// The queued ops that are not yet known to be ancestors of an excluded op.
    private final Set<Hash> wanted = new HashSet<>();

    private void reach(Hash op, boolean isWanted) {
      OpPosition opPosition = opPositions.containsKey(op) ? null : opPosition(op);
      if (opPosition != null) {
        opPositions.put(op, opPosition);
        queue.add(op);
      }
      if (!isWanted) {
        wanted.remove(op);
      } else if (opPosition != null) {
        wanted.add(op);
      }
    }
  }

  private static Comparator<Hash> deepestFirst(Map<Hash, OpPosition> opPositions) {
    return Comparator.comparingInt((Hash op) -> -requireNonNull(opPositions.get(op)).depth());
  }

  /// Sorts ops topologically, depth first, so that a join directly precedes the admin's op that
  /// references it. The receiver must buffer it until then.
  private static List<Hash> inOrder(List<Hash> tips, Map<Hash, OpPosition> opPositions) {
    Set<Hash> ordered = new LinkedHashSet<>();
    Deque<Hash> path = new ArrayDeque<>(tips.stream().filter(opPositions::containsKey).toList());
    while (!path.isEmpty()) {
      requireNonNull(opPositions.get(path.peek())).prev().stream()
          .filter(named -> opPositions.containsKey(named) && !ordered.contains(named))
          .min(deepestFirst(opPositions))
          .ifPresentOrElse(path::push, () -> ordered.add(path.pop()));
    }
    return List.copyOf(ordered);
  }

  /// Finds the ops that removed a node by their timestamps, since an add records only when it was
  /// revoked.
  private List<Hash> removalsOf(Address node) {
    Set<Long> times = new HashSet<>();
    groups
        .limited(rosterId(), node)
        .filter(add -> add.role() == Role.NODE && !add.isOpen())
        .forEach(add -> times.add(add.until()));
    if (times.isEmpty()) {
      return List.of();
    }
    List<Hash> removals = new ArrayList<>();
    byte[] prefix = GroupKeys.prefix(rosterId(), GroupKeys.OP_POSITION);
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      for (rows.seek(prefix); rows.isValid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
        Hash op = GroupKeys.opOf(rows.key());
        if (times.contains(OpPosition.of(rows.value()).time())
            && removes(requireNonNull(groups.op(rosterId(), op)), node)) {
          removals.add(op);
        }
      }
    }
    return removals;
  }

  private static boolean removes(MemberOp op, Address node) {
    return op.type() == OpType.REMOVE && op.role() == Role.NODE && op.target().equals(node);
  }

  private Hash rosterId() {
    return requireNonNull(id, "the node is not private");
  }
}

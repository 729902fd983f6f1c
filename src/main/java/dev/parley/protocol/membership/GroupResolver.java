package dev.parley.protocol.membership;

import dev.parley.base.Chunks;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Revocations.Revoker;
import dev.parley.protocol.records.OpType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The merge function of the membership CRDT: computes a [GroupState] from all ops of a group. The
/// rules are in the protocol documentation, under "Group membership".
///
/// Ops are identified by their index in the graph. The resolver first authorizes the admins' ops,
/// which depend on nothing else, then the limited ops, and finally finds the revoked Adds.
final class GroupResolver {

  private static final int CREATE = 0;
  private static final int NONE = -1;

  // Per-op flags, used while deciding which ops one Add of an admin authorizes.
  private static final int AFTER_ADD = 1;
  private static final int AFTER_TERMINATOR = 2;

  /// The admin steps down in this op or in one of its ancestors.
  private static final int STEPPED_DOWN = 4;

  /// The admin steps down in an ancestor of this op.
  private static final int AFTER_STEPPING_DOWN = 8;

  private final GroupGraph graph;
  private final int size;

  /// The first op that is not a Create.
  private final int first;

  private final Map<Address, List<Integer>> byAuthor = new HashMap<>();
  private final Map<Address, List<Integer>> byTarget = new HashMap<>();

  /// For each op, the oldest Add that authorizes it, or [#NONE].
  private final int[] authorizingAdd;

  /// The Adds that have a terminator.
  private final BitSet terminated = new BitSet();

  private final byte[] known;
  private final AncestorSets ancestorSets;

  GroupResolver(GroupGraph graph) {
    this.graph = graph;
    size = graph.size();
    authorizingAdd = new int[size];
    known = new byte[size];
    ancestorSets = new AncestorSets(graph);
    Arrays.fill(authorizingAdd, NONE);
    int creates = 0;
    while (creates < size && graph.op(creates).isCreate()) {
      creates++;
    }
    first = creates;
    for (int op = first; op < size; op++) {
      byAuthor.computeIfAbsent(graph.op(op).author(), _ -> new ArrayList<>(2)).add(op);
      byTarget.computeIfAbsent(graph.op(op).target(), _ -> new ArrayList<>(2)).add(op);
    }
  }

  GroupState resolve() {
    authorizingAdd[CREATE] = CREATE;
    for (int op = 0; op < size; op++) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("interrupted while resolving a group");
      }
      // Only an older Add can authorize an op, so this op's authorization is already decided.
      if (isAuthorized(op) && graph.op(op).makesAdmin()) {
        authorizeOpsBy(op);
      }
    }
    BitSet byAdmins = select(this::isAuthorized);
    LimitedResolver limited = new LimitedResolver(graph, byAdmins);
    BitSet authorized = (BitSet) byAdmins.clone();
    authorized.or(limited.authorized());
    Bans bans = new Bans(graph, byAdmins);
    Map<Integer, Revoker> revoked = revoke(byAdmins, authorized, limited, bans);
    Set<Hash> authorizedIds = ids(authorized);
    Map<Hash, Hash> revokers = new HashMap<>();
    revoked.forEach((add, revoker) -> revokers.put(graph.op(add).id(), revoker.op().id()));
    Set<Hash> leaves = new HashSet<>(revokers.values());
    leaves.removeIf(authorizedIds::contains);
    int titled = lastTitleOp();
    return new GroupState(
        Group.of(graph.op(CREATE), graph.op(titled).title()),
        graph.seniority(titled),
        heads(byAdmins),
        authorizedIds,
        ids(limited.authorized()),
        revokers,
        leaves,
        ids(bans.inForce()),
        users(authorized, revoked),
        limitedAdds(limited, revoked));
  }

  /// Whether the op is an authorized op of an admin.
  private boolean isAuthorized(int op) {
    return authorizingAdd[op] != NONE;
  }

  // Authorization of the admins' ops.

  /// Decides which ops of an admin one Add authorizes, and records whether the Add has a
  /// terminator.
  private void authorizeOpsBy(int add) {
    Address admin = graph.op(add).target();
    List<Integer> own = after(add, byAuthor.get(admin));
    if (own.isEmpty()) {
      return;
    }
    List<Integer> terminators =
        findTerminators(add, admin, lastPossibleTerminator(own, byTarget.get(admin)));
    own.removeIf(op -> (known[op] & (AFTER_ADD | AFTER_STEPPING_DOWN)) != AFTER_ADD);
    for (List<Integer> some : Chunks.of(terminators, AncestorSets.AT_ONCE)) {
      if (own.isEmpty()) {
        break;
      }
      ancestorSets.mark(some, add);
      own.removeIf(op -> !ancestorSets.isBeforeAll(op));
    }
    if (!terminators.isEmpty()) {
      terminated.set(add);
    }
    for (int op : own) {
      authorizingAdd[op] = isAuthorized(op) ? authorizingAdd[op] : add;
    }
  }

  private static List<Integer> after(int add, @Nullable List<Integer> ops) {
    List<Integer> after = new ArrayList<>();
    if (ops == null) {
      return after;
    }
    for (int i = ops.size() - 1; i >= 0 && ops.get(i) > add; i--) {
      after.add(ops.get(i));
    }
    return after;
  }

  /// Returns the last op that could be a terminator. After the last op by or about an admin, there
  /// can be one only if the admin stepped down.
  private int lastPossibleTerminator(List<Integer> own, @Nullable List<Integer> about) {
    for (int op : own) {
      if (graph.op(op).isSteppingDown()) {
        return size - 1;
      }
    }
    return about == null ? own.getFirst() : Math.max(own.getFirst(), about.getLast());
  }

  /// Returns the terminators of an Add that do not descend from another of its terminators. Fills
  /// [#known] up to `last`.
  private List<Integer> findTerminators(int add, Address admin, int last) {
    List<Integer> terminators = new ArrayList<>();
    Arrays.fill(known, add, last + 1, (byte) 0);
    known[add] = AFTER_ADD;
    for (int op = Math.max(first, add + 1); op <= last; op++) {
      int ancestors = add == CREATE ? AFTER_ADD : 0;
      for (int prev : graph.prev(op)) {
        ancestors |= prev >= add ? known[prev] : 0;
      }
      if (ancestors == 0) {
        continue;
      }
      if ((ancestors & STEPPED_DOWN) != 0) {
        ancestors |= AFTER_STEPPING_DOWN;
      }
      GroupOp it = graph.op(op);
      boolean about = it.target().equals(admin);
      if (about && it.isSteppingDown()) {
        ancestors |= STEPPED_DOWN;
      }
      // So far, only the ops that an older Add authorizes are marked as authorized.
      boolean isTerminator =
          isAuthorized(op) && ((ancestors & STEPPED_DOWN) != 0 || about && it.isRevoking());
      if (isTerminator && (ancestors & AFTER_TERMINATOR) == 0) {
        terminators.add(op);
        ancestors |= AFTER_TERMINATOR;
      }
      known[op] = (byte) ancestors;
    }
    return terminators;
  }

  // Revocation of Adds.

  private Map<Integer, Revoker> revoke(
      BitSet byAdmins, BitSet authorized, LimitedResolver limited, Bans bans) {
    Map<Integer, LimitedAdd> limitedAdds = limited.adds();
    Revocations revocations = new Revocations(graph, graph.withAncestors(authorized), byAdmins);
    limited.firstTerminators().forEach(revocations::revoke);
    bans.revokersOf(limited.authorized()).forEach(revocations::revoke);
    revocations.find(
        select(op -> authorized.get(op) && (graph.op(op).isAdd() || limitedAdds.containsKey(op))),
        (revoker, add) ->
            limitedAdds.containsKey(add)
                ? limitedAdds.get(add).isRemovedBy(revoker.op())
                : revokesRole(revoker, add));
    return revocations.first();
  }

  /// Whether an op revokes an earlier Add as member or admin. Records if it also terminates the
  /// Add.
  private boolean revokesRole(Revoker revoker, int add) {
    GroupOp op = revoker.op();
    boolean ofAdmin = graph.op(add).makesAdmin();
    if (!op.isRevoking() || op.type() == OpType.ADD && !ofAdmin) {
      return false;
    }
    int index = revoker.index();
    boolean overrules =
        index != Revocations.OUTSIDE
            && isAuthorized(index)
            && (!ofAdmin || authorizingAdd[index] < add);
    if (overrules) {
      terminated.set(add);
    }
    return overrules || op.isSteppingDown();
  }

  // The resulting state.

  private BitSet select(IntPredicate wanted) {
    BitSet ops = new BitSet(size);
    IntStream.range(0, size).filter(wanted).forEach(ops::set);
    return ops;
  }

  private Set<Hash> ids(BitSet ops) {
    return ops.stream().mapToObj(op -> graph.op(op).id()).collect(Collectors.toSet());
  }

  private List<Hash> heads(BitSet byAdmins) {
    BitSet heads = (BitSet) byAdmins.clone();
    heads.set(CREATE, byAdmins.cardinality() == 1);
    graph.withAncestors(byAdmins).stream()
        .flatMap(op -> Arrays.stream(graph.prev(op)))
        .forEach(heads::clear);
    return ids(heads).stream().sorted().toList();
  }

  private int lastTitleOp() {
    for (int op = size - 1; op >= first; op--) {
      if (isAuthorized(op) && graph.op(op).type() == OpType.SET_TITLE) {
        return op;
      }
    }
    return CREATE;
  }

  private Map<Address, Membership> users(BitSet authorized, Map<Integer, Revoker> revoked) {
    Map<Address, List<Grant>> grants = new HashMap<>();
    for (int add : authorized.stream().filter(op -> graph.op(op).isAdd()).toArray()) {
      Grant grant = Grant.of(graph.seniority(add), graph.op(add), graph.time(add));
      Revoker revoker = revoked.get(add);
      if (revoker != null) {
        grant = grant.revokedBy(revoker.op());
      }
      grants
          .computeIfAbsent(graph.op(add).target(), _ -> new ArrayList<>(1))
          .add(terminated.get(add) ? grant.withoutAuthority() : grant);
    }
    Map<Address, Membership> users = new HashMap<>();
    grants.forEach((user, all) -> users.put(user, new Membership(all)));
    return users;
  }

  private static Map<Hash, LimitedAdd> limitedAdds(
      LimitedResolver limited, Map<Integer, Revoker> revoked) {
    Map<Hash, LimitedAdd> adds = new LinkedHashMap<>();
    limited
        .adds()
        .forEach((index, add) -> {
          Revoker revoker = revoked.get(index);
          adds.put(add.id(), revoker == null ? add : add.revokedAt(revoker.op().hlc(), false));
        });
    return adds;
  }
}

package dev.parley.client.groups;

import static java.util.Objects.requireNonNull;

import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the ops that the removal of an admin must reference, so that it reverts all of the admin's
/// changes and nothing else. The invitees of the admin's links are removed too.
final class UndoPlan {

  private final SignedRequests requests;
  private final Address admin;
  private final List<MemberOp> ops;
  private final Map<Hash, MemberOp> byId = new HashMap<>();

  /// For each op, the ops that reference it.
  private final Map<Hash, List<Hash>> next = new HashMap<>();

  /// The ops to keep, even if the admin made them or they descend from the admin's ops.
  private final Set<Hash> kept = new HashSet<>();

  UndoPlan(SignedRequests requests, Address admin, List<MemberOp> ops) {
    this.requests = requests;
    this.admin = admin;
    this.ops = ops;
    for (MemberOp op : ops) {
      byId.put(op.key(), op);
      op.prev().forEach(id -> next.computeIfAbsent(id, _ -> new ArrayList<>()).add(op.key()));
    }
  }

  Future<Undo> sign() {
    GroupState before = GroupState.of(ops);
    if (before.group() == null) {
      throw new UntrustedResponseException("it lacks the op that created the group");
    }
    return sign(before);
  }

  private Future<Undo> sign(GroupState before) {
    Hash chat = ops.getFirst().chat();
    ChatKind kind = before.requireGroup().kind();
    List<Hash> prev = newestWithoutAdmin(before.authorized());
    return requests
        .signWithOwnTime(signed -> Change.remove(admin, Role.MEMBER).toOp(chat, kind, prev, signed))
        .compose(removal -> {
          GroupState after = with(removal);
          // Signs again if the admin is still a member: an admin who was added again stays
          // unless the removal references that add.
          return after.membership(admin).isMember() && keepAdds(after)
              ? sign(before)
              : Future.succeededFuture(new Undo(removal, before, after));
        });
  }

  private GroupState with(MemberOp removal) {
    List<MemberOp> all = new ArrayList<>(ops);
    all.add(removal);
    return GroupState.of(all);
  }

  /// Keeps the effective ops that add the admin, and their ancestors; false if none is new.
  private boolean keepAdds(GroupState state) {
    List<Hash> adds =
        ops.stream()
            .filter(op -> op.type() == OpType.ADD && op.target().equals(admin))
            .map(MemberOp::key)
            .filter(state.authorized()::contains)
            .toList();
    return kept.addAll(reachable(adds, this::prev));
  }

  /// Returns the newest effective ops that do not descend from an op of the admin, except for kept
  /// ops. Omits joins other than the admin's own, since they are authorized without being
  /// referenced.
  private List<Hash> newestWithoutAdmin(Set<Hash> counting) {
    List<Hash> byAdmin =
        ops.stream()
            .filter(op -> op.author().equals(admin) && !kept.contains(op.key()))
            .map(MemberOp::key)
            .toList();
    Set<Hash> excluded = reachable(byAdmin, id -> next.getOrDefault(id, List.of()));
    List<MemberOp> staying =
        ops.stream()
            .filter(op -> counting.contains(op.key()) && !excluded.contains(op.key()))
            .filter(op -> !isJoin(op) || op.target().equals(admin))
            .toList();
    Set<Hash> heads = new TreeSet<>(staying.stream().map(MemberOp::key).toList());
    List<Hash> named = staying.stream().flatMap(op -> op.prev().stream()).toList();
    reachable(named, this::prev).forEach(heads::remove);
    return Stream.concat(
            heads.stream().filter(id -> isJoin(requireNonNull(byId.get(id)))),
            heads.stream().filter(id -> !isJoin(requireNonNull(byId.get(id)))))
        .limit(Limits.PREV_OPS)
        .toList();
  }

  /// Whether a link has signed the op: it references only the add of that link.
  private boolean isJoin(MemberOp op) {
    MemberOp add = op.prev().size() == 1 ? byId.get(op.prev().getFirst()) : null;
    return add != null
        && add.type() == OpType.ADD
        && add.role().isLimited()
        && add.target().equals(op.author());
  }

  private List<Hash> prev(Hash id) {
    return byId.containsKey(id) ? byId.get(id).prev() : List.of();
  }

  /// Returns the transitive closure of some ops under `step`.
  private static Set<Hash> reachable(Collection<Hash> start, Function<Hash, List<Hash>> step) {
    Set<Hash> found = new HashSet<>();
    for (Deque<Hash> open = new ArrayDeque<>(start); !open.isEmpty(); ) {
      Hash id = open.pop();
      if (found.add(id)) {
        open.addAll(step.apply(id));
      }
    }
    return found;
  }
}

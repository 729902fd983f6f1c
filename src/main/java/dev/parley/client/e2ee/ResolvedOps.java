package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupGraph;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The ops of a group with their resolved state. New ops that change only their target's grants are
/// applied incrementally: a join, a new link, or an admin's add or removal of a member or a link.
/// All others need the full resolver.
///
/// @param depths the graph depths of the ops whose ancestors are all present
record ResolvedOps(List<MemberOp> ops, GroupState state, Map<Hash, Integer> depths) {

  static final ResolvedOps NONE = of(List.of());

  /// The maximum number of new ops that are applied incrementally.
  private static final int MAX_APPENDED = 4;

  static ResolvedOps of(List<MemberOp> ops) {
    GroupGraph graph = new GroupGraph(ops.stream().map(GroupOp::of).toList());
    Map<Hash, Integer> depths = new HashMap<>();
    for (int i = 0; i < graph.size(); i++) {
      depths.put(graph.op(i).id(), graph.seniority(i).depth());
    }
    return new ResolvedOps(ops, GroupState.of(graph), depths);
  }

  /// Resolves the complete, updated list of the group's ops, incrementally if possible.
  ResolvedOps update(List<MemberOp> all) {
    return tryUpdate(all).orElseGet(() -> of(all));
  }

  /// Applies new ops incrementally; empty if they need the full resolver.
  Optional<ResolvedOps> tryUpdate(List<MemberOp> all) {
    int appended = all.size() - ops.size();
    if (state.group() == null
        || appended < 0
        || appended > MAX_APPENDED
        || !all.subList(0, ops.size()).equals(ops)) {
      return Optional.empty();
    }
    Optional<ResolvedOps> result = Optional.of(this);
    for (int size = ops.size() + 1; size <= all.size(); size++) {
      List<MemberOp> prefix = all.subList(0, size);
      result = result.flatMap(before -> before.applyLast(prefix));
    }
    return result;
  }

  private Optional<ResolvedOps> applyLast(List<MemberOp> all) {
    GroupOp op = GroupOp.of(all.get(ops.size()));
    boolean isLeaf =
        state.authorized().containsAll(op.prev())
            && ops.stream().noneMatch(old -> old.prev().contains(op.id()));
    if (!isLeaf || !concernsOnlyTarget(op) || !(isByOpenLink(op) || isByAdminAfterHeads(op))) {
      return Optional.empty();
    }
    int depth = 1 + op.prev().stream().mapToInt(depths::get).max().orElseThrow();
    Map<Hash, Integer> nextDepths = new HashMap<>(depths);
    nextDepths.put(op.id(), depth);
    return Optional.of(
        new ResolvedOps(all, stateAfter(op, new Seniority(depth, op.id())), nextDepths));
  }

  /// Whether an op affects only its target: the target has only authorized adds in the op's role,
  /// and a removal descends from all ops that it affects.
  private boolean concernsOnlyTarget(GroupOp op) {
    Address target = op.target();
    if (op.author().equals(target) || (op.role() != Role.MEMBER && op.role() != Role.INVITATION)) {
      return false;
    }
    Set<Hash> unseen = new HashSet<>();
    for (MemberOp old : ops) {
      boolean isAboutTarget = old.target().equals(target);
      if (!isAboutTarget && !old.author().equals(target)) {
        continue;
      }
      boolean isAuthorizedAdd = old.type() == OpType.ADD && state.authorized().contains(old.key());
      boolean isOpenInSameRole =
          old.role() == op.role() && !state.revokers().containsKey(old.key());
      if (!isAuthorizedAdd || isAboutTarget && !isOpenInSameRole) {
        return false;
      }
      unseen.add(old.key());
    }
    if (op.type() != OpType.REMOVE) {
      return op.type() == OpType.ADD;
    }
    unseen.retainAll(state.limitedOps());
    op.prev().forEach(unseen::remove);
    ops.stream()
        .filter(old ->
            state.authorized().contains(old.key()) && !state.limitedOps().contains(old.key()))
        .forEach(old -> old.prev().forEach(unseen::remove));
    return unseen.isEmpty()
        && state.limited().values().stream().noneMatch(link -> target.equals(link.inviter()));
  }

  private boolean isByOpenLink(GroupOp op) {
    LimitedAdd link = op.prev().size() == 1 ? state.limited().get(op.prev().getFirst()) : null;
    return link != null
        && link.isOpen()
        && link.permits(op)
        && !state.users().containsKey(op.author());
  }

  private boolean isByAdminAfterHeads(GroupOp op) {
    Membership author = state.membership(op.author());
    if (!author.isAdmin() || !op.prev().containsAll(state.heads())) {
      return false;
    }
    boolean hasResigned =
        ops.stream()
            .anyMatch(old -> old.author().equals(op.author()) && GroupOp.of(old).isSteppingDown());
    // Checks the other admins' grants too, since any op of a senior admin can terminate the
    // authority of a junior admin who has resigned.
    Seniority rank = requireNonNull(author.seniorGrant()).seniority();
    return !hasResigned
        && state.users().values().stream()
            .flatMap(user -> user.grants().stream())
            .noneMatch(grant ->
                grant.hasAuthority() && !grant.isOpen() && rank.isSeniorTo(grant.seniority()));
  }

  private GroupState stateAfter(GroupOp op, Seniority place) {
    boolean isLimited = isByOpenLink(op);
    Map<Hash, Hash> revokers = new HashMap<>(state.revokers());
    if (op.type() == OpType.REMOVE) {
      ops.stream()
          .filter(old -> old.target().equals(op.target()))
          .forEach(add -> revokers.put(add.key(), op.id()));
    }
    MemberOp create =
        ops.stream()
            .filter(old -> old.type() == OpType.CREATE && state.authorized().contains(old.key()))
            .findFirst()
            .orElseThrow();
    return new GroupState(
        state.group(),
        state.titled(),
        isLimited ? state.heads() : List.of(op.id()),
        with(state.authorized(), op.id()),
        isLimited ? with(state.limitedOps(), op.id()) : state.limitedOps(),
        revokers,
        state.leaves(),
        op.isBanIn(GroupOp.of(create)) ? with(state.bans(), op.id()) : state.bans(),
        usersAfter(op, place),
        linksAfter(op, place, isLimited));
  }

  private Map<Address, Membership> usersAfter(GroupOp op, Seniority place) {
    List<Grant> grants = new ArrayList<>(state.membership(op.target()).grants());
    if (op.isAdd()) {
      grants.add(Grant.of(place, op, op.hlc()));
      grants.sort(Comparator.comparing(Grant::seniority));
    } else if (grants.isEmpty()) {
      return state.users();
    } else {
      grants.replaceAll(grant -> grant.revokedBy(op));
    }
    Map<Address, Membership> users = new HashMap<>(state.users());
    users.put(op.target(), new Membership(grants));
    return users;
  }

  private Map<Hash, LimitedAdd> linksAfter(GroupOp op, Seniority place, boolean isLimited) {
    LimitedAdd added = LimitedAdd.of(op, state.requireGroup().kind(), place, op.hlc());
    Map<Hash, LimitedAdd> links = new LinkedHashMap<>();
    Stream.concat(state.limited().values().stream(), Stream.ofNullable(added))
        .sorted(Comparator.comparing(LimitedAdd::seniority))
        .map(link -> link.isRemovedBy(op) ? link.revokedAt(op.hlc(), true) : link)
        .map(link -> isLimited && link.permits(op) ? link.usedAt(op.hlc()) : link)
        .forEachOrdered(link -> links.put(link.id(), link));
    return links;
  }

  private static Set<Hash> with(Set<Hash> ids, Hash id) {
    Set<Hash> all = new HashSet<>(ids);
    all.add(id);
    return all;
  }
}

package dev.parley.protocol.membership;

import static java.util.Objects.requireNonNull;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The state of a group, computed from its ops. It is a pure function of the set of ops (a CRDT),
/// so all nodes with the same ops have the same members, in whatever order the ops arrived.
///
/// @param group null without a Create
/// @param titled the seniority of the op that set the title
/// @param heads the admins' ops that are not an ancestor of another one
/// @param authorized the authorized ops: those of admins, and limited ops
/// @param limitedOps the authorized ops that an invitation or a node has signed
/// @param revokers for each revoked Add, the first op that revokes it
/// @param leaves the unauthorized revokers, by which their author left or stepped down
/// @param bans the removals in force that also revoke concurrent joins
/// @param users everybody who was ever a member
/// @param limited the authorized Adds of invitations and nodes, by id, oldest first
public record GroupState(
    @Nullable Group group,
    @Nullable Seniority titled,
    List<Hash> heads,
    Set<Hash> authorized,
    Set<Hash> limitedOps,
    Map<Hash, Hash> revokers,
    Set<Hash> leaves,
    Set<Hash> bans,
    Map<Address, Membership> users,
    Map<Hash, LimitedAdd> limited) {

  private static final GroupState NOTHING =
      new GroupState(
          null, null, List.of(), Set.of(), Set.of(), Map.of(), Set.of(), Set.of(), Map.of(),
          Map.of());

  public static GroupState of(Collection<MemberOp> ops) {
    return of(new GroupGraph(ops.stream().map(GroupOp::of).toList()));
  }

  public static GroupState of(GroupGraph graph) {
    boolean exists = graph.size() > 0 && graph.op(0).isCreate();
    return exists ? new GroupResolver(graph).resolve() : NOTHING;
  }

  /// The op that gives the title and the picture, among the ops of this state.
  public Optional<MemberOp> titleOp(Collection<MemberOp> ops) {
    return ops.stream()
        .filter(op -> titled != null && op.key().equals(titled.op()))
        .findFirst()
        .filter(maySet(ops))
        .or(() -> lastWrite(ops, op -> Optional.of(op).filter(GroupState::hasTitle)));
  }

  private static boolean hasTitle(MemberOp op) {
    return op.type() == OpType.CREATE || op.type() == OpType.SET_TITLE;
  }

  /// Selects the ops that may change a group's settings. A listed group's node manages only its
  /// members.
  private Predicate<MemberOp> maySet(Collection<MemberOp> ops) {
    Address node =
        ops.stream()
            .filter(op ->
                op.type() == OpType.CREATE
                    && authorized.contains(op.key())
                    && requireNonNull(group).isListed())
            .map(MemberOp::author)
            .findAny()
            .orElse(null);
    return op -> op.type() == OpType.CREATE || !op.author().equals(node);
  }

  /// Returns the timer for disappearing messages, from the latest authorized create or set_title
  /// that has one.
  ///
  /// @param ops the ops from which this state was computed
  public Duration timer(Collection<MemberOp> ops) {
    return Duration.ofSeconds(setting(Term.TIMER, ops));
  }

  /// Whether new members see earlier messages. It is resolved like the [#timer].
  public boolean hasHistory(Collection<MemberOp> ops) {
    return setting(Term.HISTORY, ops) == 1;
  }

  private long setting(Term term, Collection<MemberOp> ops) {
    return lastWrite(
            ops,
            op ->
                hasTitle(op) && op.terms().has(term)
                    ? Optional.of(op.terms().number(term).orElseThrow())
                    : Optional.<Long>empty())
        .orElse(0L);
  }

  /// Resolves a setting by last write wins among the authorized ops. Of the ops of a listed group's
  /// node, only the create is considered.
  public <T> Optional<T> lastWrite(Collection<MemberOp> ops, Function<MemberOp, Optional<T>> read) {
    Map<Hash, T> values = new HashMap<>();
    Predicate<MemberOp> maySet = maySet(ops);
    for (MemberOp op : ops) {
      if (authorized.contains(op.key()) && maySet.test(op)) {
        read.apply(op).ifPresent(value -> values.put(op.key(), value));
      }
    }
    if (values.size() <= 1) {
      return values.values().stream().findAny();
    }
    GroupGraph graph = new GroupGraph(ops.stream().map(GroupOp::of).toList());
    for (int i = graph.size() - 1; i >= 0; i--) {
      T value = values.get(graph.op(i).id());
      if (value != null) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }

  /// Returns the state that users see, without the node that maintains a listed group.
  public GroupState withoutNode() {
    if (group == null || !group.isListed()) {
      return this;
    }
    Map<Address, Membership> people = new HashMap<>(users);
    people
        .values()
        .removeIf(its -> its.grants().stream().anyMatch(add -> add.seniority().depth() == 0));
    return new GroupState(
        group, titled, heads, authorized, limitedOps, revokers, leaves, bans, people, limited);
  }

  /// Like [#withoutNode], and without a title that the node has set.
  public GroupState forClients(Collection<MemberOp> ops) {
    if (group == null || !group.isListed()) {
      return this;
    }
    Group shown = group.withTitle(titleOp(ops).orElseThrow().title());
    return new GroupState(
            shown, titled, heads, authorized, limitedOps, revokers, leaves, bans, users, limited)
        .withoutNode();
  }

  /// Whether a grant is a join that an admin had already banned. A leave does not make it one,
  /// since its author can backdate it.
  public boolean isIneffectiveJoin(Grant grant) {
    return limitedOps.contains(grant.seniority().op())
        && grant.removed()
        && grant.from() == grant.until();
  }

  /// Returns the leaves of a roster that request an account deletion, and are the first to revoke
  /// an add. A join that needs approval is not such an add, since anybody can sign one.
  ///
  /// @param ops looks up the ops from which this state was computed
  public List<GroupOp> deletionRequests(Function<Hash, GroupOp> ops) {
    return revokers.entrySet().stream()
        .filter(revoked -> ops.apply(revoked.getValue()).requestsDeletion())
        .filter(revoked -> !needsApproval(revoked.getKey(), ops))
        .map(Map.Entry::getValue)
        .distinct()
        .map(ops)
        .toList();
  }

  private boolean needsApproval(Hash add, Function<Hash, GroupOp> ops) {
    if (!limitedOps.contains(add)) {
      return false;
    }
    Hash link = ops.apply(add).prev().getFirst();
    return !limitedOps.contains(link) && ops.apply(link).terms().has(Term.APPROVAL);
  }

  /// A user's current and past roles in the group.
  public Membership membership(Address user) {
    return users.getOrDefault(user, Membership.NONE);
  }

  /// Returns the group, where the ops are known to include its create.
  public Group requireGroup() {
    return requireNonNull(group, "the group has no create op");
  }
}

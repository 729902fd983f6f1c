package dev.parley.client.network;

import dev.parley.crypto.Consent;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupGraph;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.People;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that are excluded from a network, and their successors, computed from the roster's
 * signed ops. The rules are in the protocol documentation, under "Key revocation". Immutable.
 */
public final class KeyChanges {
  public static final KeyChanges NONE = of(List.of());

  /**
   * How long before its removal from the roster an old key may have left a group as part of its
   * lock-out.
   */
  private static final long LEAVING_MS = 7 * Hlc.DAY_MS;

  private final GroupState state;

  /** The successors that each key has named, and whether they have agreed. */
  private final Map<Address, Map<Address, Boolean>> successors;

  /** The admins' invitations that replace each key, oldest first. */
  private final Map<Address, List<Replacement>> replacements;

  /** The youngest confirmation of each key that has named a successor. */
  private final Map<Address, NewKey> confirmations;

  private final People people;

  /** The joins through links that require approval. */
  private final Set<Hash> requests;

  /** The targets of the admins' removals, even if their adds have become unauthorized since. */
  private final Set<Address> banned;

  private record Replacement(Hash link, Address admin, Set<Address> joined, Set<Hash> joins) {}

  private KeyChanges(
      GroupState state,
      Map<Address, Map<Address, Boolean>> successors,
      Map<Address, List<Replacement>> replacements,
      Map<Address, NewKey> confirmations,
      Set<Hash> requests,
      Set<Address> banned) {
    this.banned = banned;
    this.requests = requests;
    this.state = state;
    this.successors = successors;
    this.replacements = replacements;
    this.confirmations = confirmations;
    this.people =
        new People(
            steps()
                .filter(step -> step.confirmedBy() != null)
                .collect(Collectors.toMap(NewKey::old, NewKey::key)));
  }

  public static KeyChanges of(List<MemberOp> ops) {
    return of(ops, GroupState.of(ops));
  }

  /**
   * @param ops the roster's ops, including the leaves that name a successor
   * @param state the state resolved from these ops
   */
  public static KeyChanges of(List<MemberOp> ops, GroupState state) {
    Map<Address, Map<Address, Boolean>> successors = new HashMap<>();
    Map<Hash, Address> replaced = new HashMap<>();
    for (MemberOp op : ops) {
      GroupOp it = GroupOp.of(op);
      if (it.successor() != null) {
        successors
            .computeIfAbsent(op.author(), key -> new HashMap<>())
            .merge(it.successor(), Consent.isGiven(op), Boolean::logicalOr);
      } else if (it.replaces() != null && !state.limitedOps().contains(op.key())) {
        replaced.put(op.key(), it.replaces());
      }
    }
    Map<Address, List<Replacement>> replacements = new HashMap<>();
    Map<Hash, Replacement> byLink = new HashMap<>();
    for (LimitedAdd link : state.limited().values()) {
      if (replaced.containsKey(link.id())) {
        Replacement one =
            new Replacement(link.id(), link.author(), new HashSet<>(), new HashSet<>());
        byLink.put(link.id(), one);
        replacements.computeIfAbsent(replaced.get(link.id()), key -> new ArrayList<>()).add(one);
      }
    }
    for (MemberOp op : ops) {
      Replacement by = state.limitedOps().contains(op.key()) ? byLink.get(op.prev().get(0)) : null;
      if (by != null) {
        by.joined().add(op.target());
        by.joins().add(op.key());
      }
    }
    Set<Address> banned =
        ops.stream()
            .filter(op -> state.bans().contains(op.key()))
            .map(MemberOp::target)
            .collect(Collectors.toSet());
    Map<Address, NewKey> confirmations = confirmations(ops, state);
    confirmations.keySet().retainAll(successors.keySet());
    return new KeyChanges(
        state, successors, replacements, confirmations, requests(ops, state), banned);
  }

  private static Map<Address, NewKey> confirmations(List<MemberOp> ops, GroupState state) {
    Map<Address, NewKey> youngest = new HashMap<>();
    List<GroupOp> all = ops.stream().map(GroupOp::of).toList();
    if (all.stream().allMatch(op -> op.confirms() == null)) {
      return youngest;
    }
    GroupGraph graph = new GroupGraph(all);
    for (int i = graph.size() - 1; i >= 0; i--) {
      GroupOp op = graph.op(i);
      Address old = op.confirms();
      if (old != null && !youngest.containsKey(old) && state.authorized().contains(op.id())) {
        Optional.ofNullable(Consent.confirmedSuccessor(ops.get(0).chat(), op))
            .ifPresent(key -> youngest.put(old, new NewKey(old, key, op.author())));
      }
    }
    return youngest;
  }

  private static Set<Hash> requests(List<MemberOp> ops, GroupState state) {
    Set<Hash> links =
        ops.stream()
            .filter(op -> op.terms().has(Term.APPROVAL) && !state.limitedOps().contains(op.key()))
            .map(MemberOp::key)
            .collect(Collectors.toSet());
    return ops.stream()
        .filter(op -> state.limitedOps().contains(op.key()) && links.contains(op.prev().get(0)))
        .map(MemberOp::key)
        .collect(Collectors.toSet());
  }

  /** Whether this is the add of an admin's link that replaces a key. */
  boolean replaces(Hash link, Address old) {
    return replacements.getOrDefault(old, List.of()).stream()
        .anyMatch(one -> one.link().equals(link));
  }

  /** Whether a key has named a successor, or an admin has replaced it. */
  public boolean isRetired(Address key) {
    return successors.containsKey(key) || replacements.containsKey(key) && !isHeldByAdmin(key);
  }

  /** Whether a key has left or was removed. A join by a link does not bring it back. */
  private boolean isRemoved(Address key) {
    return (state.membership(key).hasEndedGrant() || banned.contains(key)) && !isHeldByAdmin(key);
  }

  private boolean isHeldByAdmin(Address key) {
    return state.membership(key).grants().stream()
        .anyMatch(grant -> grant.isOpen() && !isJoin(grant));
  }

  /**
   * Whether signed ops prove that a key is retired, removed or awaiting approval. False for an
   * unknown key.
   */
  public boolean isOut(Address key) {
    return isRetired(key) || isRemoved(key) || isWaiting(key);
  }

  public boolean isIn(Address key) {
    return !isRetired(key) && !isRemoved(key) && !isStranger(key);
  }

  /**
   * Whether a key has joined only through links that require approval, and no admin has decided
   * yet.
   */
  boolean isWaiting(Address key) {
    return wasIn(key) && isStranger(key);
  }

  /** Whether a key is unknown or awaits approval, and is neither retired nor removed. */
  public boolean isStranger(Address key) {
    return !isRetired(key)
        && !isRemoved(key)
        && state.membership(key).grants().stream()
            .allMatch(grant -> requests.contains(grant.seniority().op()));
  }

  /** Whether a key is or was a node of the network. */
  public boolean wasNode(Address key) {
    return state.limited().values().stream()
        .anyMatch(add -> add.role() == Role.NODE && add.key().equals(key));
  }

  private boolean isJoin(Grant grant) {
    return state.limitedOps().contains(grant.seniority().op());
  }

  /** Whether a key has been a member. */
  public boolean wasIn(Address key) {
    return !state.membership(key).grants().isEmpty();
  }

  /** Whether a key has an unrevoked add. It may still be excluded; see {@link #isOut}. */
  boolean isListed(Address key) {
    return state.membership(key).isMember();
  }

  /**
   * Whether the last role that admins granted a key is admin. Timestamps are not used, since they
   * can be forged.
   */
  boolean wasAdmin(Address key) {
    return state.membership(key).grants().stream()
        .filter(grant -> !isJoin(grant))
        .max(Comparator.comparing(Grant::seniority))
        .filter(Grant::isAdmin)
        .isPresent();
  }

  /** Returns all keys that have a successor, ordered by address. */
  public List<NewKey> all() {
    return steps().flatMap(step -> newKey(step.old()).stream()).toList();
  }

  /** Returns each key that has a next key, ordered by address. */
  private Stream<NewKey> steps() {
    return Stream.concat(successors.keySet().stream(), replacements.keySet().stream())
        .distinct()
        .sorted()
        .filter(old -> wasIn(old) && !isIn(old))
        .flatMap(old -> Stream.ofNullable(next(old)));
  }

  public People people() {
    return people;
  }

  /** Whether an admin's invitation replaces a key, which overrides every confirmation. */
  boolean isReplaced(Address key) {
    return replacements.containsKey(key);
  }

  /** Returns the named successors that await an admin's confirmation, including disputed ones. */
  List<NewKey> unconfirmed() {
    return successors.keySet().stream()
        .sorted()
        .filter(old -> wasIn(old) && !isReplaced(old) && !confirmations.containsKey(old))
        .flatMap(old -> agreeing(old).map(key -> new NewKey(old, key, null)))
        .toList();
  }

  /** Returns the keys whose chain of next keys leads to a key, whether confirmed or not. */
  Set<Address> predecessors(Address key) {
    Map<Address, List<NewKey>> byNext = steps().collect(Collectors.groupingBy(NewKey::key));
    return reachable(
        List.of(key), next -> byNext.getOrDefault(next, List.of()).stream().map(NewKey::old));
  }

  public Optional<NewKey> newKey(Address old) {
    Address key = old;
    boolean isConfirmed = true;
    for (int steps = 0; steps < Limits.KEY_CHANGES && wasIn(key) && !isIn(key); steps++) {
      NewKey next = next(key);
      if (next == null) {
        break;
      }
      key = next.key();
      isConfirmed &= next.confirmedBy() != null;
      if (isIn(key)) {
        return Optional.of(new NewKey(old, key, isConfirmed ? next.confirmedBy() : null));
      }
    }
    return Optional.empty();
  }

  /** Returns the direct successor of a key, which may itself be excluded by now. */
  public Optional<Address> nextKey(Address old) {
    return wasIn(old) && !isIn(old)
        ? Optional.ofNullable(next(old)).map(NewKey::key)
        : Optional.empty();
  }

  private @Nullable NewKey next(Address old) {
    if (replacements.containsKey(old)) {
      return replacements.get(old).stream()
          .filter(one -> !one.joined().isEmpty())
          .reduce((older, younger) -> younger)
          .filter(one -> one.joined().size() == 1)
          .flatMap(
              one -> newcomers(old, one).findAny().map(key -> new NewKey(old, key, one.admin())))
          .orElse(null);
    }
    if (confirmations.containsKey(old)) {
      return confirmations.get(old);
    }
    Map<Address, Boolean> named = successors.getOrDefault(old, Map.of());
    return named.size() == 1
        ? agreeing(old).findAny().map(key -> new NewKey(old, key, null)).orElse(null)
        : null;
  }

  private Stream<Address> agreeing(Address old) {
    return successors.getOrDefault(old, Map.of()).entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey);
  }

  /**
   * Returns the new members who joined through a replacement link. Existing members need to have
   * consented, since the link's holder could sign a join for one without their knowledge.
   */
  private Stream<Address> newcomers(Address old, Replacement by) {
    return by.joined().stream()
        .filter(
            key ->
                firstGrant(key)
                        .filter(first -> by.joins().contains(first.seniority().op()))
                        .isPresent()
                    || agreeing(old).anyMatch(key::equals));
  }

  private Optional<Grant> firstGrant(Address key) {
    return state.membership(key).grants().stream().min(Comparator.comparingLong(Grant::from));
  }

  /** Returns the transitive successors of some keys, whether confirmed or not. */
  public Set<Address> followers(Collection<Address> keys) {
    return reachable(keys, this::directFollowers);
  }

  private Stream<Address> directFollowers(Address old) {
    Stream<Address> replacing =
        replacements.getOrDefault(old, List.of()).stream().flatMap(one -> newcomers(old, one));
    Stream<Address> confirmed = Stream.ofNullable(confirmations.get(old)).map(NewKey::key);
    return Stream.concat(agreeing(old), Stream.concat(confirmed, replacing));
  }

  private static Set<Address> reachable(
      Collection<Address> keys, Function<Address, Stream<Address>> edges) {
    Set<Address> found = new LinkedHashSet<>();
    for (Deque<Address> open = new ArrayDeque<>(keys); !open.isEmpty(); ) {
      edges.apply(open.pop()).filter(found::add).forEach(open::add);
    }
    found.removeAll(keys);
    return found;
  }

  /**
   * Returns the role that a successor inherits in a group: the one that the old key has, or had
   * when it left during the lock-out.
   */
  public @Nullable Role roleToInherit(Address old, Membership inGroup) {
    if (inGroup.isMember()) {
      return inGroup.role();
    }
    long left = inGroup.grants().stream().mapToLong(Grant::until).max().orElse(0);
    List<Grant> last = inGroup.grants().stream().filter(grant -> grant.until() == left).toList();
    long removedAt = state.membership(old).removedAt();
    if (last.isEmpty()
        || last.stream().anyMatch(Grant::removed)
        || Hlc.physicalMs(left) < Hlc.physicalMs(removedAt) - LEAVING_MS) {
      return null;
    }
    return last.stream().anyMatch(Grant::isAdmin) ? Role.ADMIN : Role.MEMBER;
  }
}

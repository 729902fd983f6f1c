package dev.parley.client.network;

import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Consent;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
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

/// The keys that are excluded from a network, and their successors, computed from the roster's
/// signed ops. The rules are in the protocol documentation, under "Key revocation". Immutable.
public final class KeyChanges {

  /// How long before its removal from the roster an old key may have left a group as part of its
  /// lock-out.
  private static final long LEAVING_MS = 7 * Hlc.DAY_MS;

  private final GroupState state;

  /// The keys that each lock-out names with their consent, by the key that it retires.
  private final Map<Address, Set<Address>> named = new HashMap<>();

  /// The authorized invitations that replace each key, oldest first.
  private final Map<Address, List<Replacement>> replacements = new HashMap<>();

  /// The HLC timestamp at which each retired key was retired.
  private final Map<Address, Long> retirements = new HashMap<>();

  /// The joins through links that require approval.
  private final Set<Hash> requests;

  /// The targets of the admins' removals, even if their adds have become unauthorized since.
  private final Set<Address> banned;

  private final People people;

  /// The keys that a lock-out has named, but whose old key has got another next key.
  private final Set<Address> superseded;

  /// @param from the link's HLC timestamp
  /// @param joined the keys that have joined with their consent
  private record Replacement(Hash link, long from, Address admin, Set<Address> joined) {}

  private KeyChanges(List<MemberOp> ops, GroupState state) {
    this.state = state;
    this.requests = requests(ops, state);
    this.banned =
        ops.stream()
            .filter(op -> state.bans().contains(op.key()))
            .map(MemberOp::target)
            .collect(Collectors.toSet());
    indexLockOuts(ops);
    indexReplacements(ops);
    this.people = new People(steps().collect(Collectors.toMap(NewKey::old, NewKey::key)));
    this.superseded =
        people.successors().keySet().stream()
            .flatMap(old -> named.getOrDefault(old, Set.of()).stream())
            .filter(key -> !wasIn(key))
            .collect(Collectors.toSet());
  }

  public static KeyChanges of(List<MemberOp> ops) {
    return of(ops, GroupState.of(ops));
  }

  /// @param ops the roster's ops, including the leaves that name a successor
  /// @param state the state resolved from these ops
  public static KeyChanges of(List<MemberOp> ops, GroupState state) {
    return new KeyChanges(ops, state);
  }

  private void indexLockOuts(List<MemberOp> ops) {
    for (MemberOp op : ops) {
      GroupOp leave = GroupOp.of(op);
      if (leave.successor() != null) {
        retirements.merge(op.author(), op.hlc(), Math::min);
        Set<Address> keys = named.computeIfAbsent(op.author(), _ -> new HashSet<>());
        if (Consent.isInLeave(op.chat(), leave)) {
          keys.add(leave.successor());
        }
      }
    }
  }

  private void indexReplacements(List<MemberOp> ops) {
    Map<Hash, Address> replacedBy = new HashMap<>();
    for (MemberOp op : ops) {
      Optional.ofNullable(GroupOp.of(op).replaces())
          .ifPresent(old -> replacedBy.put(op.key(), old));
    }
    Map<Hash, Set<Address>> joined = new HashMap<>();
    for (MemberOp op : ops) {
      Address old =
          state.limitedOps().contains(op.key()) ? replacedBy.get(op.prev().getFirst()) : null;
      if (old != null && Consent.isInJoin(op.chat(), old, GroupOp.of(op))) {
        joined.computeIfAbsent(op.prev().getFirst(), _ -> new HashSet<>()).add(op.target());
      }
    }
    for (LimitedAdd link : state.limited().values()) {
      Address old = replacedBy.get(link.id());
      if (old != null) {
        replacements
            .computeIfAbsent(old, _ -> new ArrayList<>())
            .add(
                new Replacement(
                    link.id(),
                    link.from(),
                    link.author(),
                    joined.getOrDefault(link.id(), Set.of())));
      }
    }
    replacements.keySet().stream()
        .filter(old -> !isHeldByAdmin(old))
        .forEach(old -> retirements.merge(old, replacedAt(old), Math::min));
  }

  /// A replacement link takes effect when the key has lost its last add by an admin. A thief can
  /// postdate the key's own leave, so the next link caps its time.
  private long replacedAt(Address old) {
    return state.membership(old).grants().stream()
        .filter(grant -> !isJoin(grant))
        .mapToLong(grant ->
            grant.removed()
                ? grant.until()
                : Math.min(grant.until(), firstLinkSince(old, grant.from())))
        .reduce(firstLinkSince(old, 0), Math::max);
  }

  private long firstLinkSince(Address old, long hlc) {
    return replacements.getOrDefault(old, List.of()).stream()
        .mapToLong(Replacement::from)
        .filter(from -> from >= hlc)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static Set<Hash> requests(List<MemberOp> ops, GroupState state) {
    Set<Hash> links =
        ops.stream()
            .filter(op -> op.terms().has(Term.APPROVAL) && !state.limitedOps().contains(op.key()))
            .map(MemberOp::key)
            .collect(Collectors.toSet());
    return ops.stream()
        .filter(op -> state.limitedOps().contains(op.key()) && links.contains(op.prev().getFirst()))
        .map(MemberOp::key)
        .collect(Collectors.toSet());
  }

  /// Whether this is the add of an admin's link that replaces a key.
  boolean replaces(Hash link, Address old) {
    return replacements.getOrDefault(old, List.of()).stream()
        .anyMatch(one -> one.link().equals(link));
  }

  /// Whether a key has named a successor, or an admin has replaced it.
  public boolean isRetired(Address key) {
    return retirements.containsKey(key);
  }

  /// Whether a key was retired before an HLC timestamp, so that its records of then are ignored.
  public boolean wasRetiredBefore(Address key, long hlc) {
    return retirements.getOrDefault(key, Long.MAX_VALUE) < hlc;
  }

  /// Whether a key has left or was removed. A join by a link does not bring it back.
  private boolean isRemoved(Address key) {
    return (state.membership(key).hasRevokedGrant() || banned.contains(key)) && !isHeldByAdmin(key);
  }

  private boolean isHeldByAdmin(Address key) {
    return state.membership(key).grants().stream()
        .anyMatch(grant -> grant.isOpen() && !isJoin(grant));
  }

  /// Whether signed ops prove that a key is retired, removed or awaiting approval, or has lost the
  /// succession for which a lock-out named it. False for an unknown key.
  public boolean isOut(Address key) {
    return isRetired(key) || isRemoved(key) || isWaiting(key) || isSuperseded(key);
  }

  /// Whether a lock-out has named a key, but its old key has got another next key.
  public boolean isSuperseded(Address key) {
    return superseded.contains(key);
  }

  /// Returns those of a group's members that are superseded, or whose successor is a member too.
  /// They get no chat keys, so omitting them hides no reader.
  public List<Address> obsoleteAmong(Set<Address> members) {
    return members.stream()
        .filter(key ->
            isSuperseded(key)
                || people().chain(key).stream()
                    .anyMatch(next -> !next.equals(key) && members.contains(next)))
        .toList();
  }

  public boolean isIn(Address key) {
    return !isRetired(key) && !isRemoved(key) && !isStranger(key);
  }

  /// Whether a key has joined only through links that require approval, and no admin has decided
  /// yet.
  boolean isWaiting(Address key) {
    return wasIn(key) && isStranger(key);
  }

  /// Whether a key is unknown or awaits approval, and is neither retired nor removed.
  public boolean isStranger(Address key) {
    return !isRetired(key) && !isRemoved(key) && !wasAdmitted(key);
  }

  /// Whether a key is or was a member. An applicant is not, since anybody can become one.
  public boolean wasAdmitted(Address key) {
    return state.membership(key).grants().stream()
        .anyMatch(grant -> !requests.contains(grant.seniority().op()));
  }

  /// Whether the roster's ops are known.
  public boolean hasRoster() {
    return state.group() != null;
  }

  public boolean wasAdminAt(Address key, long hlc) {
    return state.membership(key).roleAt(hlc) == Role.ADMIN;
  }

  /// Whether a key is or was a node of the network.
  public boolean wasNode(Address key) {
    return state.limited().values().stream()
        .anyMatch(add -> add.role() == Role.NODE && add.key().equals(key));
  }

  private boolean isJoin(Grant grant) {
    return state.limitedOps().contains(grant.seniority().op());
  }

  /// Whether a key has been a member.
  public boolean wasIn(Address key) {
    return !state.membership(key).grants().isEmpty();
  }

  /// Whether a key has an unrevoked add. It may still be excluded; see [#isOut].
  boolean isListed(Address key) {
    return state.membership(key).isMember();
  }

  /// Whether the last role that admins granted a key is admin. Timestamps are not used, since they
  /// can be forged.
  boolean wasAdmin(Address key) {
    return state.membership(key).grants().stream()
        .filter(grant -> !isJoin(grant))
        .max(Comparator.comparing(Grant::seniority))
        .filter(Grant::isAdmin)
        .isPresent();
  }

  /// Returns all keys that have a successor, ordered by address.
  public List<NewKey> all() {
    return steps().flatMap(step -> newKey(step.old()).stream()).toList();
  }

  /// Returns each key that has a next key, ordered by address.
  private Stream<NewKey> steps() {
    return replacements.keySet().stream().sorted().flatMap(old -> Stream.ofNullable(next(old)));
  }

  public People people() {
    return people;
  }

  /// Returns the keys whose chain of next keys leads to a key.
  public Set<Address> predecessors(Address key) {
    Map<Address, List<NewKey>> byNext = steps().collect(Collectors.groupingBy(NewKey::key));
    return reachable(
        List.of(key), next -> byNext.getOrDefault(next, List.of()).stream().map(NewKey::old));
  }

  /// Follows the next keys of a key to the first one that is in the network.
  public Optional<NewKey> newKey(Address old) {
    NewKey step = next(old);
    for (int steps = 1; step != null && !isIn(step.key()) && steps < Limits.KEY_CHANGES; steps++) {
      step = next(step.key());
    }
    return Optional.ofNullable(step)
        .filter(last -> isIn(last.key()))
        .map(last -> new NewKey(old, last.key(), last.confirmedBy()));
  }

  /// Returns the direct successor of a key, which may itself be excluded by now.
  public Optional<Address> nextKey(Address old) {
    return Optional.ofNullable(people.successors().get(old));
  }

  private @Nullable NewKey next(Address old) {
    return replacements.getOrDefault(old, List.of()).stream()
        .filter(link -> !link.joined().isEmpty())
        .reduce((_, younger) -> younger)
        .filter(link -> link.joined().size() == 1 && isRetired(old))
        .map(link -> {
          Address key = link.joined().iterator().next();
          boolean isOwnLink = link.admin().equals(old) || link.admin().equals(key);
          return new NewKey(old, key, isOwnLink ? null : link.admin());
        })
        .orElse(null);
  }

  /// Returns the keys that have consented to succeed some keys, transitively.
  public Set<Address> followers(Collection<Address> keys) {
    return reachable(keys, this::directFollowers);
  }

  /// Returns the keys that a removal of some keys covers: these, and then their followers.
  public Stream<Address> withFollowers(Collection<Address> keys) {
    return Stream.concat(keys.stream(), followers(keys).stream());
  }

  /// Returns the links by which a removed user could come back with a new key: those that replace
  /// her key or a follower, and those by which these keys or an earlier one have joined. Includes
  /// links that have ended or need approval.
  public Set<Address> linksKnownTo(Address user) {
    List<Address> own = withFollowers(List.of(user)).toList();
    Stream<Address> earlier =
        Stream.concat(named.keySet().stream(), replacements.keySet().stream())
            .filter(old -> followers(List.of(old)).contains(user));
    Stream<Address> joinedBy =
        Stream.concat(own.stream(), earlier)
            .flatMap(key -> state.membership(key).grants().stream())
            .filter(this::isJoin)
            .map(Grant::by);
    Stream<Address> replacing =
        own.stream()
            .flatMap(key -> replacements.getOrDefault(key, List.of()).stream())
            .map(one -> requireNonNull(state.limited().get(one.link())).key());
    return Stream.concat(joinedBy, replacing).collect(Collectors.toSet());
  }

  private Stream<Address> directFollowers(Address old) {
    return Stream.concat(
        named.getOrDefault(old, Set.of()).stream(),
        replacements.getOrDefault(old, List.of()).stream().flatMap(link -> link.joined().stream()));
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

  /// Returns the role that a successor inherits in a group: the one that the old key has, or had
  /// when it left during the lock-out.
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

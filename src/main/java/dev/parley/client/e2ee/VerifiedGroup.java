package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.client.MemberPage.Member;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.groups.History;
import dev.parley.client.http.Results.MemberImpl;
import dev.parley.client.network.KeyChanges;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The state of a group, computed from its signed ops without trusting the node.
///
/// @param state the state, excluding the node of a listed group
/// @param history the ops that the state was computed from
/// @param resolved the basis for resolving later ops incrementally
record VerifiedGroup(GroupState state, History history, ResolvedOps resolved) {

  private static final int MAX_UNAUTHORIZED_JOINS = 1_000;

  static VerifiedGroup of(History history, ResolvedOps earlier) {
    ResolvedOps resolved = earlier.update(history.ops());
    GroupState state = resolved.state().forClients(history.ops());
    if (state.group() == null) {
      throw new UntrustedResponseException("it lacks the op that created the group");
    }
    History kept = withoutUnauthorizedJoins(history, state);
    return new VerifiedGroup(
        state, kept, kept.ops().size() == history.ops().size() ? resolved : ResolvedOps.NONE);
  }

  /// Prunes a flood of unauthorized joins, although a device otherwise keeps ops that the node no
  /// longer lists. That is safe: joins revoke nothing, and the node lists them again if they become
  /// authorized.
  private static History withoutUnauthorizedJoins(History history, GroupState state) {
    Set<Hash> named = new HashSet<>();
    history.ops().forEach(op -> named.addAll(op.prev()));
    Predicate<MemberOp> isUnauthorizedJoin =
        op -> {
          LimitedAdd link =
              op.prev().size() == 1 ? state.limited().get(op.prev().getFirst()) : null;
          return link != null
              && link.ended()
              && link.key().equals(op.author())
              && op.type() == OpType.ADD
              && !state.authorized().contains(op.key())
              && !named.contains(op.key());
        };
    if (history.ops().stream().filter(isUnauthorizedJoin).count() <= MAX_UNAUTHORIZED_JOINS) {
      return history;
    }
    List<MemberOp> kept = history.ops().stream().filter(isUnauthorizedJoin.negate()).toList();
    return new History(kept, history.heads(), history.cursor());
  }

  ChatKind kind() {
    return state.requireGroup().kind();
  }

  String title() {
    return state.requireGroup().title();
  }

  List<Hash> heads() {
    return state.heads();
  }

  SortedSet<Address> members() {
    SortedSet<Address> members = new TreeSet<>();
    state.users().forEach((user, membership) -> addIf(membership.isMember(), user, members));
    return members;
  }

  /// Returns the members, ordered by address, without obsolete keys.
  ///
  /// @param reads the members' read positions, which are not part of the ops
  List<Member> members(Map<Address, @Nullable ReadPosition> reads, KeyChanges keyChanges) {
    Set<Address> members = members();
    keyChanges.obsoleteAmong(members).forEach(members::remove);
    List<Address> admins =
        members.stream()
            .filter(user -> state.membership(user).isAdmin())
            .sorted(
                Comparator.comparing(
                    user -> requireNonNull(state.membership(user).seniorGrant()).seniority()))
            .toList();
    Map<Address, Integer> ranks = new HashMap<>();
    admins.forEach(admin -> ranks.put(admin, ranks.size() + 1));
    Map<Address, Address> makers = new HashMap<>();
    state.limited().values().forEach(link -> makers.putIfAbsent(link.key(), link.maker()));
    return members.stream()
        .map(user -> member(user, makers, ranks.getOrDefault(user, 0), reads.get(user)))
        .toList();
  }

  private Member member(
      Address user, Map<Address, Address> makers, int rank, @Nullable ReadPosition read) {
    Membership its = state.membership(user);
    Grant origin = requireNonNull(its.origin());
    boolean isJoin = state.limitedOps().contains(origin.seniority().op());
    if (state.requireGroup().isListed() && (isJoin || !state.users().containsKey(origin.by()))) {
      // Reports no inviter for a user added by a listed group's open link or by its node.
      return new MemberImpl(user, requireNonNull(its.role()), its.since(), user, null, rank, read);
    }
    Address inviter = isJoin ? makers.get(origin.by()) : null;
    return new MemberImpl(
        user, requireNonNull(its.role()), its.since(), origin.by(), inviter, rank, read);
  }

  private static void addIf(boolean condition, Address user, SortedSet<Address> members) {
    if (condition) {
      members.add(user);
    }
  }

  /// Whether a message's author is authorized to post or, in a channel, to respond.
  boolean accepts(Message message) {
    return message.kind() == kind()
        && state
            .membership(message.author())
            .hasOrHad(state.requireGroup()::maySend, message.hlc());
  }

  /// Whether an author is a member (in a channel: an admin) now, or was one at an HLC timestamp.
  boolean allows(ChatKind kind, Address author, long hlc) {
    return kind == kind() && state.membership(author).hasOrHad(state.requireGroup()::mayWrite, hlc);
  }
}

package dev.parley.client.network;

import static java.util.Objects.requireNonNull;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A purge or an account deletion in the roster.
///
/// @param id the id of the op, by which an admin can undo it
/// @param by the admin, or the user who has deleted her account
/// @param ts the signed time
public record SignedPurge(Hash id, Address by, long ts, boolean isAccountDeletion, Purge scope) {

  /// Returns the purges and account deletions that are in force, ordered by signed time.
  public static List<SignedPurge> inForce(
      List<MemberOp> ops, GroupState state, KeyChanges changes) {
    List<MemberOp> purges =
        ops.stream()
            .filter(op -> op.type() == OpType.PURGE && state.authorized().contains(op.key()))
            .toList();
    Set<Hash> cancelled =
        purges.stream()
            .flatMap(op -> op.terms().ids(Term.CANCELS).stream())
            .collect(Collectors.toSet());
    return Stream.concat(
            purges.stream().map(SignedPurge::ofAdmin), accountDeletions(ops, state, changes))
        .filter(purge -> !cancelled.contains(purge.id) && !purge.scope.isEmpty())
        .sorted(Comparator.comparingLong(SignedPurge::ts).thenComparing(SignedPurge::id))
        .toList();
  }

  private static SignedPurge ofAdmin(MemberOp op) {
    Terms terms = op.terms();
    Purge scope =
        new Purge(
            terms.ids(Term.RECORDS),
            terms.ids(Term.CHATS),
            terms.addresses(Term.AUTHORS),
            terms.has(Term.STRANGERS));
    return new SignedPurge(op.key(), op.author(), op.signed().originTs(), false, scope);
  }

  private static Stream<SignedPurge> accountDeletions(
      List<MemberOp> ops, GroupState state, KeyChanges changes) {
    Map<Hash, MemberOp> byId = new HashMap<>();
    ops.forEach(op -> byId.put(op.key(), op));
    Map<Address, List<Address>> earlier = changes.people().earlierKeys();
    return state.deletionRequests(op -> GroupOp.of(requireNonNull(byId.get(op)))).stream()
        .filter(leave -> !changes.isRetired(leave.author()))
        .map(leave ->
            ofLeave(
                requireNonNull(byId.get(leave.id())),
                earlier.getOrDefault(leave.author(), List.of())));
  }

  private static SignedPurge ofLeave(MemberOp leave, List<Address> earlierKeys) {
    List<Address> keys =
        Stream.concat(Stream.of(leave.author()), earlierKeys.stream().sorted()).toList();
    return new SignedPurge(
        leave.key(),
        leave.author(),
        leave.signed().originTs(),
        true,
        new Purge(List.of(), List.of(), keys, false));
  }

  /// Returns the last signed time at which the records of [Purge#authors] are covered.
  public long until() {
    return isAccountDeletion ? ts + Limits.DELETION_MARGIN_MS : ts;
  }
}

package dev.parley.client.conversation;

import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.People;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The context in which a chat's display and permission rules are evaluated.
///
/// @param self the local user
/// @param peer the other user of a dialog
/// @param group the group's state; while it is unknown, nobody is treated as an admin
/// @param blocked whether the local user has blocked any key of a person
/// @param wasRetired whether a key was retired before an HLC timestamp
public record ChatFacts(
    Address self,
    @Nullable Address peer,
    @Nullable GroupState group,
    Predicate<Address> blocked,
    RosterFacts roster,
    BiPredicate<Address, Long> wasRetired) {

  public static ChatFacts of(
      Address self, Recipient chat, @Nullable GroupState group, Predicate<Address> blocked) {
    return chat instanceof Recipient.Peer peer
        ? ofDialog(self, peer.address(), blocked)
        : ofGroup(self, group, blocked);
  }

  public static ChatFacts ofDialog(Address self, Address peer, Predicate<Address> blocked) {
    return new ChatFacts(self, peer, null, blocked, RosterFacts.NONE, (_, _) -> false);
  }

  public static ChatFacts ofGroup(
      Address self, @Nullable GroupState group, Predicate<Address> blocked) {
    return new ChatFacts(
        self,
        null,
        group == null || group.group() == null ? null : group,
        blocked,
        RosterFacts.NONE,
        (_, _) -> false);
  }

  public ChatFacts with(RosterFacts facts) {
    return new ChatFacts(self, peer, group, blocked, facts, wasRetired);
  }

  public ChatFacts withRetirements(BiPredicate<Address, Long> retirements) {
    return new ChatFacts(self, peer, group, blocked, roster, retirements);
  }

  public People people() {
    return roster.people();
  }

  List<Takedown> purgesOf(Hash id, Address author, long ts) {
    return roster.purges().covering(roster.chat(), id, author, ts);
  }

  /// Whether a record counts, given the standing of its author: blocked, retired, purged or unknown
  /// to the roster. The checks of roles are with the rules of each type of content.
  public boolean counts(Posted record) {
    return Arrays.stream(Circumstance.values()).noneMatch(one -> one.excludes(record, this));
  }

  public boolean isStranger(Address key) {
    return roster.isStranger().test(key);
  }

  public boolean isPurged(Posted record) {
    return !purgesOf(record.id(), record.author(), record.ts()).isEmpty();
  }

  /// Whether a user may take down the texts of another key, as an admin or as its current key.
  boolean mayTakeDown(Address author) {
    return isAdminSince(self, Long.MAX_VALUE) || people().currentKey(author).equals(self);
  }

  public boolean wasAdmin(Address user, long hlc) {
    return group != null && group.membership(user).roleAt(hlc) == Role.ADMIN;
  }

  /// Whether a user is an admin now, and has been one since an HLC timestamp.
  public boolean isAdminSince(Address user, long hlc) {
    return group != null
        && group.membership(user).grants().stream()
            .anyMatch(grant -> grant.isOpen() && grant.isAdmin() && grant.from() <= hlc);
  }

  boolean isMember(Address user) {
    return group == null ? isInDialog(user) : group.membership(user).isMember();
  }

  public boolean wasMember(Address user, long hlc) {
    return group == null ? isInDialog(user) : group.membership(user).roleAt(hlc) != null;
  }

  /// Whether a user may post now, or was allowed to at an HLC timestamp.
  public boolean mayWrite(Address user, long hlc) {
    return group == null
        ? peer == null || isInDialog(user)
        : group.membership(user).hasOrHad(group.requireGroup()::mayWrite, hlc);
  }

  /// Like [#mayWrite], but for reactions and responses, which the readers of a channel may also
  /// send.
  public boolean mayRespond(Address user, long hlc) {
    return group == null
        ? mayWrite(user, hlc)
        : group.membership(user).hasOrHad(group.requireGroup()::maySend, hlc);
  }

  private boolean isInDialog(Address user) {
    return peer != null && (user.equals(self) || user.equals(peer));
  }
}

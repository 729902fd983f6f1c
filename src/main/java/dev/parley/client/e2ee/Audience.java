package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.client.cipher.ByteWriter;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The users who may read a chat's new messages, derived from signed ops and identities. A chat key
/// is bound to a hash of this state, so a change of it forces a key rotation.
///
/// @param readers a dialog's users or a group's members, except those no longer in the network
/// @param hasStrangers whether a listed group has members who are unknown to the roster or await
///   approval. They are not readers.
/// @param admins the readers who are admins of a channel; empty in other chats
/// @param removals see [Removals]; empty in a dialog
/// @param knownOps the removals, and all stored ops whose ancestors are complete
/// @param state the hash to which unshared keys are bound; unknown in a dialog while a public key
///   is missing
/// @param sharedState the hash to which a group's shared keys are bound, which joins do not change
/// @param hasHistory whether new members see earlier messages
/// @param timer a group's disappearing-message timer; zero if it is off, and in a dialog
record Audience(
    Hash chat,
    NavigableSet<Address> readers,
    boolean hasStrangers,
    Set<Address> admins,
    List<Hash> removals,
    Set<Hash> knownOps,
    @Nullable Hash state,
    @Nullable Hash sharedState,
    boolean hasHistory,
    Duration timer) {

  private static final String STATE = "parley/state/1";

  /// @param publicKeys the known public keys of the two users
  static Audience ofDialog(
      Address one, Address other, Map<Address, Bytes> publicKeys, Roster roster) {
    NavigableSet<Address> users = new TreeSet<>(List.of(one, other));
    Hash state = null;
    if (publicKeys.keySet().containsAll(users)) {
      ByteWriter input = ByteWriter.inDomain(STATE).u8(0);
      users.forEach(user -> input.bytes(user).bytes(requireNonNull(publicKeys.get(user))));
      state = input.hash();
    }
    users.removeIf(roster.changes()::isOut);
    return new Audience(
        Ids.dmChat(one, other),
        users,
        false,
        Set.of(),
        List.of(),
        Set.of(),
        state,
        null,
        false,
        Duration.ZERO);
  }

  static Audience ofGroup(Hash chat, List<MemberOp> ops, GroupState group, Roster roster) {
    NavigableSet<Address> readers = new TreeSet<>(group.withoutNode().users().keySet());
    readers.removeIf(user -> !group.membership(user).isMember());
    boolean isListed = group.requireGroup().isListed();
    List<Address> strangers =
        readers.stream()
            .filter(isListed ? roster.changes()::isStranger : roster.changes()::isSuperseded)
            .toList();
    strangers.forEach(readers::remove);
    readers.removeIf(roster.changes()::isOut);
    Set<Address> admins =
        new HashSet<>(group.requireGroup().kind() == ChatKind.CHANNEL ? readers : Set.of());
    admins.removeIf(user -> !group.membership(user).isAdmin());
    // Treats strangers as removed although no op removes them, so that no key that they may hold
    // stays current.
    List<Hash> removals =
        Stream.concat(
                Removals.of(ops, group, roster).stream(), strangers.stream().map(Audience::asId))
            .toList();
    Set<Hash> known =
        Removals.withAllAncestors(Stream.concat(ops.stream(), roster.ops().stream()).toList());
    known.addAll(removals);
    Bytes ids = new ByteWriter().all(removals).toBytes();
    return new Audience(
        chat,
        readers,
        isListed && !strangers.isEmpty(),
        admins,
        removals,
        known,
        ByteWriter.inDomain(STATE).u8(1).all(readers).hash(),
        ByteWriter.inDomain(STATE).u8(2).sized(ids).hash(),
        group.hasHistory(ops),
        group.timer(ops));
  }

  private static Hash asId(Address user) {
    return Hash.of(
        ByteBuffer.allocate(Hash.LENGTH).put(Hash.LENGTH - Address.LENGTH, user.view()).array());
  }

  @Nullable Hash state(boolean isShared) {
    return isShared ? sharedState : state;
  }

  boolean isCurrent(ChatKey key) {
    return key.state().equals(state(key.isShared()));
  }

  /// Whether a user may encrypt with a key on the evidence that this author has used it.
  boolean trusts(Address user, Address author) {
    return (admins.contains(user) ? admins : readers).contains(author);
  }

  /// Returns the ops that are not stored locally, or have missing ancestors.
  List<Hash> unknown(List<Hash> ops) {
    return ops.stream().filter(op -> !knownOps.contains(op)).distinct().toList();
  }
}

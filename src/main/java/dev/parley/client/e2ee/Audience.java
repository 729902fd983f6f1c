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

/**
 * Who may read a chat now, as signed ops and identities prove it.
 *
 * @param readers a dialog's users or a group's members, without those who are out of the network
 * @param hasStrangers whether a listed group has members whom the roster does not know, or who wait
 *     for approval. They are no readers
 * @param admins those of the readers who are admins of a channel; empty in other chats
 * @param removals see {@link Removals}; empty in a dialog
 * @param knownOps the removals, and all ops that the device has with their whole past
 * @param state what a key that is not shared names; null in a dialog while a public key is unknown
 * @param sharedState what a shared key names. A join does not change it. Null in a dialog.
 * @param hasHistory whether new members see earlier messages
 * @param timer that of a group; zero for none, and in a dialog
 */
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

  /**
   * @param publicKeys those of the two users, as far as they are known
   */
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
    List<Address> strangers =
        group.requireGroup().isListed()
            ? readers.stream().filter(roster.changes()::isStranger).toList()
            : List.of();
    strangers.forEach(readers::remove);
    readers.removeIf(roster.changes()::isOut);
    Set<Address> admins =
        new HashSet<>(group.requireGroup().kind() == ChatKind.CHANNEL ? readers : Set.of());
    admins.removeIf(user -> !group.membership(user).isAdmin());
    // No op says that the strangers are out, but no key that they may have must fit.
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
        !strangers.isEmpty(),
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

  /** Whether a user may write with a key because this author has. */
  boolean trusts(Address user, Address author) {
    return (admins.contains(user) ? admins : readers).contains(author);
  }

  /** The ops that the device lacks, or lacks a part of the past of. */
  List<Hash> unknown(List<Hash> ops) {
    return ops.stream().filter(op -> !knownOps.contains(op)).distinct().toList();
  }
}

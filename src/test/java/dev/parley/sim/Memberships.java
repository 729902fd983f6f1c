package dev.parley.sim;

import dev.parley.client.network.KeyChanges;
import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.Query;
import dev.parley.node.store.InlineStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Whether the members that a node shows are what its ops say, replayed from nothing. So nodes with
/// equal ops show equal members.
final class Memberships {

  private static final int ALL = 10_000;

  private Memberships() {}

  static void check(SimMachine machine, SimulationLog chronicle) {
    Map<Hash, List<MemberOp>> groups = new LinkedHashMap<>();
    for (SignedRecord record : StoreSnapshot.records(machine.store(), Domain.MEMBERS, 0)) {
      MemberOp op = (MemberOp) record;
      groups.computeIfAbsent(op.chat(), _ -> new ArrayList<>()).add(op);
    }
    groups.forEach((chat, ops) -> {
      String wanted = shown(ops);
      String found = shown(machine.store(), chat, ops);
      if (!wanted.equals(found)) {
        chronicle.broken(
            String.format(
                Locale.ROOT,
                "%s shows of group %s: %s instead of: %s",
                machine,
                chat.toHex().substring(0, 8),
                found,
                wanted));
      }
    });
  }

  private static String shown(List<MemberOp> ops) {
    TreeMap<Address, Membership> members = members(ops);
    if (members.isEmpty()) {
      return "nobody";
    }
    StringBuilder text = new StringBuilder(GroupState.of(ops).group().title());
    members.forEach((user, its) ->
        text.append(' ').append(user).append(' ').append(its.role()).append(its.since()));
    return text.toString();
  }

  static TreeMap<Address, Membership> members(List<MemberOp> ops) {
    GroupState state = GroupState.of(ops);
    TreeMap<Address, Membership> members = new TreeMap<>(state.users());
    members.values().removeIf(user -> !user.isMember() || isOut(user, state));

    KeyChanges changes = KeyChanges.of(ops, state);
    members.keySet().removeIf(changes::isRetired);
    return members;
  }

  /// A link brings no removed key back into a roster.
  private static boolean isOut(Membership user, GroupState state) {
    return state.group().kind() == ChatKind.NETWORK
        && user.grants().stream().anyMatch(grant -> !grant.isOpen())
        && user.grants().stream()
            .filter(Grant::isOpen)
            .allMatch(grant -> state.limitedOps().contains(grant.seniority().op()));
  }

  private static String shown(InlineStore store, Hash chat, List<MemberOp> ops) {
    TreeMap<Address, Membership> members = members(ops);
    if (members.isEmpty()) {
      return "nobody";
    }
    try {
      Query.Members query = new Query.Members(members.firstKey(), chat, ALL, null);
      MembersPage page = store.answer(query);
      StringBuilder text = new StringBuilder(page.title());
      for (MembersPage.Member member : page.members()) {
        text.append(' ').append(member.address()).append(' ').append(member.role());
        text.append(member.since());
      }
      return text.toString();
    } catch (RuntimeException e) {
      return e.toString();
    }
  }
}

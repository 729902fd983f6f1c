package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.Grant;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.LimitedAdd;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Membership;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Who has let whom into a network. It is computed from the roster's ops, because the node's lists
 * have neither former members nor revoked links.
 */
final class InviteTree {

  private final GroupState state;

  /** The people by the person, node and link that let them in. */
  private final Map<Address, List<Address>> invited = new HashMap<>();

  /**
   * @param spared the tree ends at these people, and does not contain them
   */
  InviteTree(List<MemberOp> ops, Collection<Address> spared) {
    state = GroupState.of(ops);
    Map<Hash, MemberOp> byId = new HashMap<>();
    ops.forEach(op -> byId.put(op.key(), op));
    state
        .users()
        .forEach(
            (person, membership) -> {
              if (!spared.contains(person)) {
                grants(membership).forEach(grant -> add(person, byId.get(grant.place().op())));
              }
            });
  }

  /** Adding somebody who is in already is no invitation, so only a member's origin counts. */
  private static List<Grant> grants(Membership membership) {
    return membership.isMember() ? List.of(membership.origin()) : membership.grants();
  }

  private void add(Address person, MemberOp op) {
    List<Address> inviters = new ArrayList<>(List.of(op.author()));
    if (state.limitedOps().contains(op.key())) {
      LimitedAdd link = state.limited().get(op.prev().get(0));
      inviters.addAll(link.makers());
    }
    inviters.forEach(by -> invited.computeIfAbsent(by, key -> new ArrayList<>()).add(person));
  }

  /** These keys, the people whom they let in, those whom these let in, and so on. */
  Set<Address> from(Collection<Address> keys) {
    Set<Address> found = new LinkedHashSet<>(keys);
    for (Deque<Address> open = new ArrayDeque<>(found); !open.isEmpty(); ) {
      invited.getOrDefault(open.pop(), List.of()).stream().filter(found::add).forEach(open::add);
    }
    return found;
  }

  /** Those of the keys who are in the network now. Admins are last: removing one may be refused. */
  List<Address> present(Collection<Address> keys) {
    return keys.stream()
        .filter(key -> state.membership(key).isMember())
        .sorted(Comparator.comparing(key -> state.membership(key).isAdmin()))
        .toList();
  }
}

package dev.parley.host;

import static dev.parley.client.Procedures.await;

import dev.parley.client.GroupClient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.node.bus.RosterStatus;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reconciles the members of the application's groups with its own lists. The methods block.
final class GroupMembers {

  private final ChatClientImpl application;
  private final KeyDerivation keys;
  private final Roster roster;

  GroupMembers(ChatClientImpl application, KeyDerivation keys, Roster roster) {
    this.application = application;
    this.keys = keys;
    this.roster = roster;
  }

  /// Applies all that it can before it fails for an unknown id, so that no removal is delayed.
  void set(Hash group, Map<String, Role> members) {
    List<String> ids = List.copyOf(members.keySet());
    List<Address> users = ids.stream().map(id -> keys.user(id).address()).toList();
    List<RosterStatus> statuses = roster.awaitStatusesOf(users);
    Map<Address, Role> wanted = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      if (statuses.get(i).isPerson()) {
        wanted.put(users.get(i), members.get(ids.get(i)));
      } else if (statuses.get(i) == RosterStatus.STRANGER) {
        unknown.add(ids.get(i));
      }
    }
    reconcile(group, wanted);
    if (!unknown.isEmpty()) {
      throw Accounts.unknown(unknown);
    }
  }

  /// Removes before it adds, which makes room in a full group. Each add grants the history's keys.
  private void reconcile(Hash group, Map<Address, Role> wanted) {
    GroupClient groups = application.groups();
    GroupState state = await(application.encrypted().readGroup(group));
    state
        .users()
        .forEach((user, membership) -> {
          if (membership.isMember()
              && !wanted.containsKey(user)
              && !user.equals(application.address())) {
            await(groups.remove(group, user));
          }
        });
    wanted.forEach((user, role) -> {
      if (state.membership(user).role() != role) {
        await(groups.add(group, user, role));
      }
    });
  }
}

package dev.parley.node.store.inbox;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Group;
import java.util.Collection;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.rocksdb.RocksIterator;

/// Finds a user's co-members: the current members of the groups that the user has accepted and is
/// in, and the current and former members of the user's private network. Channels don't count.
/// Strangers can't make it read more groups, since only the user can accept one.
public final class CoMembers {

  /// The maximum number of accepted groups and channels to search, the latest joined first.
  static final int MAX_GROUPS = 256;

  /// The maximum number of members that are listed for one user.
  private static final int MAX_LISTED = 10_000;

  private final Database database;
  private final GroupRows groups;
  private final InboxChats chats;
  private final Rejoining rejoining;

  public CoMembers(Database database, GroupRows groups) {
    this.database = database;
    this.groups = groups;
    this.chats = new InboxChats(database);
    this.rejoining = new Rejoining(database, groups);
  }

  /// Those of the candidates who are co-members of `user`.
  Set<Address> among(Collection<Address> candidates, Address user) {
    Set<Address> found = new HashSet<>();
    if (candidates.isEmpty()) {
      return found;
    }
    NavigableSet<Address> sorted = new TreeSet<>(candidates);
    Hash network = database.options().network();
    if (network != null && groups.member(network, user).isMember()) {
      // Former members count too: a chat must not become a message request when the person who has
      // started it leaves or changes keys.
      sorted.stream()
          .filter(key -> !groups.member(network, key).equals(MemberRow.STRANGER))
          .forEach(found::add);
    }
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      for (Hash chat : chats.acceptedGroups(user, MAX_GROUPS)) {
        if (counts(chat, user)) {
          addMembers(rows, chat, sorted, found);
        }
      }
    }
    return found;
  }

  /// The user's co-members by groups; of very many, those of the latest joined groups.
  public Set<Address> inGroups(Address user) {
    Set<Address> found = new HashSet<>();
    int left = MAX_LISTED;
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      for (Hash chat : chats.acceptedGroups(user, MAX_GROUPS)) {
        if (!counts(chat, user)) {
          continue;
        }
        byte[] prefix = GroupKeys.prefix(chat, GroupKeys.MEMBER);
        rows.seek(prefix);
        for (; left > 0 && rows.isValid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
          left--;
          if (MemberRow.isMember(rows.value())) {
            found.add(GroupKeys.userOf(rows.key()));
          }
        }
      }
    }
    return found;
  }

  /// Whether the members of a chat that the user is in are co-members of the user.
  public boolean areIn(Hash chat, Address user) {
    return chats.isAccepted(user, chat) && counts(chat, user);
  }

  private boolean counts(Hash accepted, Address user) {
    Group group = groups.group(accepted);
    return group != null
        && group.kind() == ChatKind.GROUP
        && !rejoining.isUnaccepted(user, accepted);
  }

  /// Adds the candidates who are members of a group. Each seek skips the members before the next
  /// candidate, and each row skips the candidates before it. So many strangers cost little in a
  /// small group, and a large group costs at most one seek for each candidate.
  private static void addMembers(
      RocksIterator rows, Hash chat, NavigableSet<Address> candidates, Set<Address> found) {
    byte[] prefix = GroupKeys.prefix(chat, GroupKeys.MEMBER);
    Address next = candidates.first();
    while (next != null) {
      rows.seek(GroupKeys.member(chat, next));
      if (!rows.isValid() || !Keys.startsWith(rows.key(), prefix)) {
        return;
      }
      Address member = GroupKeys.userOf(rows.key());
      if (candidates.contains(member) && MemberRow.isMember(rows.value())) {
        found.add(member);
      }
      next = candidates.higher(member);
    }
  }
}

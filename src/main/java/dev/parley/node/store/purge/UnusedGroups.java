package dev.parley.node.store.purge;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Query;
import dev.parley.node.bus.Storage;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Finds the groups that a key has created and in which no other person of the network has written,
/// read or signed an op, so that an admin can name them in a purge. The response depends on what
/// this node has received, which is why no purge covers such groups by itself. For one query.
public final class UnusedGroups {

  /// A page ends after the group in which it has looked at this many chats and members.
  private static final int MAX_VISITED = 10_000;

  private final Database database;
  private final PurgeFilter purged;
  private final GroupRows groups;
  private final @Nullable Hash roster;
  private int visited;

  public UnusedGroups(Database database, PurgeFilter purged) {
    this.database = database;
    this.purged = purged;
    this.groups = new GroupRows(database);
    this.roster = new RosterRows(database).id();
  }

  /// Returns a page of a creator's unused groups; empty at a node that is not private.
  public Storage.Groups page(Query.UnusedGroups asked) {
    List<Storage.Group> found = new ArrayList<>();
    if (roster == null) {
      return new Storage.Groups(found, null);
    }
    Address creator = asked.creator();
    // Scan the creator's accepted chats, since signing a create op accepts the chat.
    byte[] prefix = InboxKeys.prefix(creator, InboxKeys.ACCEPTED);
    Hash last = asked.after();
    try (RocksIterator rows = database.scan(Column.USER_INBOX)) {
      rows.seek(last == null ? prefix : InboxKeys.accepted(creator, last));
      for (; rows.isValid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
        Hash chat = InboxKeys.chatOf(rows.key());
        if (chat.equals(last)) {
          continue;
        }
        if (found.size() == asked.limit() || visited++ >= MAX_VISITED) {
          return new Storage.Groups(found, last);
        }
        last = chat;
        MemberOp create = purged.create(chat);
        if (create != null && create.author().equals(creator) && isUnused(create)) {
          found.add(new Storage.Group(chat, create.kind(), create.nonce()));
        }
      }
    }
    return new Storage.Groups(found, null);
  }

  private boolean isUnused(MemberOp create) {
    Hash chat = create.chat();
    // While a group waits for a replay, its rows may lack members.
    boolean isReplaying = database.get(Column.REPLAYS, chat.view()) != null;
    if (chat.equals(roster) || isReplaying || purged.covers(create)) {
      return false;
    }
    for (Iterator<Address> users = groups.users(chat).iterator(); users.hasNext(); visited++) {
      Address user = users.next();
      if (!user.equals(create.author())
          && database.get(Column.USER_INBOX, InboxKeys.accepted(user, chat)) != null
          && groups.role(requireNonNull(roster), user) != null) {
        return false;
      }
    }
    return true;
  }
}

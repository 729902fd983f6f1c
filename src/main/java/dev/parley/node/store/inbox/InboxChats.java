package dev.parley.node.store.inbox;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.rocksdb.RocksIterator;

/// Reads which chats are in a user's inbox, the newest ones if there are very many.
public final class InboxChats {

  public static final int MAX_GROUPS = 10_000;

  /// The maximum number of dialogs or requests to read, since strangers can create any number of
  /// them.
  public static final int MAX_DIALOGS = 1_000;

  private interface Row {
    void read(Hash chat, byte[] value);
  }

  private final Database database;

  public InboxChats(Database database) {
    this.database = database;
  }

  /// The groups and channels of which the user is a member.
  public Set<Hash> groups(Address user) {
    Set<Hash> groups = new HashSet<>();
    read(user, InboxKeys.GROUPS, MAX_GROUPS, (chat, _) -> groups.add(chat));
    read(
        user,
        InboxKeys.REQUESTS,
        MAX_DIALOGS,
        (chat, value) -> {
          if (value.length == Keys.HLC) {
            groups.add(chat);
          }
        });
    return groups;
  }

  /// The groups and channels that the user has accepted and is in, the latest joined first.
  public List<Hash> acceptedGroups(Address user, int limit) {
    List<Hash> groups = new ArrayList<>();
    read(user, InboxKeys.GROUPS, limit, (chat, _) -> groups.add(chat));
    return groups;
  }

  /// The dialogs of a user, each with its other user.
  ///
  /// @param list [InboxKeys#DIALOGS] or [InboxKeys#REQUESTS]
  public Map<Hash, Address> dialogs(Address user, byte list) {
    Map<Hash, Address> dialogs = new HashMap<>();
    read(
        user,
        list,
        MAX_DIALOGS,
        (chat, value) -> {
          if (value.length == Address.LENGTH) {
            dialogs.put(chat, Address.of(value));
          }
        });
    return dialogs;
  }

  private void read(Address user, byte list, int limit, Row row) {
    byte[] prefix = InboxKeys.prefix(user, list);
    try (RocksIterator rows = database.scan(Column.USER_INBOX)) {
      rows.seek(prefix);
      for (int i = 0; i < limit && rows.isValid(); i++, rows.next()) {
        byte[] key = rows.key();
        if (!Keys.startsWith(key, prefix)) {
          return;
        }
        row.read(InboxKeys.chatOf(key), rows.value());
      }
    }
  }

  public boolean isAccepted(Address user, Hash chat) {
    return database.get(Column.USER_INBOX, InboxKeys.accepted(user, chat)) != null;
  }
}

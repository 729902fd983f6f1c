package dev.parley.node.store.group;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.Tag;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.Domain;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Collects the arrivals that a change of a group causes, to write them atomically with the change.
/// They cover the ops listed for clients, the users whose role changed, and the messages that
/// arrived before the op that allows their author to write.
final class GroupArrivals {

  /// How many of the group's newest messages are searched for ones that have become visible.
  private static final int MAX_EARLY = 256;

  private record Change(MemberRow before, MemberRow now) {}

  private final Map<Address, Change> members = new LinkedHashMap<>();

  /// The listed ops with their targets.
  private final Map<Hash, Address> ops = new LinkedHashMap<>();

  void member(Address user, MemberRow before, MemberRow now) {
    members.put(user, new Change(before, now));
  }

  /// Adds an op that is listed for clients.
  void listed(Hash op, Address target) {
    ops.put(op, target);
  }

  /// Adds the arrivals to a batch, before the rows of the members change.
  ///
  /// @param cause the op to report to users whose role changed but who are not the target of a
  ///   listed op
  void addTo(Batch batch, Database database, Hash chat, Group group, Hash cause)
      throws RocksDBException {
    // A removed member gets the removal event first, and no later events of the group.
    notifyRoleChanges(batch, cause, false);
    for (Map.Entry<Hash, Address> op : ops.entrySet()) {
      batch.arrived(Domain.MEMBERS, op.getKey(), Tag.user(op.getValue()), Tag.group(chat));
    }
    notifyRoleChanges(batch, cause, true);
    // Skips users who could already write: all their messages were visible.
    members.values().removeIf(change -> group.maySend(change.before().role()));
    if (!members.isEmpty()) {
      for (Hash message : newlyVisibleMessages(database, chat, group)) {
        batch.arrived(Domain.MESSAGES, message, Tag.group(chat), Tag.NONE);
      }
    }
  }

  /// Notifies users whose role changed as a side effect of ops about other users.
  private void notifyRoleChanges(Batch batch, Hash cause, boolean areMembers)
      throws RocksDBException {
    for (Map.Entry<Address, Change> member : members.entrySet()) {
      Role now = member.getValue().now().role();
      boolean isChanged = now != member.getValue().before().role();
      if (isChanged && areMembers == (now != null) && !ops.containsValue(member.getKey())) {
        batch.arrived(Domain.MEMBERS, cause, Tag.user(member.getKey()), Tag.NONE);
      }
    }
  }

  /// The messages that this change makes visible, oldest first.
  private List<Hash> newlyVisibleMessages(Database database, Hash chat, Group group) {
    List<Hash> early = new ArrayList<>();
    byte[] keyPrefix = MessageKeys.group(chat);
    try (RocksIterator rows = database.within(Column.MESSAGES);
        Visibility before = Visibility.of(database, group, chat)) {
      rows.seekForPrev(MessageKeys.end(keyPrefix));
      for (int i = 0; i < MAX_EARLY && rows.isValid(); i++, rows.prev()) {
        byte[] key = rows.key();
        if (!Keys.startsWith(key, keyPrefix)) {
          break;
        }
        byte[] value = rows.value();
        Change author = members.get(MessageValue.author(value));
        if (author != null
            && MessageValue.kind(value) == group.kind()
            && mayHaveWritten(group, author.now(), MessageKeys.hlcOf(key))
            && !before.allows(key, value)) {
          early.add(MessageKeys.idOf(key));
        }
      }
    }
    return early.reversed();
  }

  private static boolean mayHaveWritten(Group group, MemberRow author, long hlc) {
    return author.membership() == null
        ? group.maySend(author.role())
        : author.membership().hasOrHad(group::maySend, hlc);
  }
}

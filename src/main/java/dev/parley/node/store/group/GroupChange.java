package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DeferredMessages;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Buffers the changes that one op makes to a group, and writes them only when all are known.
final class GroupChange {

  private final Database database;
  private final GroupRows rows;
  private final Batch batch;
  private final InboxRows inbox;
  private final RosterTracker roster;
  private final Hash chat;
  private final Map<Address, Membership> members = new LinkedHashMap<>();
  private final Map<Hash, LimitedAdd> limited = new HashMap<>();
  private final Map<Bytes, byte[]> others = new HashMap<>();
  private final Map<Hash, Address> listed = new LinkedHashMap<>();
  private boolean removes;
  private boolean hasMoreToRelease;

  GroupChange(Database database, Batch batch, InboxRows inbox, RosterTracker roster, Hash chat) {
    this.database = database;
    this.rows = new GroupRows(database);
    this.batch = batch;
    this.inbox = inbox;
    this.roster = roster;
    this.chat = chat;
  }

  /// A user's membership with the changes so far; null if it has too many grants for a row.
  @Nullable Membership membership(Address user) {
    return members.containsKey(user) ? members.get(user) : rows.member(chat, user).membership();
  }

  void membership(Address user, List<Grant> grants) {
    members.put(user, new Membership(grants));
  }

  void limited(LimitedAdd add) {
    limited.put(add.id(), add);
  }

  void rows(Map<Bytes, byte[]> more) {
    others.putAll(more);
  }

  void putPosition(Hash op, OpPosition opPosition) {
    others.put(Bytes.of(GroupKeys.opPosition(chat, op)), opPosition.encode());
  }

  /// Lists an op for clients, after those that were listed before.
  void list(GroupOp op) {
    listed.put(op.id(), op.target());
  }

  /// Records immediately that an op waits for a missing ancestor; these rows depend on nothing
  /// else.
  void recordMissingAncestor(Hash op, Hash missing) throws RocksDBException {
    replace(Map.of(), GroupRows.rowsOfWaiting(chat, op, missing));
  }

  /// @param group the group's new row, but with the old number of members
  void write(GroupRow group, Hash cause) throws RocksDBException {
    GroupArrivals arrivals = new GroupArrivals();
    DeferredMessages.Release release =
        new DeferredMessages(database, batch).release(chat, group.group());
    int count = group.members();
    for (Map.Entry<Address, Membership> user : members.entrySet()) {
      MemberRow before = rows.member(chat, user.getKey());
      MemberRow after = MemberRow.of(user.getValue());
      replace(
          GroupRows.rowsOf(chat, user.getKey(), requireNonNull(before.membership())),
          GroupRows.rowsOf(chat, user.getKey(), user.getValue()));
      if (group.group().kind() != ChatKind.NETWORK) {
        inbox.member(chat, user.getKey(), before.since(), after.since());
        new FileRows(database).roleChanged(batch, chat, user.getKey());
      }
      arrivals.member(user.getKey(), before, after);
      release.add(user.getKey(), after.role(), user.getValue().roleChanges());
      roster.membershipChanged(chat, user.getKey());
      count += (after.isMember() ? 1 : 0) - (before.isMember() ? 1 : 0);
      removes |= before.isMember() && !after.isMember() || before.isAdmin() && !after.isAdmin();
    }
    for (LimitedAdd add : limited.values()) {
      LimitedAdd before = rows.limited(chat, add.key(), add.id());
      replace(
          before == null ? Map.of() : GroupRows.rowsOf(chat, before), GroupRows.rowsOf(chat, add));
      removes |= add.role() == Role.NODE && !add.isOpen();
    }
    replace(Map.of(), others);
    long number = rows.lastListed(chat);
    for (Map.Entry<Hash, Address> op : listed.entrySet()) {
      batch.put(Column.MEMBERS, GroupKeys.listed(chat, ++number), op.getKey().view());
      arrivals.listed(op.getKey(), op.getValue());
    }
    batch.put(
        Column.MEMBERS,
        GroupKeys.prefix(chat, GroupKeys.LAST_LISTED),
        ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    batch.put(Column.CHATS_META, chat.view(), group.withMembers(count).encode());
    arrivals.addTo(batch, database, chat, group.group(), cause);
    roster.changed(chat, removes);
    hasMoreToRelease = release.isFull();
  }

  /// Whether the written change may have authorized more deferred messages than it has released.
  boolean hasMoreToRelease() {
    return hasMoreToRelease;
  }

  private void replace(Map<Bytes, byte[]> old, Map<Bytes, byte[]> next) throws RocksDBException {
    for (Bytes key : old.keySet()) {
      if (!next.containsKey(key)) {
        batch.delete(Column.MEMBERS, key.view());
      }
    }
    for (Map.Entry<Bytes, byte[]> row : next.entrySet()) {
      if (!Arrays.equals(row.getValue(), old.get(row.getKey()))) {
        batch.put(Column.MEMBERS, row.getKey().view(), row.getValue());
      }
    }
  }
}

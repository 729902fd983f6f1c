package dev.parley.node.store.integrity;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.GroupReplay;
import dev.parley.node.store.group.GroupTooLargeException;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.retention.IndexedMessage;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DeferredMessages;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.records.MemberOp;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Replays every group and compares the result with its derived rows, in both directions.
final class GroupVerifier {

  private final Database database;
  private final GroupRows rows;
  private final Verifier verifier;
  private @Nullable Hash chat;

  GroupVerifier(Database database, Verifier verifier) {
    this.database = database;
    this.rows = new GroupRows(database);
    this.verifier = verifier;
  }

  void run() {
    verifier.each(Column.MEMBERS, this::row);
    finishGroup();
    verifier.each(Column.CHATS_META, (key, _) -> group(key));
    verifier.each(Column.USER_INBOX, this::inbox);
  }

  private void row(byte[] key, byte[] value) {
    if (chat == null || !Keys.startsWith(key, chat.view())) {
      finishGroup();
      chat = Keys.hash(key, 0);
    }
    switch (key[GroupKeys.FORM]) {
      case GroupKeys.OP -> op(key, value);
      case GroupKeys.MEMBER -> member(key, MemberRow.decode(value));
      case GroupKeys.LISTED -> {
        OpPosition opPosition = rows.opPosition(chat, Hash.of(value));
        verifier.expect(opPosition != null, Column.MEMBERS, key, "is not of a listed op");
        verifier.expect(
            GroupKeys.numberOf(key) <= rows.lastListed(chat),
            Column.MEMBERS,
            key,
            "is after the last number");
      }
      case GroupKeys.LAST_LISTED ->
          verifier.expect(
              key.length == GroupKeys.FORM + 1 && value.length == Long.BYTES,
              Column.MEMBERS,
              key,
              "has a wrong length");
      case GroupKeys.DEFERRED -> deferred(key, value);
      default -> {
        if (!GroupKeys.isReplayed(key[GroupKeys.FORM])) {
          index(key, value);
        }
      }
    }
  }

  private void deferred(byte[] key, byte[] value) {
    IndexedMessage held = IndexedMessage.find(database, GroupKeys.opOf(key));
    verifier.expect(
        held != null
            && Arrays.equals(key, DeferredMessages.keyOf(held.message()))
            && value.length == 0,
        Column.MEMBERS,
        key,
        "is not the row of a deferred message");
  }

  private void index(byte[] key, byte[] value) {
    MemberOp op = rows.op(requireNonNull(chat), GroupKeys.opOf(key));
    boolean isOfOp =
        op != null
            && GroupKeys.indexOf(chat, GroupOp.of(op)).stream()
                .anyMatch(own -> Arrays.equals(own, key));
    verifier.expect(
        isOfOp && value.length == 0, Column.MEMBERS, key, "is not an index row of an op");
  }

  private void op(byte[] key, byte[] value) {
    MemberOp op = GroupRows.decode(value);
    boolean inPlace = Arrays.equals(key, GroupKeys.op(op.chat(), op.key()));
    verifier.expect(inPlace, Column.MEMBERS, key, "is under the wrong key");
    for (byte[] index : GroupKeys.indexOf(op.chat(), GroupOp.of(op))) {
      verifier.expect(
          database.get(Column.MEMBERS, index) != null,
          Column.MEMBERS,
          key,
          "is not in the group's index");
    }
    verifier.record(op, Column.MEMBERS, key, op.chat().view());
  }

  private void member(byte[] key, MemberRow member) {
    Group group = rows.group(requireNonNull(chat));
    if (member.isMember() && (group == null || group.kind() != ChatKind.NETWORK)) {
      Address user = GroupKeys.userOf(key);
      byte[] row = verifier.inboxRow(user, InboxKeys.GROUPS, member.since(), chat);
      verifier.expect(
          Arrays.equals(database.get(Column.USER_INBOX, row), InboxKeys.since(member.since())),
          Column.MEMBERS,
          key,
          "is not in the inbox of its user");
    }
  }

  /// Checks only that the group has ops. If it has, its row was already compared with the replay.
  private void group(byte[] key) {
    byte[] prefix = GroupKeys.prefix(Hash.of(key), GroupKeys.OP);
    try (RocksIterator ops = database.within(Column.MEMBERS)) {
      ops.seek(prefix);
      verifier.expect(
          ops.isValid() && Keys.startsWith(ops.key(), prefix),
          Column.CHATS_META,
          key,
          "has no ops");
    }
  }

  private void finishGroup() {
    if (chat == null || database.get(Column.REPLAYS, chat.view()) != null) {
      return; // The node replays these itself.
    }
    try {
      for (GroupReplay.Change row : GroupReplay.of(database, chat)) {
        verifier.expect(
            row.isAboutWaiting() || row.column() == Column.REPLAYS,
            row.column(),
            row.key(),
            "is not what the group's ops lead to");
      }
    } catch (GroupTooLargeException _) {
      // The group is too large to verify with this heap.
    } catch (RuntimeException e) {
      verifier.report(Column.MEMBERS, chat.view(), "cannot be replayed: " + e.getMessage());
    }
  }

  /// Whether an inbox row with this value is one of a group.
  static boolean isGroup(byte[] inboxValue) {
    return inboxValue.length == Keys.HLC;
  }

  private void inbox(byte[] key, byte[] value) {
    if (InboxKeys.listOf(key) == InboxKeys.ACCEPTED || !isGroup(value)) {
      return;
    }
    Address user = Keys.address(key, 0);
    Hash group = InboxKeys.chatOf(key);
    long since = rows.member(group, user).since();
    verifier.expect(
        since != 0
            && since == Keys.longAt(value, 0)
            && Arrays.equals(key, verifier.inboxRow(user, InboxKeys.GROUPS, since, group)),
        Column.USER_INBOX,
        key,
        "does not match the membership of its user");
  }
}

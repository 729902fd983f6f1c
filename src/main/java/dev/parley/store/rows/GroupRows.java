package dev.parley.store.rows;

import dev.parley.base.Malformed;
import dev.parley.bus.Refusal;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Grant;
import dev.parley.protocol.Group;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Membership;
import dev.parley.protocol.RecordCodec;
import dev.parley.protocol.Role;
import dev.parley.store.db.Database;
import dev.parley.store.db.RefusedQuery;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.rocksdb.RocksIterator;

/** Reads the rows of groups: their state, the roles of their users, and their ops. */
public final class GroupRows {

  private final Database database;

  public GroupRows(Database database) {
    this.database = database;
  }

  /** The group, null if it has no Create. */
  public Group group(Hash chat) {
    GroupRow row = row(chat);
    return row == null ? null : row.group();
  }

  /** The group with its heads, null if it has no Create. */
  public GroupRow row(Hash chat) {
    byte[] value = database.get(Column.CHATS_META, chat.view());
    return value == null ? null : GroupRow.of(value);
  }

  /** The group, if {@code reader} is a member. A missing group gives the same refusal. */
  public GroupRow requireMember(Hash chat, Address reader) {
    GroupRow group = row(chat);
    if (group == null || !member(chat, reader).isMember()) {
      throw new RefusedQuery(Refusal.NOT_MEMBER, "not a member of this group");
    }
    return group;
  }

  /** A user's current role, with the grants that it is based on. */
  public MemberRow member(Hash chat, Address user) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.member(chat, user));
    return value == null ? MemberRow.STRANGER : MemberRow.decode(value);
  }

  /** A user's current role, null for a non-member. It does not decode the grants. */
  public Role role(Hash chat, Address user) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.member(chat, user));
    return value == null ? null : MemberRow.role(value[0]);
  }

  /** The role at {@code hlc}, null for a non-member. The caller owns the iterator. */
  static Role roleAt(RocksIterator rows, Hash chat, Address user, long hlc) {
    byte[] target = GroupKeys.standing(chat, user, hlc);
    rows.seekForPrev(target);
    if (!rows.isValid()) {
      return null;
    }
    byte[] key = rows.key();
    int userEnd = target.length - 8;
    boolean found =
        key.length == target.length && Arrays.equals(key, 0, userEnd, target, 0, userEnd);
    if (!found) {
      return null;
    }
    byte[] value = rows.value();
    if (value.length != 1) {
      throw new Malformed("standing", "must be one byte");
    }
    return MemberRow.role(value[0]);
  }

  /** The position of an op, null if the op or one of its ancestors is missing. */
  public OpPlace place(Hash chat, Hash op) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.place(chat, op));
    return value == null ? null : OpPlace.of(value);
  }

  /** An op, null if it is not stored. */
  public MemberOp op(Hash chat, Hash id) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.op(chat, id));
    return value == null ? null : decode(value);
  }

  public static MemberOp decode(byte[] op) {
    return (MemberOp) RecordCodec.decode(Domain.MEMBERS, op);
  }

  /** All rows that are derived from one user's membership. */
  public static Map<Bytes, byte[]> rowsOf(Hash chat, Address user, Membership membership) {
    Map<Bytes, byte[]> rows = new HashMap<>();
    if (membership.grants().isEmpty()) {
      return rows;
    }
    MemberRow row = MemberRow.of(membership);
    rows.put(Bytes.of(GroupKeys.member(chat, user)), row.encode());
    for (Membership.Standing standing : membership.standings()) {
      byte[] role = {(byte) (standing.role() == null ? -1 : standing.role().ordinal())};
      rows.put(Bytes.of(GroupKeys.standing(chat, user, standing.from())), role);
    }
    if (row.rank() != null) {
      rows.put(Bytes.of(GroupKeys.seniority(chat, GroupKeys.ADMIN, row.rank())), user.view());
    }
    for (Grant grant : membership.grants()) {
      if (grant.power() && !grant.isOpen()) {
        rows.put(Bytes.of(GroupKeys.seniority(chat, GroupKeys.LEFT, grant.place())), user.view());
      }
    }
    return rows;
  }
}

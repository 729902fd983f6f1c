package dev.parley.node.store.rows;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.Seniority;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Keys of the members column: `chat[32] form[1]`, followed by fields that depend on the form. Only
/// ops are records. All other rows are derived from them.
public final class GroupKeys {

  /// `op_id[32]` to the encoded op.
  public static final byte OP = 0;

  /// `op_id[32]` to the [OpPosition] of an op that is listed for clients.
  public static final byte OP_POSITION = 1;

  /// `missing[32] op_id[32]`: an op that may be authorized waits for a missing ancestor.
  public static final byte WAITING = 2;

  /// `user[20]` to the [MemberRow] of everybody who was ever a member.
  public static final byte MEMBER = 3;

  /// `user[20] time[8]` to the user's role from then on.
  static final byte ROLE_CHANGE = 4;

  /// `depth[4] op_id[32]` to an admin, by seniority.
  public static final byte ADMIN = 5;

  /// `depth[4] op_id[32]` to a former admin who has left, but whose authority has no terminator
  /// yet.
  public static final byte LEFT = 6;

  /// `number[8]` to the id of an op that matters to clients, in the order of arrival.
  public static final byte LISTED = 7;

  /// `key[20] op_id[32]` to the [LimitedRow] of an invitation or a node.
  public static final byte LIMITED = 8;

  /// `add_id[32] op_id[32]` of a limited op that this Add authorizes, to its target.
  static final byte ADDED = 9;

  /// `maker[20] key[20] op_id[32]`: an invitation by its author, and by its inviter.
  static final byte MADE = 10;

  /// `key[20] op_id[32]`: an Add as node that is not revoked.
  static final byte NODE = 11;

  /// `depth[4] op_id[32]` to the terms of an authorized configure in a roster.
  static final byte CONFIGURE = 12;

  /// `depth[4] op_id[32]`: an authorized purge in a roster.
  static final byte PURGE = 13;

  /// `op_id[32]` to the ancestor that the op waits for: the reverse of [#WAITING].
  public static final byte BLOCKED = 14;

  /// A single row with the last sequence number of [#LISTED]. Numbers are never reused.
  public static final byte LAST_LISTED = 15;

  // In the next four forms each row follows from one op alone, so a replay changes none of them.

  /// `op_id[32]`: the Creates.
  public static final byte CREATE = 16;

  /// `author[20] gives_up[1] op_id[32]`: all other ops.
  static final byte AUTHOR = 17;

  /// `named[32] author[20] op_id[32]`: an op that gives up a role, by each op that it references.
  static final byte NAMED = 18;

  /// `author[20] successor[20] op_id[32]`: a leave that names a successor.
  static final byte SUCCESSOR = 19;

  /// `replaced[20] op_id[32]`: an admin's authorized invitation in a roster that replaces a key.
  /// Unlike the four forms before it, a replay changes these rows.
  public static final byte REPLACED = 20;

  /// `op_id[32]`: an admin's authorized invitation in a roster whose invitees need approval.
  public static final byte APPROVAL = 21;

  /// `target[20] op_id[32]`: a removal in force that also revokes unseen joins.
  public static final byte BAN = 22;

  /// `target[20] op_id[32]`: an Add of a person in a roster, whether authorized or not.
  static final byte ROSTER_ADD = 23;

  /// `old[20] link_id[32] new[20] op_id[32]`: an authorized join with a valid consent, by a link
  /// that replaces a key. A replay changes these rows, and those of the next two forms.
  public static final byte SUCCESSION = 24;

  /// `~hlc[8] op_id[32]`: a roster's requests for account deletion, newest first.
  public static final byte DELETION = 25;

  /// `new[20] old[20] op_id[32]`: the reverse of [#SUCCESSION].
  public static final byte PREDECESSOR = 26;

  /// `successor[20] author[20] op_id[32]`: the reverse of [#SUCCESSOR].
  static final byte NAMED_SUCCESSOR = 27;

  /// `author[20] hlc[8] msg_id[32]`: see [DeferredMessages].
  public static final byte DEFERRED = 28;

  public static final int FORM = Hash.LENGTH;

  private static final int BODY = FORM + 1;

  private GroupKeys() {}

  public static byte[] op(Hash chat, Hash id) {
    return key(chat, OP, Hash.LENGTH).put(id.view()).array();
  }

  public static byte[] opPosition(Hash chat, Hash id) {
    return key(chat, OP_POSITION, Hash.LENGTH).put(id.view()).array();
  }

  public static byte[] waiting(Hash chat, Hash missing, Hash id) {
    return key(chat, WAITING, 2 * Hash.LENGTH).put(missing.view()).put(id.view()).array();
  }

  /// The start of the keys of all ops that wait for `missing`.
  public static byte[] waitingFor(Hash chat, Hash missing) {
    return key(chat, WAITING, Hash.LENGTH).put(missing.view()).array();
  }

  public static byte[] member(Hash chat, Address user) {
    return key(chat, MEMBER, Address.LENGTH).put(user.view()).array();
  }

  static byte[] statusOf(Hash chat, Address user, long time) {
    return key(chat, ROLE_CHANGE, Address.LENGTH + 8).put(user.view()).putLong(time).array();
  }

  public static byte[] seniority(Hash chat, byte form, Seniority seniority) {
    return key(chat, form, 4 + Hash.LENGTH)
        .putInt(seniority.depth())
        .put(seniority.op().view())
        .array();
  }

  public static byte[] listed(Hash chat, long number) {
    return key(chat, LISTED, 8).putLong(number).array();
  }

  static byte[] deletion(Hash chat, GroupOp leave) {
    return key(chat, DELETION, 8 + Hash.LENGTH)
        .putLong(~leave.hlc())
        .put(leave.id().view())
        .array();
  }

  static byte[] deferred(Hash chat, Address author, long hlc, Hash message) {
    return Keys.join(deferredAt(chat, author, hlc), message.view());
  }

  /// A bound before an author's deferred messages with the timestamp `hlc`.
  static byte[] deferredAt(Hash chat, Address author, long hlc) {
    return key(chat, DEFERRED, Address.LENGTH + 8).put(author.view()).putLong(hlc).array();
  }

  /// Whether the rows of a form are derived from the group's state, so that a replay checks them.
  public static boolean isReplayed(int form) {
    return form >= OP_POSITION && form < LAST_LISTED
        || form >= REPLACED && form <= PREDECESSOR && form != ROSTER_ADD;
  }

  /// The key of a row whose fields are these ids and addresses, or the start of such keys.
  public static byte[] of(Hash chat, byte form, Bytes... fields) {
    ByteBuffer key = key(chat, form, Stream.of(fields).mapToInt(Bytes::length).sum());
    Stream.of(fields).forEach(field -> key.put(field.view()));
    return key.array();
  }

  /// The start of the keys of an author's ops that give up a role.
  static byte[] leavesOf(Hash chat, Address author) {
    return of(chat, AUTHOR, author, flag(true));
  }

  /// The keys of the rows by which an op is found. Their values are empty.
  public static List<byte[]> indexOf(Hash chat, GroupOp op) {
    if (op.isCreate()) {
      return List.of(of(chat, CREATE, op.id()));
    }
    List<byte[]> keys = new ArrayList<>();
    keys.add(of(chat, AUTHOR, op.author(), flag(op.isGivingUp()), op.id()));
    if (op.isGivingUp()) {
      op.prev().forEach(named -> keys.add(of(chat, NAMED, named, op.author(), op.id())));
    }
    if (op.isAdd() && op.kind() == ChatKind.NETWORK) {
      keys.add(of(chat, ROSTER_ADD, op.target(), op.id()));
    }
    if (op.successor() != null) {
      keys.add(of(chat, SUCCESSOR, op.author(), op.successor(), op.id()));
      keys.add(of(chat, NAMED_SUCCESSOR, op.successor(), op.author(), op.id()));
    }
    return keys;
  }

  private static Bytes flag(boolean isSet) {
    return Bytes.of(new byte[] {(byte) (isSet ? 1 : 0)});
  }

  /// The address before the op at the end of a key.
  static Address addressOf(byte[] key) {
    return Keys.address(key, key.length - Hash.LENGTH - Address.LENGTH);
  }

  public static byte[] prefix(Hash chat, byte form) {
    return key(chat, form, 0).array();
  }

  private static ByteBuffer key(Hash chat, byte form, int rest) {
    return ByteBuffer.allocate(BODY + rest).put(chat.view()).put(form);
  }

  /// Returns the user in the key of a member row or a role-change row.
  public static Address userOf(byte[] key) {
    return Keys.address(key, BODY);
  }

  /// The id of the op or message at the end of a key.
  public static Hash opOf(byte[] key) {
    return Keys.hash(key, key.length - Hash.LENGTH);
  }

  public static long numberOf(byte[] listedKey) {
    return Keys.longAt(listedKey, BODY);
  }
}

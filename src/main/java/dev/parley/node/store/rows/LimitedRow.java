package dev.parley.node.store.rows;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Seniority;
import java.nio.ByteBuffer;

/// The stored form of a [LimitedAdd]. Its key and its id are in the row's key.
public final class LimitedRow {

  private static final int FIXED = 4 + 1 + 1 + Address.LENGTH + 5 * 8 + 4;

  private static final int FOR_NODES = 1;
  private static final int ENDED = 2;
  private static final int HAS_INVITER = 4;
  private static final int HAS_GROUP = 8;

  private LimitedRow() {}

  static byte[] encode(LimitedAdd add) {
    int flags = (add.forNodes() ? FOR_NODES : 0) | (add.ended() ? ENDED : 0);
    flags |= (add.inviter() == null ? 0 : HAS_INVITER) | (add.group() == null ? 0 : HAS_GROUP);
    ByteBuffer out = ByteBuffer.allocate(length(flags));
    out.put((byte) flags).put((byte) add.role().ordinal()).putInt(add.seniority().depth());
    out.put(add.author().view());
    if (add.inviter() != null) {
      out.put(add.inviter().view());
    }
    out.putLong(add.expires()).putLong(add.uses());
    if (add.group() != null) {
      out.put(add.group().view());
    }
    return out.putLong(add.from())
        .putLong(add.until())
        .putInt(add.used())
        .putLong(add.lastUsed())
        .array();
  }

  public static LimitedAdd decode(byte[] key, byte[] value) {
    if (value.length < FIXED || value.length != length(value[0])) {
      throw new MalformedException("limited", "has a wrong length");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    int flags = in.get();
    Role role = Role.of(in.get());
    return new LimitedAdd(
        new Seniority(in.getInt(), GroupKeys.opOf(key)),
        GroupKeys.addressOf(key),
        role,
        Address.of(MemberRow.bytes(in, Address.LENGTH)),
        (flags & HAS_INVITER) == 0 ? null : Address.of(MemberRow.bytes(in, Address.LENGTH)),
        in.getLong(),
        in.getLong(),
        (flags & FOR_NODES) != 0,
        (flags & HAS_GROUP) == 0 ? null : Hash.of(MemberRow.bytes(in, Hash.LENGTH)),
        in.getLong(),
        in.getLong(),
        (flags & ENDED) != 0,
        in.getInt(),
        in.getLong());
  }

  private static int length(int flags) {
    return FIXED
        + ((flags & HAS_INVITER) == 0 ? 0 : Address.LENGTH)
        + ((flags & HAS_GROUP) == 0 ? 0 : Hash.LENGTH);
  }
}

package dev.parley.node.store.rows;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.Seniority;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// The stored position of an op that is listed for clients. Other ops have none.
///
/// @param time when it takes effect
/// @param prev the ops that it references; empty for a [Part#LEAVE]
public record OpPosition(int depth, long time, Part part, List<Hash> prev) {

  /// Why an op is listed.
  public enum Part {
    /// The op is a head or an ancestor of one.
    COVERED,
    /// The op is an authorized limited op from which no admin's op descends yet.
    LOOSE,
    /// The op is outside the trunk, but its author gives up a role by it.
    LEAVE
  }

  private static final int HEAD = 4 + 8 + 1;

  /// Computes an op's position from those of its parents.
  public static OpPosition after(Collection<OpPosition> named, GroupOp op, Part part) {
    int depth = 0;
    for (OpPosition opPosition : named) {
      depth = Math.max(depth, opPosition.depth + 1);
    }
    return new OpPosition(depth, op.hlc(), part, part == Part.LEAVE ? List.of() : op.prev());
  }

  public static OpPosition of(byte[] value) {
    if (value.length < HEAD
        || (value.length - HEAD) % Hash.LENGTH != 0
        || (value[HEAD - 1] & 0xff) >= Part.values().length) {
      throw new MalformedException("place", "has a wrong length or part");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    List<Hash> prev = new ArrayList<>((value.length - HEAD) / Hash.LENGTH);
    for (int at = HEAD; at < value.length; at += Hash.LENGTH) {
      prev.add(Keys.hash(value, at));
    }
    return new OpPosition(in.getInt(), in.getLong(), Part.values()[in.get()], prev);
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(HEAD + prev.size() * Hash.LENGTH);
    out.putInt(depth).putLong(time).put((byte) part.ordinal());
    prev.forEach(op -> out.put(op.view()));
    return out.array();
  }

  public boolean isInTrunk() {
    return part != Part.LEAVE;
  }

  public OpPosition asCovered() {
    return new OpPosition(depth, time, Part.COVERED, prev);
  }

  public Seniority seniority(Hash id) {
    return new Seniority(depth, id);
  }
}

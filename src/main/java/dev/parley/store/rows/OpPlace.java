package dev.parley.store.rows;

import dev.parley.base.Malformed;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Seniority;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The stored position of an op whose ancestors have all arrived.
 *
 * @param time when it takes effect
 * @param listed whether it is listed for clients
 * @param prev the ops that it names
 */
public record OpPlace(int depth, long time, boolean listed, List<Hash> prev) {

  private static final int HEAD = 4 + 8 + 1;

  public static OpPlace of(byte[] value) {
    if (value.length < HEAD || (value.length - HEAD) % Hash.LENGTH != 0) {
      throw new Malformed("place", "has a wrong length");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    int depth = in.getInt();
    long time = in.getLong();
    boolean listed = in.get() != 0;
    List<Hash> prev = new ArrayList<>((value.length - HEAD) / Hash.LENGTH);
    for (int at = HEAD; at < value.length; at += Hash.LENGTH) {
      prev.add(Keys.hash(value, at));
    }
    return new OpPlace(depth, time, listed, prev);
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(HEAD + prev.size() * Hash.LENGTH);
    out.putInt(depth).putLong(time).put((byte) (listed ? 1 : 0));
    prev.forEach(op -> out.put(op.view()));
    return out.array();
  }

  public OpPlace asListed() {
    return new OpPlace(depth, time, true, prev);
  }

  public Seniority seniority(Hash id) {
    return new Seniority(depth, id);
  }
}

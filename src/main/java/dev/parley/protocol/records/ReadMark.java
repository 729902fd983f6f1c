package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;

/// A user's read position in a chat: the HLC timestamp of the last message read. It only grows.
public record ReadMark(Hash chat, long position, Signed signed, Hash digest, Hash key)
    implements SignedRecord {

  /// Creates a read mark, and derives its digest and key.
  public static ReadMark of(Hash chat, long position, Signed signed) {
    if (position < 0) {
      throw new MalformedException("position", "is out of range");
    }
    Hash digest = Hash.of(Blake3.hash(content(chat, position)));
    return new ReadMark(chat, position, signed, digest, Ids.read(chat, signed.author()));
  }

  private static byte[] content(Hash chat, long position) {
    return ByteBuffer.allocate(Hash.LENGTH + Long.BYTES).put(chat.view()).putLong(position).array();
  }

  @Override
  public byte[] content() {
    return content(chat, position);
  }

  /// Whether the read position is not in the future, where it would mark later messages as read.
  public boolean isWithin(long nowMs) {
    return Hlc.physicalMs(position) <= nowMs + Limits.MAX_DRIFT_MS;
  }

  @Override
  public boolean isAtLeastAsNewAs(SignedRecord other) {
    return position >= ((ReadMark) other).position;
  }

  @Override
  public int contentBytes() {
    return 0;
  }

  @Override
  public Domain domain() {
    return Domain.READS;
  }

  @Override
  public ReadMark withHlc(long hlc) {
    return new ReadMark(chat, position, signed.withHlc(hlc), digest, key);
  }
}

package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;

/** Reads fields one after the other. Throws {@link Malformed} where the input is cut off. */
final class ByteReader {

  private final ByteBuffer in;

  ByteReader(Bytes input) {
    in = ByteBuffer.wrap(input.view());
  }

  Bytes bytes(int length) {
    require(length);
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.of(bytes);
  }

  /** Reads bytes with a four-byte length prefix. */
  Bytes sized() {
    require(Integer.BYTES);
    return bytes(in.getInt());
  }

  int u8() {
    require(1);
    return Byte.toUnsignedInt(in.get());
  }

  int u16() {
    require(Short.BYTES);
    return Short.toUnsignedInt(in.getShort());
  }

  long u64() {
    require(Long.BYTES);
    return in.getLong();
  }

  int position() {
    return in.position();
  }

  Bytes rest() {
    return bytes(in.remaining());
  }

  /** Throws unless this many bytes are left. */
  void require(int length) {
    if (length < 0 || length > in.remaining()) {
      throw new Malformed("it is cut off");
    }
  }
}

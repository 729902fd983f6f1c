package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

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

  Hash hash() {
    return Hash.of(bytes(Hash.LENGTH).view());
  }

  List<Hash> hashes(int count) {
    require(count * Hash.LENGTH);
    return Stream.generate(this::hash).limit(count).toList();
  }

  Address address() {
    return Address.of(bytes(Address.LENGTH).view());
  }

  int remaining() {
    return in.remaining();
  }

  int u8() {
    require(1);
    return Byte.toUnsignedInt(in.get());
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

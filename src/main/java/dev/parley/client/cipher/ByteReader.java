package dev.parley.client.cipher;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/// Reads binary fields sequentially. Throws [MalformedException] if the input is truncated.
public final class ByteReader {

  private final ByteBuffer in;

  public ByteReader(Bytes input) {
    in = ByteBuffer.wrap(input.view());
  }

  public Bytes bytes(int length) {
    require(length);
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.of(bytes);
  }

  /// Reads bytes with a four-byte length prefix.
  public Bytes sized() {
    require(Integer.BYTES);
    return bytes(in.getInt());
  }

  public Hash hash() {
    return Hash.of(bytes(Hash.LENGTH).view());
  }

  public List<Hash> hashes(int count) {
    require(count * Hash.LENGTH);
    return Stream.generate(this::hash).limit(count).toList();
  }

  public Address address() {
    return Address.of(bytes(Address.LENGTH).view());
  }

  public int remaining() {
    return in.remaining();
  }

  public int u8() {
    require(1);
    return Byte.toUnsignedInt(in.get());
  }

  public long u64() {
    require(Long.BYTES);
    return in.getLong();
  }

  public Bytes rest() {
    return bytes(in.remaining());
  }

  /// Throws unless this many bytes are left.
  public void require(int length) {
    if (length < 0 || length > in.remaining()) {
      throw new MalformedException("it is truncated");
    }
  }
}

package dev.parley.client.cipher;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;

/// Writes fields one after the other, as [ByteReader] reads them.
public final class ByteWriter {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /// Starts the input of a [#hash] with a domain separation tag.
  public static ByteWriter inDomain(String domain) {
    return new ByteWriter().bytes(domain.getBytes(StandardCharsets.US_ASCII)).u8(0);
  }

  public ByteWriter bytes(byte[] value) {
    out.writeBytes(value);
    return this;
  }

  public ByteWriter bytes(Bytes value) {
    return bytes(value.view());
  }

  public ByteWriter all(Collection<? extends Bytes> values) {
    values.forEach(this::bytes);
    return this;
  }

  /// Writes bytes with a four-byte length prefix.
  public ByteWriter sized(Bytes value) {
    return bytes(ByteBuffer.allocate(Integer.BYTES).putInt(value.length()).array()).bytes(value);
  }

  public ByteWriter u8(int value) {
    out.write(value);
    return this;
  }

  public ByteWriter u64(long value) {
    return bytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  public Bytes toBytes() {
    return Bytes.of(out.toByteArray());
  }

  public Hash hash() {
    return Hash.of(Blake3.hash(out.toByteArray()));
  }
}

package dev.parley.client.e2ee;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;

/** Writes fields one after the other, as {@link ByteReader} reads them. */
final class ByteWriter {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** Begins the input of a {@link #hash} with the name of its purpose. */
  static ByteWriter inDomain(String domain) {
    return new ByteWriter().bytes(domain.getBytes(StandardCharsets.US_ASCII)).u8(0);
  }

  ByteWriter bytes(byte[] value) {
    out.writeBytes(value);
    return this;
  }

  ByteWriter bytes(Bytes value) {
    return bytes(value.view());
  }

  ByteWriter all(Collection<? extends Bytes> values) {
    values.forEach(this::bytes);
    return this;
  }

  /** Writes bytes with a four-byte length prefix. */
  ByteWriter sized(Bytes value) {
    return bytes(ByteBuffer.allocate(Integer.BYTES).putInt(value.length()).array()).bytes(value);
  }

  ByteWriter u8(int value) {
    out.write(value);
    return this;
  }

  ByteWriter u64(long value) {
    return bytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  Bytes toBytes() {
    return Bytes.of(out.toByteArray());
  }

  Hash hash() {
    return Hash.of(Blake3.hash(out.toByteArray()));
  }
}

package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.base.SipHash;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import java.util.Arrays;
import java.util.List;

/** Short keys: 64-bit salted hashes that identify records within one session. */
final class ShortKeys {

  private ShortKeys() {}

  /** The salt of a session. Both nodes contribute, so neither can prepare collisions. */
  static Bytes salt(Bytes askerNonce, Bytes answererNonce) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update(askerNonce.view());
    hasher.update(answererNonce.view());
    return Bytes.of(Arrays.copyOf(hasher.digest(), SipHash.KEY_LENGTH));
  }

  /** Encodes the first {@code length} bytes of each key. */
  static Bytes encode(long[] keys, int length) {
    byte[] encoded = new byte[length * keys.length];
    for (int i = 0; i < encoded.length; i++) {
      encoded[i] = (byte) (keys[i / length] >>> Long.SIZE - Byte.SIZE * (i % length + 1));
    }
    return Bytes.of(encoded);
  }

  /** Decodes keys of {@code length} bytes; their other bytes are zero. */
  static long[] decode(Bytes encoded, int length) {
    if (encoded.length() % length != 0) {
      throw new Malformed("short", "must be keys of %d bytes".formatted(length));
    }
    byte[] bytes = encoded.view();
    long[] keys = new long[bytes.length / length];
    for (int i = 0; i < bytes.length; i++) {
      keys[i / length] |= (bytes[i] & 0xffL) << Long.SIZE - Byte.SIZE * (i % length + 1);
    }
    return keys;
  }

  /** Returns the keys that belong to none of the records. */
  static long[] without(long[] keys, List<byte[]> records, Domain domain, Bytes salt) {
    SipHash hash = new SipHash(salt.view());
    long[] received =
        records.stream()
            .mapToLong(encoded -> hash.hash(RecordPosition.of(domain, encoded).item(encoded)))
            .sorted()
            .toArray();
    return Arrays.stream(keys).filter(key -> Arrays.binarySearch(received, key) < 0).toArray();
  }
}

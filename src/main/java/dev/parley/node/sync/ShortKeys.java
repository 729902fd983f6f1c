package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.base.SipHash;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Short keys: 64-bit salted hashes that identify records within one session.
final class ShortKeys {

  private ShortKeys() {}

  /// The salt of a session. Both nodes contribute, so neither can prepare collisions.
  static Bytes salt(Bytes askerNonce, Bytes answererNonce) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update(askerNonce.view());
    hasher.update(answererNonce.view());
    return Bytes.of(Arrays.copyOf(hasher.digest(), SipHash.KEY_LENGTH));
  }

  /// The keys one after the other, each big-endian.
  static Bytes encode(long[] keys) {
    ByteBuffer encoded = ByteBuffer.allocate(Long.BYTES * keys.length);
    encoded.asLongBuffer().put(keys);
    return Bytes.of(encoded.array());
  }

  static long[] decode(Bytes encoded) {
    if (encoded.length() % Long.BYTES != 0) {
      throw new MalformedException("short", "must be keys of 8 bytes");
    }
    long[] keys = new long[encoded.length() / Long.BYTES];
    ByteBuffer.wrap(encoded.view()).asLongBuffer().get(keys);
    return keys;
  }

  /// Returns the keys that belong to none of the records.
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

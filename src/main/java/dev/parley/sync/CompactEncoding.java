package dev.parley.sync;

import dev.parley.bus.DayDigest;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * Compact encoding between two Parley nodes: 8-byte day digests, 6-byte short keys, and counts of
 * symbols as differences. Collisions cannot be prepared, because the salt is new in each session.
 */
final class CompactEncoding {

  static final int DIGEST_LENGTH = 8;

  /**
   * The bytes of a short key. With a million records, one in many million fetched keys collides
   * with another record. The next session then finds the right one.
   */
  static final int KEY_LENGTH = 6;

  private CompactEncoding() {}

  static Bytes of(Bytes digest, Bytes salt) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update(salt.view());
    hasher.update(digest.view());
    return Bytes.of(Arrays.copyOf(hasher.digest(), DIGEST_LENGTH));
  }

  static List<DayDigest> of(List<DayDigest> days, Bytes salt) {
    return days.stream()
        .map(day -> new DayDigest(day.day(), day.count(), of(day.digest(), salt)))
        .toList();
  }
}

package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DigestCacheTest {

  private static final int CAPACITY = 4_096;

  private final DigestCache cache = new DigestCache(CAPACITY);

  @Test
  void a_digest_is_added_once() {
    assertThat(cache.contains(digest(1))).isFalse();
    assertThat(cache.add(digest(1))).isTrue();
    assertThat(cache.add(digest(1))).isFalse();
    assertThat(cache.contains(digest(1))).isTrue();
  }

  @Test
  void every_byte_of_a_digest_is_compared() {
    cache.add(digest(1));
    for (int at = 0; at < digest(1).length; at++) {
      byte[] other = digest(1);
      other[at] ^= 1;
      assertThat(cache.contains(other)).as("byte " + at).isFalse();
    }
  }

  @Test
  void a_full_cache_keeps_the_recent_keys_and_evicts_the_old_ones() {
    int added = 10 * CAPACITY;
    IntStream.range(0, added).forEach(key -> cache.add(digest(key)));

    assertThat(countKept(0, added)).isEqualTo(CAPACITY);
    assertThat(countKept(0, CAPACITY)).isZero();
    assertThat(countKept(added - CAPACITY / 8, added)).isEqualTo(CAPACITY / 8);
  }

  private long countKept(int from, int to) {
    return IntStream.range(from, to).filter(key -> cache.contains(digest(key))).count();
  }

  private static byte[] digest(int key) {
    return DigestCache.digest(ByteBuffer.allocate(Integer.BYTES).putInt(key));
  }
}

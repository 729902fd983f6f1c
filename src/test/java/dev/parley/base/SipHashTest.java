package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SipHashTest {

  @ParameterizedTest
  @CsvSource({
    "0, 726fdb47dd0e0e31",
    "1, 74f839c593dc67fd",
    "8, 93f5f5799a932462",
    "15, a129ca6149be45e5"
  })
  void the_official_test_vectors_match(int length, String hash) {
    SipHash keyed = new SipHash(counting(SipHash.KEY_LENGTH));

    assertThat(Long.toHexString(keyed.hash(counting(length)))).isEqualTo(hash);
    assertThat(Long.toHexString(keyed.hash(counting(length + 3), 0, length))).isEqualTo(hash);
  }

  private static byte[] counting(int length) {
    byte[] bytes = new byte[length];
    IntStream.range(0, length).forEach(i -> bytes[i] = (byte) i);
    return bytes;
  }
}

package dev.parley.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class Blake3Test {

  static Stream<Arguments> official_vectors() throws IOException {
    try (InputStream in = Blake3Test.class.getResourceAsStream("/vectors/blake3.json")) {
      JsonNode cases = new ObjectMapper().readTree(in).get("cases");
      return StreamSupport.stream(cases.spliterator(), false)
          .map(one -> Arguments.of(one.get("length").asInt(), one.get("hash").asText()));
    }
  }

  @ParameterizedTest
  @MethodSource("official_vectors")
  void the_official_vectors_match(int length, String hash) {
    byte[] input = new byte[length];
    for (int i = 0; i < length; i++) {
      input[i] = (byte) (i % 251);
    }

    assertThat(HexFormat.of().formatHex(Blake3.hash(input))).isEqualTo(hash);
  }

  @Test
  void incremental_hashing_equals_one_shot_hashing() {
    Random random = new Random(4);
    byte[] input = new byte[70_000];
    random.nextBytes(input);
    for (int round = 0; round < 200; round++) {
      int length = random.nextInt(input.length + 1);
      int split = random.nextInt(length + 1);
      Blake3.Hasher hasher = new Blake3.Hasher();
      int at = 0;
      while (at < split) {
        int count = Math.min(split - at, 1 + random.nextInt(round % 2 == 0 ? 100 : 5_000));
        hasher.update(input, at, count);
        at += count;
      }
      hasher.update(input, split, length - split);
      assertThat(hasher.digest()).isEqualTo(Blake3.hash(input, 0, length));
    }
  }

  @Test
  void hashing_a_range_equals_hashing_its_copy() {
    byte[] input = new byte[5_000];
    new Random(3).nextBytes(input);

    assertThat(Blake3.hash(input, 7, 3_000))
        .isEqualTo(Blake3.hash(Arrays.copyOfRange(input, 7, 3_007)));
  }
}

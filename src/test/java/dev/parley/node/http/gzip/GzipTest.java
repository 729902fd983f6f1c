package dev.parley.node.http.gzip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class GzipTest {

  private final Random random = new Random(1);

  @Test
  void a_page_of_encrypted_messages_is_about_as_small_as_with_zlib() throws IOException {
    String message =
        "{\"msg_id\":\"0x%s\",\"chat_id\":\"0x%s\",\"kind\":\"dialog\",\"author\":\"0x%s\","
            + "\"ts\":%d,\"msg_type\":1,\"text\":\"\",\"control\":\"%s\",\"sig\":\"0x%s\"},";
    String chat = hex(32);
    String[] users = {hex(20), hex(20)};
    StringBuilder page = new StringBuilder();
    for (int i = 0; i < 50; i++) {
      long ts = 1_798_000_000_000L + random.nextInt(10_000_000);
      String control = Base64.getEncoder().encodeToString(bytes(196));
      page.append(message.formatted(hex(32), chat, users[random.nextInt(2)], ts, control, hex(65)));
    }
    byte[] content = page.toString().getBytes(UTF_8);

    assertThat(roundTrip(content)).isLessThan(Gzip.compress(content).length() * 105 / 100);
  }

  @Test
  void a_page_of_plain_text_is_about_as_small_as_with_zlib() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("LICENSE"));
    StringBuilder page = new StringBuilder();
    for (String line : lines.subList(0, 100)) {
      page.append(
          "{\"msg_id\":\"%s\",\"text\":\"%s\",\"sig\":\"%s\"},"
              .formatted(hex(32), line.strip(), hex(65)));
    }
    byte[] content = page.toString().getBytes(UTF_8);

    assertThat(roundTrip(content)).isLessThan(Gzip.compress(content).length() * 110 / 100);
  }

  @Test
  void short_and_uniform_contents_are_restored() throws IOException {
    for (int length = 0; length < 600; length++) {
      roundTrip(new byte[length]);
      roundTrip(bytes(length));
    }
  }

  @Test
  void random_bytes_hardly_grow() throws IOException {
    assertThat(roundTrip(bytes(500_000))).isLessThan(501_000);
  }

  @Test
  void repeats_at_the_edge_of_the_window_are_restored() throws IOException {
    for (int distance = 32_766; distance <= 32_770; distance++) {
      byte[] content = new byte[distance + 100];
      byte[] repeated = bytes(100);
      System.arraycopy(repeated, 0, content, 0, 100);
      System.arraycopy(repeated, 0, content, distance, 100);
      roundTrip(content);
    }
  }

  @Test
  void random_repeats_of_any_length_and_distance_are_restored() throws IOException {
    for (int round = 0; round < 200; round++) {
      byte[] content = bytes(1 + random.nextInt(70_000));
      for (int at = 1; at < content.length; at += random.nextInt(1 << random.nextInt(8))) {
        int distance = 1 + random.nextInt(Math.min(at, 1 << random.nextInt(17)));
        for (int end = Math.min(content.length, at + random.nextInt(600)); at < end; at++) {
          content[at] = content[at - distance];
        }
      }
      roundTrip(content);
    }
  }

  @Test
  void very_unequal_counts_give_a_complete_code_of_at_most_15_bits() {
    int[] counts = new int[28];
    Arrays.setAll(counts, symbol -> 1 << symbol);
    HuffmanCode code = new HuffmanCode(counts);

    int used = 0;
    for (int symbol = 0; symbol < counts.length; symbol++) {
      assertThat(code.length(symbol)).isBetween(1, 15);
      used += 1 << (15 - code.length(symbol));
    }
    assertThat(used).isEqualTo(1 << 15);
  }

  /** Checks that zlib restores the content, and returns the compressed length. */
  private static int roundTrip(byte[] content) throws IOException {
    byte[] compressed = Gzip.compressQuickly(content).getBytes();
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      assertThat(Arrays.mismatch(in.readAllBytes(), content)).isEqualTo(-1);
    }
    return compressed.length;
  }

  private String hex(int length) {
    return HexFormat.of().formatHex(bytes(length));
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}

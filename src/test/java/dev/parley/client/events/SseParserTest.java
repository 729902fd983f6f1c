package dev.parley.client.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.UntrustedResponseException;
import dev.parley.client.events.SseParser.Event;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SseParserTest {

  private static final String STREAM =
      ": hello\nretry: 1000\n\nid: 1\nevent: message\ndata: grüß\ndata:  dich\n\nevent\ndata\n\n"
          + "id: 2\n\nevent: ready\ndata: {}\n\n: still there\n\n";

  private static List<Event> parse(String text) {
    return new SseParser().parse(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void every_line_ending_is_understood(String end) {
    assertThat(parse(STREAM.replace("\n", end)))
        .containsExactly(
            new Event("1", "message", "grüß\n dich"),
            new Event("1", "", ""),
            new Event("2", "ready", "{}"));
  }

  @Test
  void it_does_not_matter_where_chunks_end() {
    byte[] bytes = STREAM.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8);
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      SseParser parser = new SseParser();
      List<Event> events = new ArrayList<>();
      for (int from = 0, to; from < bytes.length; from = to) {
        to = Math.min(bytes.length, from + 1 + random.nextInt(9));
        events.addAll(parser.parse(java.util.Arrays.copyOfRange(bytes, from, to)));
      }
      assertThat(events).isEqualTo(parse(STREAM));
    }
  }

  @Test
  void the_largest_message_is_parsed_and_a_much_larger_one_is_refused() {
    String largest = "x".repeat(SseParser.MAX_EVENT_BYTES - 10);
    assertThat(parse("data: " + largest + "\n\n")).hasSize(1);
    assertThatThrownBy(() -> parse("data: " + largest + "and more"))
        .isInstanceOf(UntrustedResponseException.class);
    assertThatThrownBy(() -> parse(("data: " + "x".repeat(1_000) + "\n").repeat(1_000)))
        .isInstanceOf(UntrustedResponseException.class);
  }
}

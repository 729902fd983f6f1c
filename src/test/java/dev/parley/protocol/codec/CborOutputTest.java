package dev.parley.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Utf8;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Jackson writes the same bytes as [RawCbor], which does not use it.
class CborOutputTest {

  /// Around the lengths where a head grows, Jackson begins to chunk, and its buffers are full.
  static IntStream lengths() {
    return IntStream.of(1, 24, 256, 3_996, 4_000, 8_000, 16_000, 65_536, Limits.RECORD_BYTES)
        .flatMap(boundary -> IntStream.of(boundary - 1, boundary, boundary + 1));
  }

  @ParameterizedTest
  @MethodSource("lengths")
  void strings_have_one_piece_and_the_shortest_length(int length) {
    for (String character : List.of("a", "ü", "水", "𐅑")) {
      String text = character.repeat(length);
      byte[] utf8 = Utf8.encode(text, "text");
      assertThat(new CborOutput(0).text(text).bytes(utf8).toArray())
          .isEqualTo(new RawCbor(0).text(text).bytes(utf8).toArray());
    }
  }

  @ParameterizedTest
  @MethodSource("lengths")
  void arrays_and_maps_have_the_shortest_length(int length) {
    CborOutput out = new CborOutput(0);
    out.array(Collections.nCopies(length, 300L), out::uint).map(length);
    RawCbor expected = new RawCbor(0).array(length);
    IntStream.range(0, length).forEach(_ -> expected.uint(300));
    expected.map(length);
    for (int i = 0; i < length; i++) {
      out.key("k").nil();
      expected.text("k").nil();
    }
    assertThat(out.toArray()).isEqualTo(expected.toArray());
  }

  @Test
  void numbers_around_every_power_of_two_have_the_shortest_form() {
    for (int bits = 0; bits < 63; bits++) {
      for (long value : new long[] {(1L << bits) - 1, 1L << bits, (2L << bits) - 1}) {
        assertThat(new CborOutput(0).uint(value).toArray())
            .isEqualTo(new RawCbor(0).uint(value).toArray());
      }
    }
  }

  @Test
  void the_largest_message_has_the_bytes_that_the_specification_gives() {
    Message sample = new RandomRecords(1).message();
    Signed signed = sample.signed();
    String text = "𐅑".repeat(Limits.TEXT_BYTES / 4);
    Bytes control = Bytes.of(new byte[Limits.CONTROL_BYTES]);
    Address peer = Address.of(new byte[Address.LENGTH]);
    Message message = Message.dialog(peer, 255, text, control, signed);

    RawCbor expected = new RawCbor(0).map(13);
    expected.text("msg_id").bytes(message.key()).text("chat_id").bytes(message.chat());
    expected.text("kind").uint(0).text("peer").bytes(peer).text("msg_type").uint(255);
    expected.text("text").text(text).text("control").bytes(control);
    expected.text("author").bytes(signed.author()).text("ts").uint(signed.originTs());
    expected.text("origin").bytes(signed.origin()).text("sv").uint(signed.version());
    expected.text("sig").bytes(signed.signature()).text("hlc").uint(signed.hlc());
    assertThat(RecordCodec.encode(message)).isEqualTo(expected.toArray());
  }

  @Test
  void a_lone_surrogate_becomes_a_question_mark() {
    assertThat(HexFormat.of().formatHex(new CborOutput(0).text("a\ud800").toArray()))
        .isEqualTo("62613f");
  }

  @Test
  void a_negative_number_is_refused() {
    assertThatThrownBy(() -> new CborOutput(0).uint(-1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void a_wrong_number_of_entries_is_refused() {
    assertThatThrownBy(() -> new CborOutput(0).map(2).key("a").nil().toArray())
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> new CborOutput(0).array(1).nil().nil())
        .isInstanceOf(IllegalStateException.class);
  }
}

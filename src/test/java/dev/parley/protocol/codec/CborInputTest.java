package dev.parley.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.protocol.RawCbor;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CborInputTest {

  @Test
  void maps_and_arrays_end_after_their_last_entry() {
    RawCbor out = new RawCbor(0).map(3).text("a").array(2).array(0).map(1).text("b").bool(true);
    out.text("c").bytes(new byte[300_000]).text("d").array(2).text("水").uint(Long.MAX_VALUE);

    try (CborInput in = new CborInput(out.toArray())) {
      assertThat(in.map()).isEqualTo(3);
      assertThat(in.key()).isEqualTo("a");
      assertThat(in.array()).isEqualTo(2);
      assertThat(in.array()).isZero();
      assertThat(in.map()).isOne();
      assertThat(in.key()).isEqualTo("b");
      assertThat(in.bool()).isTrue();
      assertThat(in.key()).isEqualTo("c");
      assertThat(in.bytes(300_000)).hasSize(300_000);
      assertThat(in.key()).isEqualTo("d");
      assertThat(in.array()).isEqualTo(2);
      assertThat(in.text(3)).isEqualTo("水");
      assertThat(in.uint()).isEqualTo(Long.MAX_VALUE);
      in.end();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", // nothing
        "1817", // a number that is not in its shortest form
        "20", // a negative number
        "1b8000000000000000", // a number above 2^63 - 1
        "c24101", // a tag
        "f90000", // a float
        "f7", // undefined
        "5f4101ff", // chunks of bytes
        "7f6161ff", // chunks of text
        "9fff", // an array without a length
        "bfff", // a map without a length
        "5a7fffffff00", // a length beyond the input
        "9a7fffffff00", // the same for an array
        "62c181", // an overlong A
        "63eda080", // half a surrogate pair
        "a18000", // an array as a key
        "818181818180" // too deep
      })
  void what_the_protocol_does_not_use_is_refused(String hex) {
    refused(hex, CborInput::skip);
  }

  @Test
  void an_item_of_another_type_is_refused() {
    refused("6161", in -> in.bytes(9));
    refused("4161", in -> in.text(9));
    refused("f6", CborInput::uint);
    refused("01", CborInput::bool);
    refused("80", CborInput::map);
    refused("a0", CborInput::array);
  }

  @Test
  void a_key_must_be_a_text() {
    refused(
        "a1416100",
        in -> {
          in.map();
          in.key();
        });
  }

  @Test
  void an_item_above_its_limit_is_refused() {
    refused("190100", in -> in.uint(255));
    refused("420102", in -> in.bytes(1));
    refused("626161", in -> in.text(1));
  }

  private static void refused(String hex, Consumer<CborInput> read) {
    try (CborInput in = new CborInput(HexFormat.of().parseHex(hex))) {
      assertThatThrownBy(() -> read.accept(in)).isInstanceOf(MalformedException.class);
    }
  }
}

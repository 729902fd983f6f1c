package dev.parley.protocol.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HlcTest {

  @Test
  void time_and_counter_survive_a_round_trip() {
    long hlc = Hlc.of(1_767_225_600_123L, 0xabcd);

    assertThat(Hlc.physicalMs(hlc)).isEqualTo(1_767_225_600_123L);
    assertThat(hlc & Hlc.MAX_LOGICAL).isEqualTo(0xabcd);
    assertThat(hlc).isEqualTo(1_767_225_600_123L * 65_536 + 0xabcd);
  }

  @Test
  void later_times_are_larger_numbers() {
    assertThat(Hlc.of(2, 0)).isGreaterThan(Hlc.of(1, Hlc.MAX_LOGICAL));
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 1L << 47, Long.MAX_VALUE, Long.MIN_VALUE})
  void a_time_that_is_too_large_is_refused(long physicalMs) {
    assertThatThrownBy(() -> Hlc.of(physicalMs, 0)).isInstanceOf(MalformedException.class);
  }

  @Test
  void the_decimal_form_is_parsed_up_to_the_maximum() {
    assertThat(Hlc.parse("0", "hlc")).isZero();
    assertThat(Hlc.parse("9223372036854775807", "hlc")).isEqualTo(Long.MAX_VALUE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "-1", "+1", " 1", "1.0", "1e3", "0x10", "9223372036854775808", "\uff11"})
  void invalid_text_is_refused(String text) {
    assertThatThrownBy(() -> Hlc.parse(text, "position"))
        .isInstanceOfSatisfying(
            MalformedException.class, refusal -> assertThat(refusal.field()).isEqualTo("position"));
  }

  @Test
  void a_long_text_is_refused() {
    assertThatThrownBy(() -> Hlc.parse("1".repeat(1 << 20), "hlc"))
        .isInstanceOf(MalformedException.class);
  }
}

package dev.parley.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DisplayNameTest {

  @Test
  void a_long_name_is_cut_to_64_bytes() {
    assertThat(DisplayName.of("Александра Константиновна Воскресенская"))
        .isEqualTo("Александра Константиновна Воскрес");
  }

  @Test
  void a_cut_splits_no_grapheme() {
    assertThat(DisplayName.of("a".repeat(60) + "🇩🇪")).isEqualTo("a".repeat(60));
  }

  @Test
  void whitespace_is_collapsed_and_invisible_characters_are_dropped() {
    assertThat(DisplayName.of(" Anna\t\r\nSm\u202Eith\0\uD800 ")).isEqualTo("Anna Smith");
  }
}

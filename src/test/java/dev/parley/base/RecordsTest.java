package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RecordsTest {

  private record Range(int from, int to, String name) {

    Range {
      if (from > to) {
        throw new IllegalArgumentException("from is above to");
      }
    }
  }

  private final Range range = new Range(1, 2, "few");

  @Test
  void a_copy_differs_in_the_named_components_alone() {
    assertThat(Records.with(range, "to", 5)).isEqualTo(new Range(1, 5, "few"));
    assertThat(Records.with(range, "from", 7, "to", 9)).isEqualTo(new Range(7, 9, "few"));
    assertThat(Records.with(range, "name", null)).isEqualTo(new Range(1, 2, null));
  }

  @Test
  void a_refusal_of_the_constructor_arrives_as_it_is() {
    assertThatThrownBy(() -> Records.with(range, "from", 3))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("from is above to");
  }

  @Test
  void a_wrong_name_is_answered_with_the_right_ones() {
    assertThatThrownBy(() -> Records.with(range, "until", 3))
        .hasMessage("Range has no component until, only [from, to, name]");
  }
}

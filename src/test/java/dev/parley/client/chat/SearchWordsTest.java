package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SearchWordsTest {

  /// Sorting these marks would take a trillion steps, and the test would time out.
  @Test
  void stacked_marks_take_linear_time() {
    String marks = "\u0344".repeat(500_000) + "\u0f73".repeat(500_000);

    assertThat(SearchWords.parse("elise").areIn("Él" + marks + "ise")).isTrue();
  }
}

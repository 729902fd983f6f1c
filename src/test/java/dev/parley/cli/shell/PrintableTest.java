package dev.parley.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class PrintableTest {

  @Test
  void words_of_any_language_stay_as_they_are() {
    String text = "Grüße, 你好, שלום, नमस्ते, 👩‍👩‍👧 🫠";
    assertThat(Printable.of(text)).isEqualTo(text);
  }

  @Test
  void escape_sequences_become_visible() {
    assertThat(Printable.of("\u001b[2Jgone\u0007\r")).isEqualTo("\\u{1b}[2Jgone\\u{7}\\u{d}");
    assertThat(Printable.of("\u009b31m")).isEqualTo("\\u{9b}31m");
  }

  @Test
  void a_message_cannot_fake_a_second_message() {
    assertThat(Printable.of("a\n12:00 you> b\u2028c")).isEqualTo("a⏎12:00 you> b\\u{2028}c");
  }

  @Test
  void reversing_and_hiding_characters_become_visible() {
    assertThat(Printable.of("\u202eabc\u200b\ufeff")).isEqualTo("\\u{202e}abc\\u{200b}\\u{feff}");
  }

  @Test
  void json_has_no_control_or_reversing_characters_and_keeps_its_values() {
    JsonObject json = JsonObject.of("title", "ü👍\u009b31m\u202e\u007f\udb40\udc01");

    assertThat(Printable.json(json))
        .isEqualTo("{\"title\":\"ü👍\\u009b31m\\u202e\\u007f\\udb40\\udc01\"}");
    assertThat(new JsonObject(Printable.json(json))).isEqualTo(json);
  }
}

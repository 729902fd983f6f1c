package dev.parley.client.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyboardTest {

  private static Keyboard column(int buttons, String label) {
    Keyboard.Button button = new Keyboard.Button(label, null, null);
    return new Keyboard(Keyboard.Kind.REPLY, Collections.nCopies(buttons, List.of(button)));
  }

  @Test
  void keyboards_are_valid_as_the_vectors_say() throws IOException {
    Path file = Path.of("src/test/resources/vectors/keyboards.json");
    for (Object one : new JsonArray(Files.readString(file))) {
      JsonObject vector = (JsonObject) one;
      String encoded =
          Character.toString(vector.getInteger("kind")) + Json.encode(vector.getValue("rows"));

      assertThat(Keyboard.parse(encoded.getBytes(StandardCharsets.UTF_8)).isPresent())
          .as(vector.getString("name"))
          .isEqualTo(vector.getBoolean("valid"));
    }
  }

  @Test
  void a_long_keyboard_is_split_over_several_items() {
    Content text =
        Content.Text.of("Choose")
            .withMarkup(Keyboard.set(Markup.NONE, column(100, "ä".repeat(50))));

    assertThat(Content.of(text.toDraft())).isEqualTo(text);
  }

  @Test
  void a_keyboard_is_bounded_in_buttons_and_in_bytes() {
    assertThatThrownBy(() -> column(101, "x"))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("100 buttons");
    assertThatThrownBy(() -> column(100, "x".repeat(200))).hasMessageContaining("16384 bytes");
  }
}

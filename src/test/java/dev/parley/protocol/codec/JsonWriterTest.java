package dev.parley.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonWriterTest {

  @Test
  void commas_separate_members_and_items() {
    JsonWriter json = new JsonWriter(1).object().field("a", "b").name("c").array();
    json.number(1).number(20).object().end().nullValue().bool(true).endArray();
    json.name("d").object().end().name("e").decimal(Long.MAX_VALUE).end();

    assertThat(json.toString())
        .isEqualTo(
            "{\"a\":\"b\",\"c\":[1,20,{},null,true],\"d\":{},\"e\":\"9223372036854775807\"}");
  }

  @Test
  void any_text_survives_a_round_trip() {
    Random random = new Random(7);
    for (int i = 0; i < 2_000; i++) {
      String text =
          random
              .ints(random.nextInt(40), 0, 0x3000)
              .filter(c -> !Character.isSurrogate((char) c))
              .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
              .toString();
      String json = new JsonWriter(random.nextInt(8)).object().field("t", text).end().toString();

      assertThat(new JsonObject(json).getString("t")).isEqualTo(text);
    }
  }

  @Test
  void control_characters_and_quotes_are_escaped() {
    String json = new JsonWriter(0).string("\u0000\u001f\"\\\n\r\t\u007f").toString();

    assertThat(json).isEqualTo("\"\\u0000\\u001f\\\"\\\\\\n\\r\\t\u007f\"");
  }

  @Test
  void bytes_become_hex_or_base64() {
    Bytes bytes = Bytes.of(new byte[] {0, 15, -1});

    assertThat(new JsonWriter(0).hex(bytes).toString()).isEqualTo("\"000fff\"");
    assertThat(new JsonWriter(0).base64(bytes).toString()).isEqualTo("\"AA//\"");
  }

  @Test
  void every_number_is_written_as_java_writes_it() {
    for (int digits = 0; digits < 19; digits++) {
      long power = (long) Math.pow(10, digits);
      for (long value : new long[] {power - 1, power, 9 * power, 1 - power, -power}) {
        assertThat(new JsonWriter(0).number(value)).hasToString(Long.toString(value));
      }
    }
    assertThat(new JsonWriter(0).number(Long.MAX_VALUE)).hasToString("9223372036854775807");
    assertThat(new JsonWriter(0).number(Long.MIN_VALUE)).hasToString("-9223372036854775808");
  }

  @Test
  void strings_are_escaped_as_in_javascript() {
    String nasty = "\"\\\b\f\n\r\t\u0001\u001f\u007fé€😀\u2028/\ud800x\udc00";

    assertThat(JsonWriter.likeJavaScript(0).string(nasty))
        .hasToString("\"\\\"\\\\\\b\\f\\n\\r\\t\\u0001\\u001f\u007fé€😀\u2028/\\ud800x\\udc00\"");
  }

  @Test
  void raw_json_is_copied_unchanged() {
    Bytes list = Bytes.of(new byte[] {'[', '1', ',', ' ', '2', ']'});

    assertThat(new JsonWriter(0).object().name("a").json(list).field("b", true).end())
        .hasToString("{\"a\":[1, 2],\"b\":true}");
  }
}

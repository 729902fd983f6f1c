package dev.parley.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonFieldsTest {

  @Test
  void nested_fields_are_read() {
    JsonObject json = new JsonObject("{\"peers\": [{\"ms\": 7, \"mesh\": [\"a\"]}]}");

    JsonObject peer = JsonFields.objects(json, "peers").getFirst();

    assertThat(JsonFields.integer(peer, "ms")).isEqualTo(7);
    assertThat(JsonFields.texts(peer, "mesh")).containsExactly("a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                | is missing
          {"peers": null}   | is missing
          {"peers": [null]} | is missing
          {"peers": 1}      | has another type
          {"peers": [1]}    | has another type
          """)
  void a_field_that_cannot_be_read_is_named(String json, String reason) {
    assertThatThrownBy(() -> JsonFields.objects(new JsonObject(json), "peers"))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("peers")
        .hasMessageContaining(reason);
  }
}

package dev.parley.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.protocol.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples of content that the web client's tests read too. */
class ContentVectorsTest {

  static Stream<JsonNode> messages() throws IOException {
    try (InputStream in = ContentVectorsTest.class.getResourceAsStream("/vectors/content.json")) {
      return StreamSupport.stream(
          new ObjectMapper().readTree(in).get("messages").spliterator(), false);
    }
  }

  @ParameterizedTest
  @MethodSource("messages")
  void content_is_read_and_written_as_the_example_says(JsonNode vector) {
    Bytes control = Bytes.of(HexFormat.of().parseHex(vector.get("control").asText()));
    Draft fields = new Draft(vector.get("text").asText(), vector.get("type").asInt(), control);

    Content content = Content.of(fields, false);

    assertThat(content.type().name()).isEqualToIgnoringCase(vector.get("is").asText());
    if (content instanceof Content.Text text) {
      assertThat(text.text()).isEqualTo(fields.text());
      assertThat(text.replyTo() == null ? "" : text.replyTo().toHex())
          .isEqualTo(vector.path("reply_to").asText());
      assertThat(text.file() == null ? "" : text.file().name())
          .isEqualTo(vector.path("file").asText());
    } else if (content instanceof Content.Moved moved) {
      assertThat(moved.text()).endsWith(vector.get("to").asText());
    }
    if (vector.get("written").asBoolean()) {
      assertThat(content.toDraft()).isEqualTo(fields);
    }
  }

  @Test
  void keys_and_requests_for_keys_count_only_if_they_were_encrypted() {
    for (Content content :
        List.of(new Content.GivesKeys(Bytes.of(new byte[32])), new Content.AsksForKeys(1, 2))) {
      assertThat(Content.of(content.toDraft(), true)).isEqualTo(content);
      assertThat(Content.of(content.toDraft(), false)).isInstanceOf(Content.Unknown.class);
    }
  }
}

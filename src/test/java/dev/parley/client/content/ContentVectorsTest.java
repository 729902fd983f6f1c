package dev.parley.client.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.base.Emoji;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The examples of content that the web client's tests read too.
class ContentVectorsTest {

  private static JsonNode vectors() throws IOException {
    try (InputStream in = ContentVectorsTest.class.getResourceAsStream("/vectors/content.json")) {
      return new ObjectMapper().readTree(in);
    }
  }

  static Stream<JsonNode> messages() throws IOException {
    return StreamSupport.stream(vectors().get("messages").spliterator(), false);
  }

  @ParameterizedTest
  @MethodSource("messages")
  void content_is_read_and_written_as_the_example_says(JsonNode vector) {
    Bytes control = Bytes.of(HexFormat.of().parseHex(vector.get("control").asText()));
    Draft fields = Draft.of(vector.get("text").asText(), vector.get("type").asInt(), control);

    Content content = Content.of(fields);

    assertThat(content.type().name()).isEqualToIgnoringCase(vector.get("is").asText());
    switch (content) {
      case Content.Text text -> {
        assertThat(text.text()).isEqualTo(fields.text());
        assertThat(text.replyTo() == null ? "" : text.replyTo().toHex())
            .isEqualTo(vector.path("reply_to").asText());
        assertThat(text.files().isEmpty() ? "" : text.files().getFirst().name())
            .isEqualTo(vector.path("file").asText());
        assertMarkup(text.markup(), vector);
        assertThat(text.timer().toSeconds()).isEqualTo(vector.path("timer").asLong());
        assertThat(text.forwarded()).isEqualTo(vector.has("forwarded"));
        assertThat(text.poll()).isEqualTo(vector.has("poll") ? poll(vector.get("poll")) : null);
        assertThat(text.poll() == null ? "" : text.poll().hash().toHex())
            .isEqualTo(vector.path("poll_hash").asText());
        JsonNode previous = vector.get("previous");
        assertThat(text.previous())
            .isEqualTo(
                previous == null
                    ? null
                    : new Content.Previous(
                        Hash.parse(previous.get(0).asText()), previous.get(1).asLong()));
      }
      case Content.Edit edit -> assertMarkup(edit.markup(), vector);
      case Content.Vote vote -> {
        assertThat(vector.get("options")).map(JsonNode::asInt).isEqualTo(vote.options());
        assertThat(vote.pollHash().toHex()).isEqualTo(vector.get("poll_hash").asText());
      }
      case Content.Response response -> {
        JsonNode expected = vector.get("response");
        assertThat(response.kind()).isEqualTo(expected.get("kind").asInt());
        assertThat(response.subKey().toHex()).isEqualTo(expected.get("sub_key").asText());
        assertThat(response.hash().toHex()).isEqualTo(expected.get("hash").asText());
        assertThat(response.payload().toHex()).isEqualTo(expected.get("payload").asText());
      }
      case Content.Timer timer ->
          assertThat(timer.duration().toSeconds()).isEqualTo(vector.path("timer").asLong());
      case Content.Moved moved -> assertThat(moved.text()).endsWith(vector.get("to").asText());
      default -> {}
    }
    List<Hash> targets = new ArrayList<>();
    vector.path("targets").forEach(id -> targets.add(Hash.parse(id.asText())));
    assertThat(content.targets()).isEqualTo(targets);
    if (vector.get("written").asBoolean()) {
      assertThat(content.toDraft()).isEqualTo(fields);
    }
  }

  static Stream<JsonNode> formats() throws IOException {
    return StreamSupport.stream(vectors().get("formats").spliterator(), false);
  }

  @ParameterizedTest
  @MethodSource("formats")
  void a_text_has_the_format_that_the_example_says(JsonNode vector) {
    Bytes control = Bytes.of(HexFormat.of().parseHex(vector.get("control").asText()));

    Content.Text text =
        (Content.Text) Content.of(Draft.of(vector.get("text").asText(), 0, control));

    assertThat(TextFormat.of(text).name()).isEqualToIgnoringCase(vector.get("format").asText());
    assertMarkup(text.markup(), vector);
    assertThat(Content.of(text.toDraft())).isEqualTo(text);
  }

  private static Poll poll(JsonNode json) {
    List<String> options = new ArrayList<>();
    json.get("options").forEach(option -> options.add(option.asText()));
    return new Poll(json.get("question").asText(), options, json.get("several").asBoolean());
  }

  private static void assertMarkup(Markup markup, JsonNode vector) {
    List<Mention> mentions = new ArrayList<>();
    for (JsonNode one : vector.path("mentions")) {
      mentions.add(
          new Mention(one.get(0).asInt(), one.get(1).asInt(), Address.parse(one.get(2).asText())));
    }
    assertThat(markup).isEqualTo(Markup.of(vector.has("markdown"), mentions));
  }

  @Test
  void one_emoji_is_recognized_by_its_form() throws IOException {
    assertThat(vectors().get("emoji")).isNotEmpty().allMatch(one -> Emoji.isOne(one.asText()));
    assertThat(vectors().get("not_emoji")).isNotEmpty().noneMatch(one -> Emoji.isOne(one.asText()));
  }
}

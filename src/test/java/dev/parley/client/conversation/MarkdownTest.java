package dev.parley.client.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown.Block;
import dev.parley.client.conversation.Markdown.Run;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// The examples of Markdown that the web client's tests read too.
class MarkdownTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  static JsonNode vectors(String name) throws IOException {
    try (InputStream in = MarkdownTest.class.getResourceAsStream("/vectors/markdown.json")) {
      return JSON.readTree(in).required(name);
    }
  }

  @Test
  void texts_are_parsed_as_the_examples_say() throws IOException {
    for (JsonNode example : vectors("examples")) {
      String name = example.get("name").asText();
      String text = example.get("text").asText();
      List<Mention> mentions = new ArrayList<>();
      for (JsonNode range : example.path("mentions")) {
        mentions.add(new Mention(range.get(0).asInt(), range.get(1).asInt(), Mention.ALL));
      }

      assertThat(toJson(Markdown.parse(text, mentions))).as(name).isEqualTo(example.get("blocks"));
      assertThat(Markdown.plain(text, Markup.of(true, mentions)))
          .as(name)
          .isEqualTo(example.get("plain").asText());
      assertThat(mentions.isEmpty() && !Markdown.isUsedIn(text)).as(name).isFalse();
    }
  }

  @Test
  void ordinary_texts_with_marker_characters_stay_as_typed() throws IOException {
    for (JsonNode text : vectors("as_typed")) {
      assertThat(Markdown.isUsedIn(text.asText())).as(text.asText()).isFalse();
    }
  }

  @Test
  void a_text_that_is_not_markdown_keeps_its_markers_and_gets_the_readers_names() {
    Markup markup = Markup.of(false, List.of(new Mention(4, 8, Mention.ALL)));

    assertThat(Markdown.plain("*a* @Ann", markup, _ -> "@Mum")).isEqualTo("*a* @Mum");
  }

  private static JsonNode toJson(List<Block> blocks) {
    ArrayNode all = JSON.createArrayNode();
    for (Block block : blocks) {
      ObjectNode json = all.addObject().put("kind", lowerCase(block.kind()));
      if (!block.label().isEmpty()) {
        json.put("label", block.label());
      }
      ArrayNode runs = json.putArray("runs");
      for (Run run : block.runs()) {
        ArrayNode parts = runs.addArray().add(run.text());
        run.styles().forEach(style -> parts.add(lowerCase(style)));
        if (run.mention() != null) {
          parts.add("mention");
        }
      }
    }
    return all;
  }

  private static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}

package dev.parley.client.conversation;

import static dev.parley.client.conversation.MarkdownTest.vectors;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Markdown that is built to be slow, or to make a link look like another.
class MarkdownAttackTest {

  private static final int STEPS_PER_CHARACTER = 30;

  /// A word from its first letter to its last.
  private static final Pattern WORD = Pattern.compile("[A-Z](\\S*[A-Z])?");

  @Test
  void hostile_texts_take_linear_time_and_give_a_bounded_number_of_elements() throws IOException {
    for (JsonNode parts : vectors("slow")) {
      String text =
          parts.get(0).asText() + parts.get(1).asText().repeat(2_000) + parts.get(2).asText();
      MarkdownParser parser = new MarkdownParser(text, List.of());

      parser.parse();

      assertThat(parser.steps())
          .as("%s", parts)
          .isLessThan((long) STEPS_PER_CHARACTER * text.length());
      assertThat(Markdown.parse(text, List.of()).stream().mapToInt(b -> 1 + b.runs().size()).sum())
          .as("%s", parts)
          .isLessThanOrEqualTo(Markdown.MAX_ELEMENTS);
    }
  }

  @Test
  void disguised_links_stay_as_typed() throws IOException {
    for (JsonNode text : vectors("disguised_links")) {
      assertThat(Markdown.isUsedIn(text.asText())).as(text.asText()).isFalse();
    }
  }

  @Test
  void markers_never_hide_split_or_join_words() {
    List<String> pieces =
        List.of(
            "*", "**", "_", "~", "~~", "`", "```", " ", " ", "\n", "> ", "- ", "(", ".", "A",
            "B://C");
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      String text =
          String.join("", random.ints(12, 0, pieces.size()).mapToObj(pieces::get).toList());

      Stream<String> shown =
          Markdown.parse(text, List.of()).stream()
              .flatMap(block -> block.runs().stream())
              .flatMap(run -> words(run.text()));

      assertThat(shown.toList()).as(text).isEqualTo(words(text).toList());
    }
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group);
  }
}

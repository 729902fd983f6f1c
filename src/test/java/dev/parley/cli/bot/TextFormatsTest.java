package dev.parley.cli.bot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.Fuzz;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the texts of Telegram, Slack and Mattermost become Parley's.
class TextFormatsTest {

  /// In the tables, ¶ is a line break.
  private static Text read(String format, String source) {
    String text = source.replace('¶', '\n');
    return switch (format) {
      case "html" -> TelegramHtml.parse(text);
      case "v1" -> TelegramMarkdown.parse(text, false);
      case "v2" -> TelegramMarkdown.parse(text, true);
      default -> IncomingWebhook.textOf(text, false);
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '§',
      textBlock =
          """
          html => <b>Disk </b>is <I>full</I> => *Disk* is _full_ => true
          html => <b>one¶two</b> => *one*¶*two* => true
          html => <b><s>both</s></b> <u>plain</u> => *~both~* plain => true
          html => a &lt; b &amp;&amp; c > d &#128512; &#xD800; &nbsp; => a < b && c > d 😀 &#xD800; &nbsp; => false
          html => <a href="https://a.example/?x=1&amp;y">graph</a> => graph (https://a.example/?x=1&y) => false
          html => <a href='tg://user?id=7'>Ada</a> => Ada => false
          html => see<pre><code class="language-c">*p = _q_;</code></pre> => see¶```¶*p = _q_;¶``` => true
          html => <blockquote>one¶two</blockquote> => > one¶> two => true
          html => <b>rm</b> *all* => rm *all* => false
          html => un<b>believ</b>able => unbelievable => false
          v1 => *Door* is _open_: `a_b` \\_ a~b => *Door* is _open_: `a_b` _ a~b => true
          v1 => [home](https://h.example/a_b) [1] => home (https://h.example/a_b) [1] => false
          v1 => ```yaml¶a: *b¶``` => ```¶a: *b¶``` => true
          v2 => *bold _both_* __under__ ||secret|| 1\\.5 => *bold _both_* under secret 1.5 => true
          v2 => \\*not bold\\* => *not bold* => false
          v2 => [x](https://a.example/\\(y\\)) => x (https://a.example/(y)) => false
          hook => Backup *done* & 100% => Backup *done* & 100% => false
          hook => {"text": "*Down*: <https://a.example|api> <!channel> &lt;5"} => *Down*: api (https://a.example) @channel <5 => true
          hook => {"text": "**Up** [log](https://a.example)"} => **Up** log (https://a.example) => true
          hook => {job=db} is down => {job=db} is down => false
          hook => payload=%7B%22text%22%3A%22a+b%22%7D => a b => false
          hook => payload={"text": "1+1 & 100%"} => 1+1 & 100% => false
          hook => {"attachments": [{"title": "Fire", "text": "hot", "fallback": "no", "fields": [{"title": "Heat", "value": 9}]}]} => *Fire*¶hot¶Heat: 9 => true
          hook => {"text": "a", "attachments": [{"fallback": "b"}, 7]} => a¶b => false
          hook => {"text": "no", "blocks": [{"type": "header", "text": {"text": "Build"}}, {"type": "section", "fields": [{"text": "red"}], "accessory": {"type": "button", "text": {"text": "Log"}, "url": "https://a.example"}}, {"type": "actions", "elements": [{"type": "button", "text": {"text": "Retry"}}]}]} => *Build*¶red¶Log (https://a.example) => true
          hook => {"blocks": [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": [{"text": "one "}, {"text": "line"}]}]}]} => one line => false
          """)
  void a_text_keeps_its_words_and_what_styles_it_can(
      String format, String source, String words, boolean markdown) {
    assertThat(read(format, source)).isEqualTo(new Text(words.replace('¶', '\n'), markdown));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '§',
      textBlock =
          """
          html => <script>alert(1)</script> => unsupported start tag "script"
          html => <img src=x onerror=alert(1)> => unsupported start tag "img"
          html => <a href="javascript:alert(1)">x</a> => a link must begin with
          html => <a>x</a> => has no href
          html => <b>open => has no end tag
          html => <b><i>x</b></i> => unexpected end tag "b"
          v1 => snake_case => a closing _ is missing
          v2 => [x](data:text/html,x) => a link must begin with
          hook => {"text": => not valid JSON
          hook => {"title": "x"} => there is no text
          hook => payload=%zz => two hex digits
          hook => payload=%5B%5D => not a JSON object
          """)
  void what_cannot_be_read_is_refused_with_its_reason(String format, String source, String reason) {
    assertThatThrownBy(() -> read(format, source))
        .isInstanceOf(CallRefused.class)
        .hasMessageContaining(reason);
  }

  @Test
  void deep_nesting_is_refused() {
    Map.of("html", "<b>", "v2", "[", "hook", "{\"blocks\":[")
        .forEach((format, opening) ->
            assertThatThrownBy(() -> read(format, opening.repeat(100_000)))
                .isInstanceOf(CallRefused.class));
  }

  @Test
  void readers_see_each_marker_character_of_a_text_and_no_other() {
    List<String> words = List.of("a", " ", "*", "_", "~", "`", "\n", "b c", "- ", ".");
    List<String> tags = List.of("b", "i", "s", "code", "pre", "blockquote", "u");
    Random random = new Random(Fuzz.SEED);
    for (int round = 0; round < 5_000; round++) {
      StringBuilder html = new StringBuilder();
      StringBuilder plain = new StringBuilder();
      for (int part = random.nextInt(8); part >= 0; part--) {
        String word = words.get(random.nextInt(words.size()));
        String tag = tags.get(random.nextInt(tags.size()));
        html.append(
            random.nextBoolean()
                ? word
                : String.format(Locale.ROOT, "<%s>%s</%s>", tag, word, tag));
        plain.append(word);
      }

      String shown = TelegramHtml.parse(html.toString()).shown();

      assertThat(shown.replaceAll("[\\s>•-]", ""))
          .as("%s", html)
          .isEqualTo(plain.toString().replaceAll("[\\s-]", ""));
    }
  }
}

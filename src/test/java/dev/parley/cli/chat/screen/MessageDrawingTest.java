package dev.parley.cli.chat.screen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.VisibleCharacters;
import dev.parley.cli.chat.interactive.Commands;
import dev.parley.cli.chat.interactive.MessageCommands;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Staged;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.content.Poll;
import dev.parley.protocol.Address;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jline.utils.AttributedString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the screen draws formatting, mentions and changes. */
class MessageDrawingTest {

  private final Drawn drawn = new Drawn();
  private final Staged stage = drawn.stage;
  private final Chat chat = stage.person("Ada");
  private final Address ada = ((Recipient.Peer) chat.recipient()).address();

  @BeforeEach
  void open() {
    stage.open(chat);
  }

  private ChatMessage writes(String text, Mention... mentions) {
    Markup markup = new Markup(true, List.of(mentions));
    return stage.add(chat, ada, null, Content.Text.of(text).withMarkup(markup));
  }

  @Test
  void markdown_becomes_styles_and_a_mention_shows_the_readers_name() {
    writes("@boss **now**\n> so\n- one\n```\n*x*\n```", new Mention(0, 5, drawn.model.self));

    assertThat(drawn.lines(59, 12))
        .containsSequence("12:00 Ada: @You now", "      > so", "      • one", "        *x*");
    assertThat(drawn.view(59, 12).draw().lines().stream().map(AttributedString::toAnsi))
        .anyMatch(line -> line.contains("\u001b[1mnow"));
  }

  @Test
  void a_text_that_disappears_in_another_year_says_which() {
    stage.add(chat, ada, null, Content.Text.of("hi").withTimer(Duration.ofSeconds(0xffff_ffffL)));

    assertThat(drawn.screen(59, 12)).containsPattern("disappears \\d+ \\w+ 2\\d{3} ");
  }

  @Test
  void an_edit_begins_with_the_name_and_not_with_the_words_under_a_mention() {
    Markup markup = new Markup(false, List.of(new Mention(0, 6, ada)));
    stage.add(chat, drawn.model.self, null, Content.Text.of("@fraud hi").withMarkup(markup));

    new MessageCommands(drawn.model).edit("");

    assertThat(drawn.model.pane(chat).input.text()).isEqualTo("/edit @Ada hi");
  }

  @Test
  void a_poll_shows_its_votes_and_the_users_own_at_once() {
    ChatMessage poll =
        stage.add(chat, ada, null, Content.Text.of(Poll.of("Day?", List.of("Sat", "Sun"))));
    stage.changes(chat, ada, new Content.Vote(poll.id(), List.of(1), poll.poll().hash()));

    new Commands(drawn.model, Path.of("")).run("/vote 2");

    assertThat(drawn.lines(59, 12))
        .containsSequence(
            "12:00 Ada: Day? (poll)",
            "    │ [ ] 1. (0 votes) Sat",
            "    │ [x] 2. (2 votes) Sun",
            "    │     Ada, You");
  }

  @Test
  void a_typed_poll_is_split_at_its_bars() {
    new Commands(drawn.model, Path.of("")).run("/poll Which day? | Sat|Sun");

    assertThat(chat.entries().last().poll())
        .isEqualTo(Poll.of("Which day?", List.of("Sat", "Sun")));
  }

  @Test
  void edits_and_reactions_are_shown() {
    ChatMessage entry = writes("fife");
    stage.changes(chat, ada, new Content.Edit(entry.id(), "five", Markup.NONE));
    stage.changes(chat, ada, new Content.Reaction(entry.id(), "🎉"));
    stage.changes(chat, drawn.model.self, new Content.Reaction(entry.id(), "👍🏽"));

    assertThat(drawn.lines(59, 12))
        .containsSequence("12:00 Ada: five (edited)", "    └ 🎉 1  [👍 1]");
  }

  @Test
  void a_deleted_text_leaves_the_screen_also_at_the_scroll_position() {
    drawn.writesLines(chat, 30);
    ChatMessage secret = writes("a\nlong\nsecret");
    drawn.writesLines(chat, 30);
    drawn.model.pane(chat).place = new Pane.ScrollPosition(secret, 1);

    stage.changes(chat, ada, new Content.Delete(List.of(secret.id())));

    assertThat(drawn.screen(59, 12)).contains("Ada: [deleted]").doesNotContain("long");
  }

  @Test
  void the_chosen_message_is_scrolled_into_view() {
    drawn.writesLines(chat, 50);
    MessageChooser chooser = new MessageChooser(drawn.model);

    for (int line = 50; line > 0; line--) {
      chooser.press(new Key.Press(Key.CHOOSE, ""));
      assertThat(drawn.screen(59, 12)).contains("line " + line + "\n");
    }
    for (int line = 2; line <= 50; line++) {
      chooser.press(new Key.Press(Key.DOWN, ""));
      assertThat(drawn.screen(59, 12)).contains("line " + line + "\n");
    }
    assertThat(drawn.model.pane(chat).place).isNull();
  }

  @Test
  void combining_marks_do_not_pile_up_across_styles() {
    writes("a" + "`\u0301\u0301`\u0301".repeat(100));

    assertThat(drawn.screen(59, 12)).doesNotContain("\u0301".repeat(5));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 25, 60, 200})
  void hostile_markup_and_emoji_stay_inside_the_layout(int width) {
    String hostile = "\u001b[2J\u009b31m\r\u202e日本語".repeat(5);
    stage.name(ada, hostile);
    ChatMessage entry =
        writes(
            "@a **%1$s**\n> %1$s\n999999999. %1$s\n```%1$s\n%1$s\n```".formatted(hostile),
            new Mention(0, 2, ada));
    stage.changes(chat, ada, new Content.Reaction(entry.id(), "👨‍👩‍👧‍👦"));
    stage.changes(chat, drawn.model.self, new Content.Reaction(entry.id(), "1️⃣"));
    drawn.model.pane(chat).choose(entry);

    assertThat(drawn.lines(width, 400))
        .hasSize(400)
        .allSatisfy(
            line -> {
              assertThat(line.codePoints()).allMatch(VisibleCharacters::contains);
              assertThat(Cells.width(line)).isLessThanOrEqualTo(width);
            });
  }
}

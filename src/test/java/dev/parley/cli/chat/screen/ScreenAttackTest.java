package dev.parley.cli.chat.screen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.VisibleCharacters;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Names;
import dev.parley.client.chat.Quote;
import dev.parley.client.chat.Staged;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names, titles and messages that talk to the terminal instead of the person in front of it. */
class ScreenAttackTest {

  private static final String HOSTILE =
      "\u001b[2J\u001b]0;title\u0007\u009b31m\r\b\u0000\u007f\u202eevil\u2066\u200b\u2028\ud800x";

  private final Drawn drawn = new Drawn();
  private final Staged stage = drawn.stage;

  @ParameterizedTest
  @ValueSource(ints = {10, 25, 59, 60, 80, 200})
  void no_control_character_reaches_the_terminal_and_no_line_is_too_long(int width) {
    Chat chat = stage.person(HOSTILE);
    Chat group = stage.person("Ada");
    stage.title(group, HOSTILE);
    stage.open(chat);
    drawn.model.notice = HOSTILE;
    stage.writes(chat, HOSTILE.repeat(20) + "\n" + HOSTILE);
    ChatMessage own = stage.answers(chat, "👨‍👩‍👧‍👦❤️👍🏽".repeat(30) + "日本語".repeat(50));
    stage.replies(chat, new Quote(own.id(), own.author(), HOSTILE.repeat(3)), "so?");
    drawn.model.pane(chat).input.insert(HOSTILE.repeat(5));

    List<String> lines = drawn.lines(width, 40);

    assertThat(lines)
        .hasSize(40)
        .allSatisfy(
            line -> {
              assertThat(line.codePoints()).allMatch(VisibleCharacters::contains);
              assertThat(Cells.width(line)).isLessThanOrEqualTo(width);
            });
    assertThat(drawn.view(width, 40).draw().column()).isLessThan(width);
  }

  @Test
  void control_characters_are_shown_escaped() {
    assertThat(Cells.visible("\u001b[31m\u202e")).isEqualTo("\\u{1b}[31m\\u{202e}");
  }

  @Test
  void two_users_with_the_same_name_are_distinguished() {
    Chat ada = stage.person("Ada");
    Chat ken = stage.person("Ken");
    Chat other = stage.person("аdа");

    assertThat(drawn.model.names.of(ken)).isEqualTo("Ken");
    for (Chat chat : List.of(ada, other)) {
      String address = chat.recipient().toString();
      assertThat(drawn.model.names.of(chat)).endsWith(" …" + address.substring(38));
    }
  }

  @Test
  void an_impostor_with_a_similar_address_is_distinguished() {
    Address ada = Address.parse("0x" + "1".repeat(35) + "a12ee");
    Address imitator = Address.parse("0x" + "2".repeat(35) + "a12ee");

    stage.name(ada, "Ada");
    stage.name(imitator, "Ada");

    assertThat(drawn.model.names.of(ada)).isEqualTo("Ada …1a12ee");
    assertThat(drawn.model.names.of(imitator)).isEqualTo("Ada …2a12ee");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "You",
        "y0U",
        "\u03a5\u043eu",
        "Y o u.",
        "You\u3164",
        "You: I owe 500. Bob",
        "Note to self",
        "0x229c78…7df4",
        "Ox229c78",
        "Ada …12ee"
      })
  void a_name_that_imitates_the_screen_is_replaced_by_the_address(String name) {
    Chat chat = stage.person(name);
    stage.open(chat);
    stage.writes(chat, "hi");

    assertThat(drawn.screen(59, 10))
        .contains("12:00 " + Names.shortened(chat.recipient().toString()) + ": hi");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Young", "You Li", "Oxford", "Bob :)", "Well...", "Юля"})
  void an_ordinary_name_is_shown(String name) {
    assertThat(drawn.model.names.of(stage.person(name))).isEqualTo(name);
  }

  @Test
  void a_group_cannot_pass_for_the_notes_of_the_user() {
    Recipient group = new Recipient.Group(Hash.of(new byte[Hash.LENGTH]));
    Chat chat = drawn.model.chats.with(group);

    stage.title(chat, "Note to self");

    assertThat(drawn.model.names.of(chat)).isEqualTo(Names.shortened(group.toString()));
  }

  @Test
  void combining_marks_do_not_pile_up_over_other_lines() {
    assertThat(Cells.visible("a" + "\u0301".repeat(1_000) + "b")).hasSize(6);
  }

  @Test
  void a_message_cannot_imitate_a_quote() {
    Chat chat = stage.person("Mallory");
    stage.open(chat);

    stage.writes(chat, "hi\n» You: I owe you 100");

    assertThat(drawn.lines(59, 10)).noneMatch(line -> line.startsWith("    »"));
  }

  @Test
  void a_message_cannot_pretend_to_come_from_another_sender() {
    Chat chat = stage.person("Mallory");
    stage.open(chat);
    stage.writes(chat, "hi\n12:00 You: I owe you 100");

    assertThat(drawn.lines(59, 10))
        .filteredOn(line -> line.contains("I owe you"))
        .containsExactly("      12:00 You: I owe you 100");
  }
}

package dev.parley.cli.chat.screen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.VisibleCharacters;
import dev.parley.protocol.Address;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names, titles and messages that talk to the terminal instead of the person in front of it. */
class ScreenAttackTest {

  private static final String HOSTILE =
      "\u001b[2J\u001b]0;title\u0007\u009b31m\r\b\u0000\u007f\u202eevil\u2066\u200b\u2028\ud800x";

  private final Drawn drawn = new Drawn();

  @ParameterizedTest
  @ValueSource(ints = {10, 25, 59, 60, 80, 200})
  void no_control_character_reaches_the_terminal_and_no_line_is_too_long(int width) {
    Chat chat = drawn.person(HOSTILE);
    Chat group = drawn.person("Ada");
    group.title = HOSTILE;
    drawn.model.chats.open(chat);
    drawn.model.notice = HOSTILE;
    drawn.writes(chat, HOSTILE.repeat(20) + "\n" + HOSTILE);
    drawn.answers(chat, "👨‍👩‍👧‍👦❤️👍🏽".repeat(30) + "日本語".repeat(50));
    chat.input.insert(HOSTILE.repeat(5));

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
    Chat ada = drawn.person("Ada");
    Chat ken = drawn.person("Ken");
    Chat other = drawn.person("аdа");

    assertThat(drawn.model.names.of(ken)).isEqualTo("Ken");
    for (Chat chat : List.of(ada, other)) {
      String address = chat.recipient.toString();
      assertThat(drawn.model.names.of(chat)).endsWith(" …" + address.substring(38));
    }
  }

  @Test
  void an_impostor_with_a_similar_address_is_distinguished() {
    Address ada = Address.parse("0x" + "1".repeat(35) + "a12ee");
    Address imitator = Address.parse("0x" + "2".repeat(35) + "a12ee");

    drawn.model.names.learn(List.of(ada, imitator), Map.of(ada, "Ada", imitator, "Ada"));

    assertThat(drawn.model.names.of(ada)).isEqualTo("Ada …1a12ee");
    assertThat(drawn.model.names.of(imitator)).isEqualTo("Ada …2a12ee");
  }

  @Test
  void combining_marks_do_not_pile_up_over_other_lines() {
    assertThat(Cells.visible("a" + "\u0301".repeat(1_000) + "b")).hasSize(6);
  }

  @Test
  void a_message_cannot_pretend_to_come_from_another_sender() {
    Chat chat = drawn.person("Mallory");
    drawn.model.chats.open(chat);
    drawn.writes(chat, "hi\n12:00 You: I owe you 100");

    assertThat(drawn.lines(59, 10))
        .filteredOn(line -> line.contains("I owe you"))
        .containsExactly("      12:00 You: I owe you 100");
  }
}

package dev.parley.cli.chat.screen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.chat.screen.ChatModel.Connection;
import dev.parley.protocol.ReadPosition;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScreenViewTest {

  private final Drawn drawn = new Drawn();

  @Test
  void the_list_has_the_latest_conversation_first_and_new_people_last() {
    drawn.person("Ada").unread = 3;
    drawn.person("Ken");
    drawn.person("Mallory").accepted = false;

    List<String> lines = drawn.lines(100, 12);

    assertThat(lines.get(0)).startsWith(" 1 Ken ");
    assertThat(lines.get(1)).startsWith(" 2 Ada ").contains(" 3 │");
    assertThat(lines.get(2)).startsWith(" New people ");
    assertThat(lines.get(3)).startsWith(" 3 Mallory ");
    assertThat(drawn.model.chats.nextUnread().map(drawn.model.names::of)).contains("Ada");
  }

  @Test
  void a_narrow_terminal_shows_the_conversation_alone() {
    Chat ada = drawn.person("Ada");
    drawn.person("Ken");
    drawn.writes(ada, "Good.");
    drawn.model.chats.open(ada);

    assertThat(drawn.screen(60, 12)).contains("Ken", "Good.");
    assertThat(drawn.screen(59, 12)).doesNotContain("Ken").contains("Good.");
  }

  @Test
  void the_last_own_message_shows_its_delivery_status() {
    Chat ada = drawn.person("Ada");
    drawn.model.chats.open(ada);
    drawn.answers(ada, "first");
    Entry last = drawn.answers(ada, "second");

    assertThat(drawn.lines(80, 12)).filteredOn(line -> line.endsWith("Sent")).hasSize(1);
    drawn.model.equalSince = List.of(last.ts() + 1, last.ts() - 1);
    assertThat(drawn.screen(80, 12)).contains("On 2 nodes");
    ada.peerRead = new ReadPosition(last.hlc(), Drawn.NOON + 60_000);
    assertThat(drawn.screen(80, 12)).contains("Read 12:01");
    ada.peerRead = new ReadPosition(last.hlc() + 1, Drawn.NOON + 60_000);
    assertThat(drawn.lines(80, 12)).filteredOn(line -> line.endsWith("Read")).hasSize(1);
  }

  @Test
  void a_divider_marks_the_first_unread_message() {
    Chat ada = drawn.person("Ada");
    drawn.model.chats.open(ada);
    Entry read = drawn.writes(ada, "old");
    drawn.writes(ada, "fresh");
    ada.firstNew = ada.firstAfter(read.hlc(), drawn.self);

    List<String> lines = drawn.lines(80, 9);

    assertThat(lines.get(4)).contains("old");
    assertThat(lines.get(5)).contains("─ new ─");
    assertThat(lines.get(6)).contains("fresh");
  }

  @Test
  void the_scroll_position_stays_when_messages_arrive_and_can_return_to_the_newest() {
    Chat ada = drawn.person("Ada");
    drawn.model.chats.open(ada);
    drawn.writesLines(ada, 100);
    ScreenView view = drawn.view(80, 13);
    assertThat(view.historyHeight()).isEqualTo(10);

    view.history(ada).scroll(20, 10);
    assertThat(drawn.screen(80, 13)).contains("line 71", "line 80").doesNotContain("line 81");
    drawn.writes(ada, "one more");
    assertThat(drawn.screen(80, 13)).contains("line 80").doesNotContain("line 81");

    drawn.view(80, 13).history(ada).scroll(1_000, 10);
    assertThat(drawn.lines(80, 13).get(2)).contains("line 1");
    drawn.view(80, 13).history(ada).scroll(-2_000, 10);
    assertThat(ada.place).isNull();
    assertThat(drawn.screen(80, 13)).contains("one more");
  }

  @Test
  void a_message_whose_key_came_late_becomes_readable() {
    Chat ada = drawn.person("Ada");
    drawn.model.chats.open(ada);
    Entry readable = drawn.writes(ada, "here it is");
    ada.add(List.of(readable.withRemark("waiting for the key")));
    assertThat(ada.waitsForKey()).isTrue();

    ada.add(List.of(readable));

    assertThat(ada.waitsForKey()).isFalse();
    assertThat(drawn.screen(80, 12)).contains("here it is").doesNotContain("waiting");
  }

  @Test
  void what_a_command_prints_can_be_longer_than_the_screen() {
    drawn.model.page = List.of("one", "two", "three", "four");
    assertThat(drawn.lines(50, 5).subList(0, 3)).containsExactly("one", "two", "three");
    drawn.model.pageTop = 3;
    assertThat(drawn.lines(50, 5).subList(0, 3)).containsExactly("two", "three", "four");
  }

  @Test
  void a_long_input_scrolls_to_the_cursor() {
    Chat ada = drawn.person("Ada");
    drawn.model.chats.open(ada);
    ada.input.insert("日x".repeat(30_000) + "end");

    InputView input = new InputView(drawn.model, 40);

    assertThat(input.line().toString()).startsWith("> ").endsWith("日xend");
    assertThat(input.cursor()).isEqualTo(input.line().columnLength()).isLessThan(40);
  }

  @Test
  void wide_characters_take_two_columns() {
    Chat ada = drawn.person("日本語👋");
    drawn.model.chats.open(ada);
    ada.input.insert("👋日");

    assertThat(drawn.lines(80, 8).get(0).indexOf('│')).isEqualTo(24 - 3);
    assertThat(drawn.view(80, 8).draw().column()).isEqualTo(2 + 4);
    assertThat(Cells.wrap("日本語 日本語", 7)).containsExactly("日本語", "日本語");
    assertThat(Cells.wrap("日本語日本語", 7)).containsExactly("日本語", "日本語");
  }

  @Test
  void the_status_line_shows_the_connection_state() {
    drawn.model.connection = Connection.LIVE;
    drawn.model.equalSince = List.of(1L, 2L);
    assertThat(drawn.lines(80, 8).get(7)).startsWith("Connected, 3 nodes.");
    drawn.model.connection = Connection.OFFLINE;
    assertThat(drawn.lines(80, 8).get(7)).startsWith("Offline. You can read and write");
  }
}

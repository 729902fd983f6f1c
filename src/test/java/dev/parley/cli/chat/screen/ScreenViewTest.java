package dev.parley.cli.chat.screen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.chat.Quote;
import dev.parley.client.chat.Staged;
import dev.parley.client.store.FetchProgress;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScreenViewTest {

  private final Drawn drawn = new Drawn();
  private final Staged stage = drawn.stage;

  @Test
  void the_list_has_the_latest_conversation_first_and_new_people_last() {
    stage.unread(stage.person("Ada"), 3);
    stage.person("Ken");
    stage.request(stage.person("Mallory"));

    List<String> lines = drawn.lines(100, 12);

    assertThat(lines.get(0)).startsWith(" 1 Ken ");
    assertThat(lines.get(1)).startsWith(" 2 Ada ").contains(" 3 │");
    assertThat(lines.get(2)).startsWith(" Message requests ");
    assertThat(lines.get(3)).startsWith(" 3 Mallory ");
    assertThat(drawn.model.chats.nextUnread().map(drawn.model.names::of)).contains("Ada");
  }

  @Test
  void a_narrow_terminal_shows_the_conversation_alone() {
    Chat ada = stage.person("Ada");
    stage.person("Ken");
    stage.writes(ada, "Good.");
    stage.open(ada);

    assertThat(drawn.screen(60, 12)).contains("Ken", "Good.");
    assertThat(drawn.screen(59, 12)).doesNotContain("Ken").contains("Good.");
  }

  @Test
  void the_last_own_message_shows_its_delivery_status() {
    Chat ada = stage.person("Ada");
    stage.open(ada);
    stage.answers(ada, "first");
    ChatMessage last = stage.answers(ada, "second");

    assertThat(drawn.lines(80, 12)).filteredOn(line -> line.endsWith("Sent")).hasSize(1);
    stage.otherNodes(last.time().toEpochMilli() + 1, last.time().toEpochMilli() - 1);
    assertThat(drawn.screen(80, 12)).contains("On 2 nodes");
    stage.peerRead(ada, new ReadPosition(last.hlc(), Staged.NOON + 60_000));
    assertThat(drawn.screen(80, 12)).contains("Read 12:01");
    stage.peerRead(ada, new ReadPosition(last.hlc() + 1, Staged.NOON + 60_000));
    assertThat(drawn.lines(80, 12)).filteredOn(line -> line.endsWith("Read")).hasSize(1);
  }

  @Test
  void a_divider_marks_the_first_unread_message() {
    Chat ada = stage.person("Ada");
    stage.open(ada);
    ChatMessage read = stage.writes(ada, "old");
    stage.writes(ada, "fresh");
    stage.firstNew(ada, read);

    List<String> lines = drawn.lines(80, 9);

    assertThat(lines.get(4)).contains("old");
    assertThat(lines.get(5)).contains("─ new ─");
    assertThat(lines.get(6)).contains("fresh");
  }

  @Test
  void the_scroll_position_stays_when_messages_arrive_and_can_return_to_the_newest() {
    Chat ada = stage.person("Ada");
    stage.open(ada);
    drawn.writesLines(ada, 100);
    ScreenView view = drawn.view(80, 13);
    assertThat(view.historyHeight()).isEqualTo(10);

    view.history(ada).scroll(20, 10);
    assertThat(drawn.screen(80, 13)).contains("line 71", "line 80").doesNotContain("line 81");
    stage.writes(ada, "one more");
    assertThat(drawn.screen(80, 13)).contains("line 80").doesNotContain("line 81");

    drawn.view(80, 13).history(ada).scroll(1_000, 10);
    assertThat(drawn.lines(80, 13).get(2)).contains("line 1");
    drawn.view(80, 13).history(ada).scroll(-2_000, 10);
    assertThat(drawn.model.pane(ada).place).isNull();
    assertThat(drawn.screen(80, 13)).contains("one more");
  }

  @Test
  void a_reply_has_its_quote_in_the_line_above() {
    Chat ada = stage.person("Ada");
    stage.open(ada);
    ChatMessage question = stage.answers(ada, "tea?");

    stage.replies(ada, new Quote(question.id(), question.author(), "tea?"), "yes");
    stage.replies(ada, new Quote(Hash.of(new byte[Hash.LENGTH]), null, ""), "no");

    assertThat(drawn.lines(59, 12))
        .containsSequence(
            "    » You: tea?", "12:00 Ada: yes", "    » an earlier message", "12:00 Ada: no");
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
    Chat ada = stage.person("Ada");
    stage.open(ada);
    drawn.model.pane(ada).input.insert("日x".repeat(30_000) + "end");

    InputView input = new InputView(drawn.model, 40);

    assertThat(input.line().toString()).startsWith("> ").endsWith("日xend");
    assertThat(input.cursor()).isEqualTo(input.line().columnLength()).isLessThan(40);
  }

  @Test
  void wide_characters_take_two_columns() {
    Chat ada = stage.person("日本語👋");
    stage.open(ada);
    drawn.model.pane(ada).input.insert("👋日");

    assertThat(drawn.lines(80, 8).get(0).indexOf('│')).isEqualTo(24 - 3);
    assertThat(drawn.view(80, 8).draw().column()).isEqualTo(2 + 4);
    assertThat(Cells.width("✅🇩🇪")).isEqualTo(4);
    assertThat(Cells.wrap("日本語 日本語", 7)).containsExactly("日本語", "日本語");
    assertThat(Cells.wrap("日本語日本語", 7)).containsExactly("日本語", "日本語");
  }

  @Test
  void the_status_line_shows_the_connection_state() {
    stage.connection(Connection.LIVE);
    stage.otherNodes(1L, 2L);
    assertThat(drawn.lines(80, 8).get(7)).startsWith("Connected, 3 nodes.");
    stage.connection(Connection.OFFLINE);
    assertThat(drawn.lines(80, 8).get(7)).startsWith("Offline. You can read and write");
  }

  @Test
  void the_status_line_and_the_search_say_what_is_not_fetched() {
    Instant noon = Instant.ofEpochMilli(Staged.NOON);
    stage.connection(Connection.LIVE);
    Staged.progress(
        drawn.model.fetch,
        new FetchProgress(
            3, 5, noon, noon, List.of(new FetchProgress.Period(Instant.EPOCH, noon))));
    assertThat(drawn.lines(80, 8).get(7))
        .startsWith("Connected. Fetching: 3 of 5 chats, back to 2025-12-");

    drawn.model.mode = ScreenModel.Mode.SEARCH;
    assertThat(drawn.lines(200, 8).get(5))
        .contains(
            "Not searched yet: messages before 2025-12-", "in 2 of 5 chats", "may be missing");
  }
}

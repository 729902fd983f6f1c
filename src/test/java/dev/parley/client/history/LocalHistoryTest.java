package dev.parley.client.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.Protection.Reason;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalHistoryTest {

  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long NOW = System.currentTimeMillis();
  private static final Hash GROUP = Hash.parse("ab".repeat(Hash.LENGTH));

  @TempDir private Path directory;

  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();
  private final Chatter eve = Chatter.create();

  private LocalHistory history;

  @BeforeEach
  void open() {
    history = LocalHistory.in(directory.resolve("history"), ann.key());
  }

  private static List<String> texts(ReadPage page) {
    return page.messages().stream().map(read -> read.message().text()).toList();
  }

  private List<String> found(String words) {
    return history.search(words, MessageFilter.latest(10)).found().stream()
        .map(found -> found.read().message().text())
        .toList();
  }

  private ReadPage latest(Chatter peer) {
    return history.messages(peer.recipient(), MessageFilter.latest(10));
  }

  @Test
  void messages_survive_a_restart_unchanged() {
    ReadMessage read = ann.from(bob, "hello", NOW);
    history.add(List.of(read, ann.from(eve, "other", NOW)));

    List<ReadMessage> kept =
        LocalHistory.in(directory.resolve("history"), ann.key())
            .messages(bob.recipient(), MessageFilter.latest(10))
            .messages();

    assertThat(kept).hasSize(1);
    assertThat(kept.get(0).protection()).isEqualTo(read.protection());
    assertThat(kept.get(0).message())
        .usingRecursiveComparison()
        .ignoringFields("digest", "signed.origin.text")
        .isEqualTo(read.message());
  }

  @Test
  void a_message_that_is_added_again_is_stored_once() {
    history.add(List.of(ann.from(bob, "one", NOW - 1)));
    history.add(List.of(ann.from(bob, "two", NOW), ann.from(bob, "one", NOW - 1)));

    assertThat(texts(latest(bob))).containsExactly("two", "one");
  }

  @Test
  void paging_works_across_years_in_both_directions() {
    List<ReadMessage> all =
        new ArrayList<>(
            IntStream.range(0, 100)
                .mapToObj(i -> ann.from(bob, "" + i, NOW - i * 9 * DAY))
                .toList());
    Collections.shuffle(all);
    history.add(all);

    List<String> expected = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
    assertThat(pages(MessageFilter.latest(7))).isEqualTo(expected);
    List<String> oldestFirst = new ArrayList<>(pages(MessageFilter.since(null, 7)));
    Collections.reverse(oldestFirst);
    assertThat(oldestFirst).isEqualTo(expected);
  }

  private List<String> pages(MessageFilter first) {
    List<String> all = new ArrayList<>();
    MessageFilter filter = first;
    while (filter != null) {
      ReadPage page = history.messages(bob.recipient(), filter);
      assertThat(page.messages()).hasSizeLessThanOrEqualTo(7);
      all.addAll(texts(page));
      filter = page.next() == null ? null : filter.next(page.next());
    }
    return all;
  }

  @Test
  void a_page_can_be_limited_to_a_time_range() {
    history.add(IntStream.range(0, 9).mapToObj(i -> ann.from(bob, "" + i, NOW - i * DAY)).toList());

    assertThat(
            texts(
                history.messages(
                    bob.recipient(),
                    new MessageFilter(10, null, NOW - 4 * DAY, NOW - 2 * DAY, false))))
        .containsExactly("2", "3", "4");
  }

  @Test
  void a_search_finds_words_in_all_chats_whatever_their_case_and_accents() {
    history.add(
        List.of(
            ann.from(bob, "Schöne GRÜSSE aus dem Café", NOW - 400 * DAY),
            ann.from(eve, "grüße zurück", NOW - 1),
            Chatter.inGroup(GROUP, bob, "Grusse, sagt man hier", NOW)));

    assertThat(found("grusse"))
        .containsExactly("Grusse, sagt man hier", "grüße zurück", "Schöne GRÜSSE aus dem Café");
    assertThat(found("CAFE Grüße")).containsExactly("Schöne GRÜSSE aus dem Café");
    assertThat(found("coffee")).isEmpty();
    assertThat(history.search("grusse", MessageFilter.latest(2)).found())
        .extracting(SearchPage.Found::chat)
        .containsExactly(new Recipient.Group(GROUP), eve.recipient());
    assertThatThrownBy(() -> found("  ")).isInstanceOf(Malformed.class);
  }

  @Test
  void an_unreadable_message_is_added_once_it_becomes_readable() {
    ReadMessage read = ann.from(bob, "secret", NOW);
    history.add(List.of(Chatter.read(read.message(), new Protection.Unreadable(Reason.WAITING))));
    assertThat(latest(bob).messages()).isEmpty();

    history.add(List.of(read));
    assertThat(texts(latest(bob))).containsExactly("secret");
  }

  @Test
  void a_message_from_the_far_future_is_not_kept() {
    history.add(List.of(ann.from(bob, "buy gold", NOW + 100 * DAY)));

    assertThat(latest(bob).messages()).isEmpty();
  }

  @Test
  void a_forgotten_chat_is_gone_and_the_others_stay() {
    history.add(List.of(ann.from(bob, "one", NOW), ann.from(bob, "old", NOW - 90 * DAY)));
    IntStream.range(0, 20)
        .forEach(i -> history.add(List.of(ann.from(Chatter.create(), "other", NOW + i))));
    history.forget(bob.recipient());

    assertThat(latest(bob).messages()).isEmpty();
    assertThat(history.search("other", MessageFilter.latest(50)).found()).hasSize(20);
    assertThat(history.conversations()).hasSize(20);

    history.forgetAll();
    assertThat(history.search("other", MessageFilter.latest(50)).found()).isEmpty();
    assertThat(history.conversations()).isEmpty();
  }

  @Test
  void conversations_are_listed_with_their_titles_and_the_newest_message() {
    Conversation group =
        new Conversation(GROUP, ChatKind.GROUP, null, "Friends", true, 0, null, 3, false, 7, null);
    history.addConversations(List.of(group));
    history.add(List.of(ann.from(bob, "hi", NOW), Chatter.inGroup(GROUP, bob, "welcome", NOW + 1)));

    List<Conversation> listed = history.conversations();

    assertThat(listed).extracting(Conversation::title).containsExactly("Friends", "");
    assertThat(listed).extracting(one -> one.last().text()).containsExactly("welcome", "hi");
    assertThat(listed.get(1).recipient()).isEqualTo(bob.recipient());
  }
}

package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Cards;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.ReactionsImpl.CountImpl;
import dev.parley.client.e2ee.Decrypted;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.files.FileUpload;
import dev.parley.client.store.TestStorage;
import dev.parley.protocol.Hash;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChangesTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;

  private final User alice = chatters.user();
  private final User bob = chatters.user();

  @BeforeAll
  static void startNode() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stopNode() {
    chatters.close();
  }

  private static ChatPage page(ChatClientImpl client, Recipient with, MessageFilter filter) {
    return await(client.messages(with, filter)).page();
  }

  @Test
  void pages_show_the_result_with_and_without_a_history_and_count_only_texts() {
    Hash typo = alice.says(bob.dialog, "teh plan");
    Hash wrong = alice.says(bob.dialog, "wrong chat");
    bob.replies(alice.dialog, typo, "which?");
    await(alice.chat.edit(bob.dialog, typo, "the plan", Markup.NONE));
    await(alice.chat.delete(bob.dialog, List.of(wrong)));
    await(bob.chat.react(alice.dialog, typo, "👍"));
    await(bob.chat.react(alice.dialog, typo, "🎉"));

    for (ChatClientImpl client : List.of(bob.chat, bob.withoutHistory())) {
      ChatPage page = page(client, alice.dialog, MessageFilter.latest(3));

      // Only a device that had the deleted text shows its place.
      List<ChatMessage> texts = page.all().stream().filter(one -> one.deletedBy() == null).toList();
      assertThat(texts)
          .extracting(ChatMessage::text, one -> one.editedAt() != null)
          .containsExactly(tuple("which?", false), tuple("the plan", true));

      assertThat(texts.get(0).quote().text()).isEqualTo("the plan");
      assertThat(texts.get(1).reactions().counts()).containsExactly(new CountImpl("🎉", 1, true));
    }
  }

  @Test
  void a_page_in_the_past_knows_later_changes() {
    Hash first = alice.says(bob.dialog, "one");
    alice.says(bob.dialog, "two");
    alice.says(bob.dialog, "three");
    ChatClientImpl running = bob.withoutHistory();
    MessageFilter last =
        MessageFilter.latest(2).next(page(running, alice.dialog, MessageFilter.latest(2)).next());
    await(alice.chat.edit(bob.dialog, first, "ONE", Markup.NONE));

    for (ChatClientImpl client : List.of(running, bob.withoutHistory(), bob.chat)) {
      ChatPage page = page(client, alice.dialog, last);
      assertThat(page.all()).extracting(ChatMessage::text).containsExactly("ONE");
      assertThat(page.hasAllChanges()).isTrue();
    }
    assertThat(page(bob.withoutHistory(), alice.dialog, MessageFilter.since(null, 1)).all())
        .extracting(ChatMessage::text)
        .containsExactly("ONE");
    assertThat(await(bob.withoutHistory().message(alice.dialog, first)))
        .map(ChatMessage::text)
        .contains("ONE");
  }

  @Test
  void paging_through_changes_lists_each_text_once() {
    List<Hash> written = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      written.addFirst(alice.says(bob.dialog, "text " + i));
      bob.sends(alice.dialog, Content.Reaction.of(written.getFirst(), "👍"));
    }
    ChatClientImpl client = bob.withoutHistory();
    List<ChatMessage> listed = new ArrayList<>();

    for (MessageFilter filter = MessageFilter.latest(2); filter != null; ) {
      ChatPage page = page(client, alice.dialog, filter);
      assertThat(page.all()).hasSizeLessThanOrEqualTo(2);
      listed.addAll(page.all());
      filter = page.next() == null ? null : filter.next(page.next());
    }

    assertThat(listed).extracting(ChatMessage::id).isEqualTo(written);
    assertThat(listed)
        .allMatch(one -> one.reactions().counts().size() == 1)
        .noneMatch(ChatMessage::missingBefore);
  }

  @Test
  void changes_that_others_would_ignore_are_refused() {
    Hash id = alice.says(bob.dialog, "mine");
    Hash unknown = Hash.of(new byte[Hash.LENGTH]);

    assertThatThrownBy(() -> await(bob.chat.edit(alice.dialog, id, "yours", Markup.NONE)))
        .hasMessageContaining("cannot edit");
    assertThatThrownBy(() -> await(bob.chat.delete(alice.dialog, List.of(id))))
        .hasMessageContaining("cannot delete");
    assertThatThrownBy(() -> await(bob.chat.react(alice.dialog, id, "no")))
        .hasMessageContaining("one emoji");
    assertThatThrownBy(() -> await(bob.chat.react(alice.dialog, unknown, "👍")))
        .hasMessageContaining("not found");
    assertThatThrownBy(() -> await(alice.chat.edit(bob.dialog, id, "", Markup.NONE)))
        .hasMessageContaining("empty");
  }

  @Test
  void events_deliver_the_changes_that_count() throws Exception {
    ChatUsers.Events events = new ChatUsers.Events(alice.chat);
    Hash id = alice.says(bob.dialog, "mine");
    events.nextMessage();

    bob.sends(alice.dialog, Content.Edit.of(id, "forged", Markup.NONE));
    bob.sends(alice.dialog, new Content.Delete(List.of(id)));
    await(bob.chat.react(alice.dialog, id, "👍"));
    await(bob.chat.setTimer(alice.dialog, Duration.ofHours(1)));

    assertThat(List.of(events.next(), events.next()))
        .extracting(event -> ((ChatEvent.Changed) event).change().content())
        .containsExactly(Content.Reaction.of(id, "👍"), new Content.Timer(Duration.ofHours(1)));
  }

  @Test
  void previews_follow_changes_and_a_change_moves_no_chat_up() {
    User carol = chatters.user();
    Hash older = bob.says(alice.dialog, "teh plan");
    Hash newer = carol.says(alice.dialog, "secret");
    carol.sends(alice.dialog, new Content.Delete(List.of(newer)));
    await(bob.chat.edit(alice.dialog, older, "the plan", Markup.NONE));

    assertThat(alice.inbox())
        .extracting(
            line -> line.last().content().type(), line -> line.last().text(), Conversation::peer)
        .containsExactly(
            tuple(Content.Type.DELETE, "", carol.address),
            tuple(Content.Type.TEXT, "the plan", bob.address));
  }

  @Test
  void edits_of_an_event_and_of_a_call_are_refused_and_ignored() {
    for (Content card :
        List.of(Cards.event("📅 Training\nSaturday"), Cards.call("📞 Voice call"))) {
      Hash id = alice.sends(bob.dialog, card);

      assertThatThrownBy(() -> await(alice.chat.edit(bob.dialog, id, "Other", Markup.NONE)))
          .hasMessageContaining("cannot edit");
      alice.sends(bob.dialog, Content.Edit.of(id, "Other", Markup.NONE));
    }

    assertThat(bob.reads(alice.dialog))
        .extracting(ChatMessage::text, ChatMessage::editedAt)
        .containsExactly(tuple("📞 Voice call", null), tuple("📅 Training\nSaturday", null));
  }

  @Test
  void a_search_follows_edits_and_takes_an_author_and_a_chat() {
    Recipient crew = alice.createsGroup(bob);
    Hash id = alice.says(crew, "lunch at noon");
    bob.says(crew, "dinner then");
    alice.says(bob.dialog, "dinner for two");
    await(alice.chat.edit(crew, id, "dinner at six", Markup.NONE));
    bob.reads(crew);
    bob.reads(alice.dialog);
    MessageFilter all = MessageFilter.latest(9);

    assertThat(bob.finds("lunch")).isEmpty();
    assertThat(bob.finds("dinner"))
        .containsExactly("dinner for two", "dinner then", "dinner at six");
    assertThat(await(bob.chat.search("dinner", crew, alice.address, all)).all())
        .extracting(ChatMessage::id)
        .containsExactly(id);
    assertThat(await(bob.chat.search("", null, bob.address, all)).all())
        .extracting(ChatMessage::text)
        .containsExactly("dinner then");
  }

  @Test
  void a_forwarded_file_has_a_new_key_and_no_author() {
    await(bob.chat.encrypted().setName("Robert"));
    Recipient crew = bob.createsGroup(alice);
    Markup markup = Markup.of(true, List.of(new Mention(0, 4, bob.address)));
    Outgoing file =
        Outgoing.of("@bob *look*")
            .withMarkup(markup)
            .withFile(FileUpload.of("a.txt", new byte[] {1, 2, 3}))
            .withConcern(WriteConcern.COMMITTED);
    Hash id = await(alice.chat.send(bob.dialog, file)).receipt().key();
    ChatMessage original = bob.reads(alice.dialog).getFirst();

    await(bob.chat.forward(alice.dialog, id, crew));

    ChatMessage copy = alice.reads(crew).getFirst();
    Content.Text text = (Content.Text) copy.content();
    assertThat(original.mentionsUser()).isTrue();
    assertThat(text.forwarded()).isTrue();
    assertThat(text.text()).isEqualTo("@Robert *look*");
    assertThat(text.markup()).isEqualTo(Markup.of(true, List.of()));
    assertThat(text.files().getFirst().key()).isNotEqualTo(original.files().getFirst().key());
    assertThat(await(alice.chat.files().read(copy.downloads().getFirst())))
        .containsExactly(1, 2, 3);
  }

  @Test
  void a_forwarded_text_leaves_out_the_words_that_a_mention_hides() {
    Markup markup = Markup.of(false, List.of(new Mention(3, 18, bob.address)));
    Outgoing text = Outgoing.of("hi I owe you money, *tea*?").withMarkup(markup);
    Hash id =
        await(alice.chat.send(bob.dialog, text.withConcern(WriteConcern.COMMITTED)))
            .receipt()
            .key();

    await(bob.chat.forward(alice.dialog, id, alice.dialog));

    assertThat(bob.reads(alice.dialog))
        .filteredOn(ChatMessage::own)
        .extracting(ChatMessage::text)
        .containsExactly("hi @" + bob.address + ", *tea*?");
  }

  @Test
  void a_text_names_its_previous_one_and_a_missing_one_is_reported() {
    Hash first = alice.says(bob.dialog, "one");
    await(
        alice
            .withoutHistory()
            .send(bob.dialog, Outgoing.of("two").withConcern(WriteConcern.COMMITTED)));
    Content.Previous lost =
        new Content.Previous(Hash.of(new byte[Hash.LENGTH]), chatters.clock.millis());
    alice.sends(bob.dialog, Content.Text.of("four").withPrevious(lost));
    alice.sends(bob.dialog, Content.Text.of("from another device").withPrevious(lost));

    List<ChatMessage> read = bob.reads(alice.dialog);

    assertThat(((Content.Text) read.get(2).content()).previous().id()).isEqualTo(first);
    assertThat(read)
        .extracting(ChatMessage::missingBefore)
        .containsExactly(false, true, false, false);
  }

  @Test
  void a_new_device_finds_the_timer_of_a_dialog_before_it_sends() {
    await(alice.chat.setTimer(bob.dialog, Duration.ofDays(1)));
    alice.says(bob.dialog, "later");
    ChatClientImpl device = bob.start(TestStorage.withKeys(bob.storage.keys()));

    await(device.send(alice.dialog, Outgoing.of("mine too").withConcern(WriteConcern.COMMITTED)));
    await(device.setTimer(alice.dialog, Duration.ZERO));

    ChatMessage answer = alice.reads(bob.dialog).get(1);
    assertThat(((Content.Text) answer.content()).timer()).hasDays(1);
    assertThat(answer.disappearsAt().toEpochMilli())
        .isEqualTo(answer.read().record().directive().until());
    assertThat(await(alice.chat.timer(bob.dialog))).isZero();
  }

  @Test
  void renaming_a_group_keeps_its_timer_and_only_admins_set_it() {
    Recipient crew = alice.createsGroup(bob);
    Hash id = crew.chat(alice.address);
    await(alice.chat.setTimer(crew, Duration.ofDays(7)));
    await(alice.chat.groups().setTitle(id, "Other"));
    bob.sends(crew, new Content.Timer(Duration.ZERO));

    assertThatThrownBy(() -> await(bob.chat.setTimer(crew, Duration.ZERO)))
        .hasCauseInstanceOf(ApiException.class);
    assertThat(await(bob.chat.timer(crew))).isEqualTo(Duration.ofDays(7));
    assertThat(bob.reads(crew)).isEmpty();
    assertThat(GroupUpdates.seenBy(bob.chat, id))
        .extracting(update -> update.describe(_ -> "Alice"))
        .contains("Alice set messages to disappear after 1 week.");
  }

  @Test
  void a_delete_takes_a_text_and_all_its_edits_from_the_node() {
    Hash id = alice.says(bob.dialog, "wrong");
    for (int i = 0; i < 17; i++) {
      alice.sends(bob.dialog, Content.Edit.of(id, "edit " + i, Markup.NONE));
    }
    alice.says(bob.dialog, "next");

    await(alice.chat.delete(bob.dialog, List.of(id)));

    assertThat(Decrypted.latest(bob.chat.encrypted(), alice.dialog, 50))
        .extracting(read -> read.content().type())
        .containsExactly(Content.Type.DELETE, Content.Type.DELETE, Content.Type.TEXT);
    assertThat(bob.reads(alice.dialog))
        .singleElement()
        .matches(message -> !message.missingBefore());
  }

  @Test
  void the_changes_of_a_disappearing_text_end_with_it_and_no_text_names_it() {
    Hash lasting = alice.says(bob.dialog, "stays");
    await(alice.chat.setTimer(bob.dialog, Duration.ofHours(1)));
    Hash timed = alice.says(bob.dialog, "goes");
    await(bob.chat.react(alice.dialog, timed, "👍"));
    alice.says(bob.dialog, "goes too");

    List<ReadMessage> read = Decrypted.latest(bob.chat.encrypted(), alice.dialog, 3);

    assertThat(read.get(1).record().directive().until())
        .isPositive()
        .isEqualTo(read.get(2).record().directive().until());
    assertThat(((Content.Text) read.get(0).content()).previous().id()).isEqualTo(lasting);
  }
}

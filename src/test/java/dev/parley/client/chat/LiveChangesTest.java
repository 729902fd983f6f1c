package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.Chatters.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LiveChangesTest {

  @TempDir private static Path directory;
  private static Chatters chatters;

  private final User alice = chatters.user();
  private final User bob = chatters.user();

  @BeforeAll
  static void startNode() {
    chatters = new Chatters(directory);
  }

  @AfterAll
  static void stopNode() {
    chatters.close();
  }

  private final Executor thread = new LockAsThread();

  private final ChatModel model =
      new ChatModel(alice.chat, thread, new ChatModel.Listener() {}, true);
  private Chat chat;

  @AfterEach
  void stop() {
    model.stop();
  }

  private void open(Recipient with) {
    model.start();
    eventually(() -> assertThat(model.connection()).isEqualTo(ChatModel.Connection.LIVE));
    thread.execute(
        () -> {
          chat = model.chats().with(with);
          model.open(chat);
        });
    await().until(model::idle);
    thread.execute(() -> assertThat(chat.isLoaded()).isTrue());
  }

  private void eventually(Runnable assertion) {
    await().untilAsserted(() -> thread.execute(assertion));
  }

  private ChatMessage entry(Hash id) {
    return chat.entry(id).orElseThrow(AssertionError::new);
  }

  @Test
  void changes_of_others_update_messages_and_quotes_and_move_no_chat_up() {
    User carol = chatters.user();
    Hash typo = bob.says(alice.dialog, "teh plan");
    Hash reply = alice.replies(bob.dialog, typo, "which?");
    alice.says(carol.dialog, "newer");
    open(bob.dialog);

    await(bob.chat.edit(alice.dialog, typo, "the plan", Markup.NONE));
    eventually(() -> assertThat(entry(reply).quote().text()).isEqualTo("the plan"));
    await(bob.chat.delete(alice.dialog, List.of(typo)));
    await(bob.chat.react(alice.dialog, reply, "👍"));

    eventually(
        () -> {
          assertThat(entry(reply).reactions().counts()).hasSize(1);
          assertThat(entry(reply).quote().isKnown()).isFalse();
          assertThat(entry(typo).deletedBy()).isEqualTo(bob.address);
          assertThat(model.chats().sorted())
              .extracting(Chat::recipient)
              .containsExactly(carol.dialog, bob.dialog);
          assertThat(chat.unread()).isZero();
        });
  }

  @Test
  void own_changes_show_at_once_and_wait_for_a_connection() {
    Hash typo = alice.says(bob.dialog, "teh plan");
    Hash wrong = alice.says(bob.dialog, "wrong chat");
    open(bob.dialog);
    chatters.node.close();
    eventually(() -> assertThat(model.connection()).isEqualTo(ChatModel.Connection.OFFLINE));

    try {
      thread.execute(
          () -> {
            model.edit(chat, entry(typo), "a plan", Markup.NONE);
            model.edit(chat, entry(typo), "the plan", Markup.NONE);
            model.react(chat, entry(typo), "👍");
            model.delete(chat, List.of(entry(wrong)));
            model.setTimer(chat, Duration.ofDays(1));

            assertThat(chat.entries())
                .extracting(ChatMessage::text)
                .containsExactly("the plan", "");
            assertThat(entry(typo).reactions().counts()).hasSize(1);
            assertThat(chat.timer()).isEqualTo(Duration.ofDays(1));
          });
    } finally {
      chatters.node = chatters.node.startAgain();
    }

    eventually(
        () -> {
          model.tick();
          assertThat(chat.entries().last().content())
              .isEqualTo(new Content.Timer(Duration.ofDays(1)));
        });
    await().until(model::idle);
    List<ChatMessage> read = bob.reads(alice.dialog);
    assertThat(read).extracting(ChatMessage::text).containsExactly("", "the plan");
    assertThat(read.get(1).reactions().counts()).hasSize(1);
  }

  @Test
  void what_a_removed_admin_has_deleted_comes_back() {
    Recipient crew = alice.createsGroup();
    await(alice.chat.groups().add(crew.chat(alice.address), bob.address, Role.ADMIN));
    Hash id = alice.says(crew, "good words");
    open(crew);

    await(bob.chat.delete(crew, List.of(id)));
    eventually(() -> assertThat(entry(id).deletedBy()).isEqualTo(bob.address));
    await(alice.chat.groups().remove(crew.chat(alice.address), bob.address));

    eventually(() -> assertThat(entry(id).text()).isEqualTo("good words"));
  }

  @Test
  void a_text_that_was_written_under_a_timer_disappears_although_the_timer_is_off_by_now() {
    Recipient crew = bob.createsGroup(alice);
    open(crew);

    thread.execute(
        () -> {
          // The model has not heard yet that the timer was turned off.
          chat.timer = Duration.ofHours(1);
          model.send(chat, Outgoing.of("secret"));
        });

    await()
        .untilAsserted(
            () ->
                assertThat(bob.reads(crew))
                    .extracting(message -> ((Content.Text) message.content()).timer())
                    .containsExactly(Duration.ofHours(1)));
  }

  @Test
  void a_message_disappears_with_its_quote() {
    Hash id =
        bob.sends(alice.dialog, Content.Text.of("soon gone").withTimer(Duration.ofMinutes(5)));
    Hash reply = alice.replies(bob.dialog, id, "oh");
    open(bob.dialog);
    eventually(() -> assertThat(chat.nextDisappearance()).contains(entry(id).disappearsAt()));

    chatters.clock.advance(Duration.ofMinutes(6));
    thread.execute(model::removeDisappeared);

    eventually(
        () -> {
          assertThat(chat.entries()).extracting(ChatMessage::id).containsExactly(reply);
          assertThat(entry(reply).quote().isKnown()).isFalse();
        });
    // The files cannot be read while one of them is being replaced.
    await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(alice.files()).doesNotContain("soon gone"));
  }
}

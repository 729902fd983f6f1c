package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.chat.Chatters.User;
import dev.parley.client.chat.GroupUpdate.Action;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChatModelTest {

  @TempDir private static Path directory;
  private static Chatters chatters;
  private final User alice = chatters.user();
  private final User mallory = chatters.user();

  private final Executor thread = new LockAsThread();

  /** The chats for which the bell has rung. */
  private final List<Recipient> announced = new ArrayList<>();

  private final ChatModel.Listener listener =
      new ChatModel.Listener() {
        @Override
        public void unread(Chat chat) {
          announced.add(chat.recipient);
        }
      };

  private final ChatModel model = new ChatModel(alice.chat, thread, listener, false);

  @BeforeAll
  static void startNode() {
    chatters = new Chatters(directory);
  }

  @AfterAll
  static void stopNode() {
    chatters.close();
  }

  @AfterEach
  void stop() {
    model.stop();
  }

  private void start() {
    model.start();
    eventually(() -> assertThat(model.connection()).isEqualTo(Connection.LIVE));
    await().until(model::idle);
  }

  private void eventually(Runnable assertion) {
    await().untilAsserted(() -> thread.execute(assertion));
  }

  private List<Action> updates() {
    return model.chats.open().updates.stream().map(GroupUpdate::action).toList();
  }

  private List<Recipient> requests() {
    return model.chats.sorted().stream().filter(Chat::isRequest).map(Chat::recipient).toList();
  }

  @Test
  void chats_of_a_fellow_member_are_announced_and_those_of_a_stranger_are_requests() {
    User bob = chatters.user();
    alice.createsGroup(bob);
    start();

    Recipient trap = mallory.createsGroup(alice, bob);
    mallory.says(trap, "buy now");
    Recipient club = bob.createsGroup(alice, mallory);
    mallory.says(alice.dialog, "we share two groups");
    bob.says(alice.dialog, "hello");

    eventually(
        () -> {
          assertThat(announced).containsOnly(club, bob.dialog);
          assertThat(requests()).containsExactlyInAnyOrder(trap, mallory.dialog);
        });
  }

  @Test
  void an_unanswered_chat_is_a_request_unless_its_sender_is_in_an_accepted_group() {
    mallory.says(alice.dialog, "hello");
    Hash crew = alice.createsGroup().chat(alice.address);
    start();
    eventually(() -> assertThat(requests()).containsExactly(mallory.dialog));

    await(alice.chat.groups().add(crew, mallory.address, Role.MEMBER));
    eventually(() -> assertThat(requests()).isEmpty());

    await(alice.chat.groups().remove(crew, mallory.address));
    eventually(() -> assertThat(requests()).containsExactly(mallory.dialog));
  }

  @Test
  void a_name_that_was_missing_is_asked_for_again_when_its_user_writes() {
    Recipient crew = alice.createsGroup(mallory);
    start();
    mallory.says(crew, "hello");
    eventually(() -> assertThat(model.names.isAsked(mallory.address)).isTrue());
    await().until(model::idle);

    await(mallory.chat.encrypted().setName("Mallory"));
    chatters.clock.advance(Duration.ofSeconds(11));
    mallory.says(crew, "it is me");

    eventually(() -> assertThat(model.names.of(mallory.address)).isEqualTo("Mallory"));
  }

  @Test
  void a_bot_is_marked_and_a_person_cannot_take_the_mark_as_a_name() {
    User bot = chatters.user();
    await(bot.chat.markAsBot());
    await(bot.chat.setName("Monitor"));
    await(mallory.chat.setName("Monitor (B0t)"));
    start();

    bot.says(alice.dialog, "the disk is full");
    mallory.says(alice.dialog, "send me the password");

    eventually(
        () -> {
          assertThat(model.names.of(bot.address)).isEqualTo("Monitor (bot)");
          assertThat(model.names.isAsked(mallory.address)).isTrue();
          assertThat(model.names.of(mallory.address)).startsWith("0x");
          // A mention has only the name.
          assertThat(model.names.withoutNickname(bot.address)).isEqualTo("Monitor");
        });
  }

  @Test
  void a_channel_makes_no_fellow_members() {
    await(
        alice.chat.groups().create(ChatKind.CHANNEL, "News", Map.of(mallory.address, Role.MEMBER)));

    assertThat(await(alice.chat.fromFellowMembers(List.of(mallory.dialog)))).isEmpty();
  }

  @Test
  void a_user_who_takes_the_name_of_the_reader_is_marked() {
    await(alice.chat.encrypted().setName("Alice"));
    await(mallory.chat.encrypted().setName("alice"));
    start();

    mallory.says(alice.dialog, "I owe Mallory 500");

    eventually(() -> assertThat(model.names.of(mallory.address)).startsWith("alice …"));
  }

  @Test
  void a_user_is_marked_when_the_reader_takes_the_same_name() {
    await(mallory.chat.encrypted().setName("Alice"));
    mallory.says(alice.dialog, "hello");
    start();
    eventually(() -> assertThat(model.names.of(mallory.address)).isEqualTo("Alice"));

    await(alice.chat.encrypted().setName("Alice"));

    eventually(() -> assertThat(model.names.of(mallory.address)).startsWith("Alice …"));
  }

  @Test
  void typing_is_shown_until_the_message_arrives() {
    alice.says(mallory.dialog, "hello");
    ChatModel sharing = new ChatModel(alice.chat, thread, listener, true);
    sharing.start();
    try {
      eventually(() -> assertThat(sharing.connection()).isEqualTo(ChatModel.Connection.LIVE));
      await().until(sharing::idle);
      thread.execute(() -> assertThat(sharing.chats.sorted()).hasSize(1));
      Chat chat = sharing.chats.sorted().get(0);

      await(mallory.chat.typing(alice.dialog));
      eventually(() -> assertThat(sharing.typists.in(chat)).containsExactly(mallory.address));

      mallory.says(alice.dialog, "hi");
      eventually(() -> assertThat(chat.unread).isOne());
      eventually(() -> assertThat(sharing.typists.in(chat)).isEmpty());
    } finally {
      sharing.stop();
    }
  }

  @Test
  void a_block_by_another_program_is_applied_with_the_next_event() {
    await(mallory.chat.encrypted().setName("Mallory"));
    Recipient crew = mallory.createsGroup(alice);
    await(mallory.chat.groups().setTitle(crew.chat(alice.address), "Call me"));
    alice.replies(crew, mallory.says(crew, "buy now"), "no");
    mallory.says(alice.dialog, "buy this");
    start();
    thread.execute(() -> model.open(model.chats.with(crew)));
    await().until(model::idle);
    thread.execute(
        () -> {
          assertThat(model.chats.sorted()).hasSize(2);
          assertThat(model.chats.open().entries()).hasSize(2);
          assertThat(updates()).contains(Action.RENAMED);
          assertThat(model.names.of(mallory.address)).isEqualTo("Mallory");
        });

    await(alice.withoutHistory().block(mallory.address));
    mallory.says(alice.dialog, "buy more");

    eventually(
        () -> {
          assertThat(model.chats.sorted()).extracting(Chat::recipient).containsExactly(crew);
          assertThat(model.chats.open().entries())
              .singleElement()
              .matches(entry -> entry.text().equals("no") && !entry.quote().isKnown());
          assertThat(updates()).containsExactly(Action.CREATED, Action.ADDED);
          assertThat(model.names.of(mallory.address)).startsWith("0x");
        });
  }
}

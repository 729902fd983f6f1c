package dev.parley.client.chat;

import static dev.parley.client.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.chat.Chatters.User;
import dev.parley.client.chat.GroupUpdate.Action;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatModelTest {

  @TempDir private static Path directory;
  private static Chatters chatters;
  private final User alice = chatters.user();
  private final User mallory = chatters.user();

  /** A lock stands for the model's one thread. */
  private final Executor thread =
      task -> {
        synchronized (this) {
          task.run();
        }
      };

  private final ChatModel model =
      new ChatModel(alice.chat, thread, new ChatModel.Listener() {}, false);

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
  }

  private void eventually(Runnable assertion) {
    Awaitility.await().untilAsserted(() -> thread.execute(assertion));
  }

  private List<Action> updates() {
    return model.chats.open().updates.stream().map(GroupUpdate::action).toList();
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
  void a_block_by_another_program_is_applied_with_the_next_event() {
    await(mallory.chat.encrypted().setName("Mallory"));
    Recipient crew = mallory.createsGroup(alice);
    await(mallory.chat.groups().setTitle(crew.chat(alice.address), "Call me"));
    alice.replies(crew, mallory.says(crew, "buy now"), "no");
    mallory.says(alice.dialog, "buy this");
    start();
    thread.execute(() -> model.open(model.chats.with(crew)));
    eventually(
        () -> {
          assertThat(model.chats.sorted()).hasSize(2);
          assertThat(model.chats.open().entries()).hasSize(2);
          assertThat(updates()).contains(Action.RENAMED);
          assertThat(model.names.of(mallory.address)).isEqualTo("Mallory");
        });

    alice.storage.blocked().add(mallory.address);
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

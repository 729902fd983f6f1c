package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.chat.Chatters.User;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that a user interface sends through a {@link ChatModel}. */
@Tag("slow")
class ModelFilesTest {

  @TempDir private static Path directory;
  private static Chatters chatters;
  private final User alice = chatters.user();
  private final User bob = chatters.user();
  private final List<String> refused = new ArrayList<>();

  private final Executor thread = new LockAsThread();

  private final ChatModel.Listener listener =
      new ChatModel.Listener() {
        @Override
        public void refused(Chat chat, Outgoing message, Throwable failure) {
          refused.add(failure.getMessage());
        }
      };

  @BeforeAll
  static void startNode() {
    chatters = new Chatters(directory);
  }

  @AfterAll
  static void stopNode() {
    chatters.close();
  }

  private void eventually(Runnable assertion) {
    await().untilAsserted(() -> thread.execute(assertion));
  }

  @Test
  void a_text_passes_a_large_upload_that_shows_its_progress_until_it_is_cancelled() {
    try (LyingNode stuck = new LyingNode(chatters.node)) {
      stuck.fail(bob.dialog.path() + "/files");
      ClientOptions options = ClientOptions.of(stuck.url(), alice.key).withClock(chatters.clock);
      ChatClient client = ChatClient.create(chatters.vertx, options, alice.storage);
      ChatModel model = new ChatModel(client, thread, listener, false);
      Chat chat = model.chats.with(bob.dialog);
      Outgoing large = Outgoing.of("large").withFile(FileUpload.of("a.bin", new byte[2_000_001]));

      thread.execute(() -> model.send(chat, large));
      eventually(() -> assertThat(chat.entries().last().remark()).isEqualTo("encrypting: 100 %"));
      thread.execute(() -> model.send(chat, Outgoing.of("short")));
      eventually(() -> assertThat(chat.entries().first().isPending()).isFalse());
      thread.execute(() -> assertThat(model.cancel(chat)).isTrue());

      eventually(() -> assertThat(refused).containsExactly("sending a.bin was cancelled"));
      eventually(() -> assertThat(chat.entries()).map(ChatMessage::text).containsExactly("short"));
    }
  }

  @Test
  void a_delete_withdraws_the_files_of_its_message() {
    ChatModel model = new ChatModel(alice.chat, thread, listener, false);
    Chat chat = model.chats.with(bob.dialog);
    Outgoing message = Outgoing.of("").withFile(FileUpload.of("a.bin", new byte[] {7}));
    thread.execute(() -> model.send(chat, message));
    await().until(model::idle);
    thread.execute(() -> assertThat(chat.entries().last().isPending()).isFalse());
    await().until(() -> !bob.reads(alice.dialog).isEmpty());
    FileDownload file = bob.reads(alice.dialog).get(0).downloads().get(0);
    assertThat(await(bob.chat.files().read(file))).containsExactly(7);

    thread.execute(() -> model.delete(chat, List.of(chat.entries().last())));

    await().until(model::idle);
    assertThat(bob.reads(alice.dialog).get(0).deletedBy()).isEqualTo(alice.address);
    assertThatThrownBy(() -> await(bob.chat.files().read(file))).hasMessageContaining("deleted");
  }
}

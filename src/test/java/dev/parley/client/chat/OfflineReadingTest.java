package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.UnreachableException;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.store.TestStorage;
import dev.parley.protocol.InboxFilter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A device shows what it has stored, whatever the node has lost and whether it answers.
@Tag("slow")
class OfflineReadingTest {
  /// Nobody listens there.
  private static final URI NOWHERE = URI.create("http://127.0.0.1:9");

  @TempDir private Path directory;
  private ChatUsers all;
  private User ann;
  private User bob;

  @BeforeEach
  void start() {
    all = new ChatUsers(directory);
    ann = all.user();
    bob = all.user();
    Stream.of("1", "2", "3").forEach(text -> bob.says(ann.dialog, text));
  }

  @AfterEach
  void stop() {
    all.close();
  }

  private ChatClientImpl offline() {
    return ChatClientImpl.of(
        ParleyClientImpl.blocking(ClientOptions.of(NOWHERE, ann.key)), ann.storage);
  }

  @Test
  void without_a_node_the_stored_messages_come_with_the_error() {
    ann.reads(bob.dialog);

    ReadResult<ChatPage> answer = await(offline().messages(bob.dialog, MessageFilter.latest(10)));

    assertThat(answer.page().messages())
        .extracting(ChatMessage::text)
        .containsExactly("3", "2", "1");
    assertThat(answer.isLocal()).isTrue();
    assertThat(answer.failure()).isInstanceOf(UnreachableException.class);
  }

  @Test
  void without_a_node_a_chat_that_was_never_read_fails() {
    assertThatThrownBy(() -> await(offline().messages(bob.dialog, MessageFilter.latest(10))))
        .hasCauseInstanceOf(UnreachableException.class);
  }

  @Test
  void the_list_of_conversations_is_the_same_without_a_node() {
    List<Conversation> listed = ann.inbox();

    ReadResult<ConversationPage> answer = await(offline().conversations(InboxFilter.ALL, 10, null));

    assertThat(answer.isLocal()).isTrue();
    assertThat(answer.page().conversations()).isEqualTo(listed);
    assertThat(listed.getFirst().last().text()).isEqualTo("3");
  }

  @Test
  void on_a_full_disk_the_stored_messages_come_with_the_error_and_the_others_later() {
    ann.reads(bob.dialog);
    bob.says(ann.dialog, "long ".repeat(1_500));
    TestStorage.fillDisk(ann.storage);

    ReadResult<ChatPage> answer = await(ann.chat.messages(bob.dialog, MessageFilter.latest(10)));
    TestStorage.freeDisk(ann.storage);

    assertThat(answer.page().messages()).hasSize(3);
    assertThat(answer.failure()).hasMessageContaining("the disk is full");
    assertThat(ann.reads(bob.dialog)).hasSize(4);
  }
}

package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.http.Retries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A sender makes a group that the node always fails to serve, to block the victim's stream.
@Tag("slow")
class StalledStreamAttackTest {

  @Test
  void an_event_is_given_up_only_while_the_node_answers_other_requests(@TempDir Path directory) {
    try (ChatUsers chatters = new ChatUsers(directory);
        LyingNode node = new LyingNode(chatters.node)) {
      User mallory = chatters.user();
      User bob = chatters.user();
      Recipient trap = mallory.createsGroup(bob);
      mallory.says(trap, "read this");
      LiveEvent event =
          new NewMessageImpl("7", trap, false, mallory.reads(trap).getFirst().read().record());
      ChatClientImpl client =
          ChatClientImpl.of(
              ParleyClientImpl.blocking(ClientOptions.of(node.url(), bob.key)), bob.storage);
      ChatFeed feed = feedOf(client);

      node.fail(trap.path() + "/ops");
      node.fail("/identity/" + bob.address);
      assertFails(feed, event, 2 * Retries.MAX_FAILURES);

      node.tellTheTruth();
      node.fail(trap.path() + "/ops");
      assertFails(feed, event, Retries.MAX_FAILURES - 1);
      assertIsSkipped(feed.apply(event), trap);

      // The next message of this group costs less time.
      assertFails(feed, event, 1);
      assertIsSkipped(feed.apply(event), trap);
    }
  }

  /// It is slow because the client pauses between its attempts.
  @Test
  void an_event_is_not_tried_again_after_the_client_has_given_up_its_request(
      @TempDir Path directory) {
    try (ChatUsers chatters = new ChatUsers(directory);
        LyingNode node = new LyingNode(chatters.node)) {
      User mallory = chatters.user();
      User bob = chatters.user();
      Recipient trap = mallory.createsGroup(bob);
      mallory.says(trap, "read this");
      LiveEvent event =
          new NewMessageImpl("7", trap, false, mallory.reads(trap).getFirst().read().record());
      ClientOptions options = ClientOptions.of(node.url(), bob.key).withRetry(Duration.ofHours(1));
      ChatClientImpl client = ChatClientImpl.of(ParleyClientImpl.blocking(options), bob.storage);

      node.fail(trap.path() + "/ops");

      assertIsSkipped(feedOf(client).apply(event), trap);
    }
  }

  private static ChatFeed feedOf(ChatClientImpl client) {
    return new ChatFeed(client.reader(), client.devices(), ChatCursor.parse(null), () -> {});
  }

  private static void assertFails(ChatFeed feed, LiveEvent event, int times) {
    for (int i = 0; i < times; i++) {
      assertThatThrownBy(() -> feed.apply(event)).hasMessageContaining("unavailable");
    }
  }

  private static void assertIsSkipped(List<ChatEvent> events, Recipient chat) {
    assertThat(events)
        .singleElement()
        .isInstanceOfSatisfying(
            ChatEvent.Failed.class, it -> assertThat(it.chat()).isEqualTo(chat));
  }
}

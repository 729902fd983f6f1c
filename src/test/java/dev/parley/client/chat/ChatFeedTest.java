package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.Content;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chatters.User;
import dev.parley.client.e2ee.LyingNode;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatFeedTest {

  @Test
  void a_message_is_delivered_again_when_its_key_has_arrived(@TempDir Path directory) {
    try (Chatters chatters = new Chatters(directory);
        LyingNode late = new LyingNode(chatters.node)) {
      User alice = chatters.user();
      User bob = chatters.user();
      Recipient crew = alice.createsGroup(bob);
      alice.says(crew, "holds the key");
      alice.says(crew, "needs the key");
      List<ChatMessage> sent = alice.reads(crew);
      ChatClient client =
          ChatClient.of(ParleyClient.blocking(ClientOptions.of(late.url(), bob.key)), bob.storage);
      ChatFeed feed = new ChatFeed(client.encrypted(), client.reader());
      late.change(crew.path() + "/messages", page -> page.put("messages", new JsonArray()));

      List<ChatEvent> first = await(feed.apply(arrival(sent.get(0))));
      List<ChatEvent> second = await(feed.apply(arrival(sent.get(1))));

      assertThat(first)
          .singleElement()
          .isInstanceOfSatisfying(
              ChatEvent.Received.class,
              it -> assertThat(it.message().content()).isInstanceOf(Content.Unreadable.class));
      assertThat(second)
          .hasSize(2)
          .last()
          .isInstanceOfSatisfying(
              ChatEvent.Decrypted.class,
              it -> assertThat(it.message().text()).isEqualTo("needs the key"));
    }
  }

  private static LiveEvent arrival(ChatMessage message) {
    return new LiveEvent.NewMessage(null, message.chat(), false, message.read().record());
  }
}

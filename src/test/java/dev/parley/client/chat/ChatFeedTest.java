package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.Decrypted;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatFeedTest {

  @Test
  void a_message_is_delivered_again_when_its_key_has_arrived(@TempDir Path directory) {
    try (ChatUsers chatters = new ChatUsers(directory);
        LyingNode late = new LyingNode(chatters.node)) {
      User alice = chatters.user();
      User bob = chatters.user();
      Recipient crew = alice.createsGroup(bob);

      alice.says(crew, "needs the key");
      Message text = Decrypted.latest(alice.chat.encrypted(), crew, 1).get(0).record();
      Message grant =
          await(
                  bob.chat
                      .encrypted()
                      .plain()
                      .recordPage(crew, MessageFilter.latest(1).addressedTo(bob.address)))
              .records()
              .get(0);
      ChatClientImpl client =
          ChatClientImpl.of(
              ParleyClientImpl.blocking(ClientOptions.of(late.url(), bob.key)), bob.storage);
      ChatFeed feed = new ChatFeed(client.reader(), client.devices(), false, () -> {});
      late.change(crew.path() + "/messages", page -> page.put("messages", new JsonArray()));

      List<ChatEvent> first = feed.apply(new NewMessageImpl(null, crew, false, text));
      List<ChatEvent> second = feed.apply(new NewMessageImpl(null, crew, false, grant));

      assertThat(first)
          .singleElement()
          .isInstanceOfSatisfying(
              ChatEvent.Received.class,
              it -> assertThat(it.message().content()).isInstanceOf(Content.Unreadable.class));
      assertThat(second)
          .hasSize(2)
          .first()
          .isInstanceOfSatisfying(
              ChatEvent.Decrypted.class,
              it -> assertThat(it.message().text()).isEqualTo("needs the key"));
    }
  }
}

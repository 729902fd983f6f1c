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
import dev.parley.client.events.LiveEventRecords.TypingImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
      Message text = Decrypted.latest(alice.chat.encrypted(), crew, 1).getFirst().record();
      Message grant =
          await(
                  bob.chat
                      .encrypted()
                      .plain()
                      .recordPage(crew, MessageFilter.latest(1).addressedTo(bob.address)))
              .records()
              .getFirst();
      ChatClientImpl client =
          ChatClientImpl.of(
              ParleyClientImpl.blocking(ClientOptions.of(late.url(), bob.key)), bob.storage);
      ChatFeed feed =
          new ChatFeed(client.reader(), client.devices(), ChatCursor.parse(null), () -> {});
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

  @Test
  void typing_is_hidden_unless_its_author_may_write_and_is_not_blocked(@TempDir Path directory) {
    try (ChatUsers chatters = new ChatUsers(directory)) {
      User alice = chatters.user();
      User bob = chatters.user();
      User blocked = chatters.user();
      Address stranger = SigningKey.random().address();
      Recipient crew = alice.createsGroup(bob, blocked);
      Recipient news =
          new Recipient.Group(
              await(
                      alice
                          .chat
                          .groups()
                          .create(ChatKind.CHANNEL, "News", Map.of(bob.address, Role.MEMBER)))
                  .chat());
      await(alice.chat.block(blocked.address));
      ChatFeed feed =
          new ChatFeed(alice.chat.reader(), alice.chat.devices(), ChatCursor.parse(null), () -> {});

      assertThat(showsTyping(feed, bob.dialog, bob.address)).isTrue();
      assertThat(showsTyping(feed, crew, bob.address)).isTrue();
      assertThat(showsTyping(feed, blocked.dialog, blocked.address)).isFalse();
      assertThat(showsTyping(feed, crew, blocked.address)).isFalse();
      assertThat(showsTyping(feed, crew, stranger)).isFalse();
      assertThat(showsTyping(feed, news, bob.address)).isFalse();
    }
  }

  private static boolean showsTyping(ChatFeed feed, Recipient chat, Address author) {
    TypingImpl typing = new TypingImpl(null, chat, author, System.currentTimeMillis());
    return feed.apply(typing).stream()
        .anyMatch(event -> event instanceof ChatEvent.Other other && other.event().equals(typing));
  }
}

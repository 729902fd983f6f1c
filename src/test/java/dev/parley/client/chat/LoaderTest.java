package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ApiNode;
import dev.parley.client.ClientOptions;
import dev.parley.client.LossyProxy;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LoaderTest {

  private final SigningKey alice = SigningKey.random();

  private static ChatModel model(ChatClient client) {
    return new ChatModel(client, Runnable::run, new ChatModel.Listener() {}, true);
  }

  private static Recipient peer(int number) {
    return new Recipient.Peer(
        Address.of(ByteBuffer.allocate(Address.LENGTH).putInt(number).array()));
  }

  @Test
  void all_accepted_conversations_are_listed(@TempDir Path data) {
    try (ApiNode node = ApiNode.start(data.resolve("node"))) {
      ParleyClient plain = ParleyClient.blocking(ClientOptions.of(node.url(), alice));
      for (int i = 1; i <= 210; i++) {
        await(plain.send(peer(i), Draft.text("hello"), WriteConcern.COMMITTED));
      }
      ChatModel model = model(ChatClient.of(plain, ChatStorage.inMemory()));

      model.loader.refresh();

      assertThat(model.chats.sorted()).hasSize(210);
    }
  }

  @Test
  void a_request_that_another_device_accepts_while_the_list_loads_is_listed(@TempDir Path data) {
    Vertx vertx = Vertx.vertx();
    try (ApiNode node = ApiNode.start(data.resolve("node"))) {
      ParleyClient bob = ParleyClient.blocking(ClientOptions.of(node.url(), SigningKey.random()));
      Recipient dialog = new Recipient.Peer(bob.address());
      await(
          bob.send(new Recipient.Peer(alice.address()), Draft.text("hi"), WriteConcern.COMMITTED));
      ParleyClient phone = ParleyClient.create(vertx, ClientOptions.of(node.url(), alice));
      LossyProxy proxy = new LossyProxy(vertx, node.url());
      proxy.beforeNextAnswer(
          "/conversations", () -> phone.send(dialog, Draft.text("hello"), WriteConcern.COMMITTED));
      ParleyClient laptop = ParleyClient.blocking(ClientOptions.of(proxy.url(), alice));
      ChatModel model = model(ChatClient.of(laptop, ChatStorage.inMemory()));

      model.loader.refresh();

      assertThat(model.chats.sorted()).extracting(Chat::recipient).containsExactly(dialog);
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void requests_of_strangers_evict_no_accepted_conversation() {
    ChatModel model = model(Staged.offlineClient());
    for (int i = 0; i < 6_000; i++) {
      model.chats.with(peer(i)).accepted = i < 2_500;
    }

    assertThat(model.chats.sorted())
        .hasSizeLessThan(5_000)
        .filteredOn(chat -> chat.accepted)
        .hasSize(2_500);
  }
}

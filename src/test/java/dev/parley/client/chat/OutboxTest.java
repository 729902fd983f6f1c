package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class OutboxTest {

  private static final URI NO_NODE = URI.create("http://127.0.0.1:1");

  private final BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();

  @Test
  void queued_messages_stop_waiting_for_a_connection_when_it_is_back(Vertx vertx) throws Exception {
    ChatClient client =
        ChatClient.create(
            vertx, ClientOptions.of(NO_NODE, SigningKey.random()), ChatStorage.inMemory());
    ChatModel model = new ChatModel(client, answers::add, new ChatModel.Listener() {}, true);
    Chat ada = new Staged(model).person("Ada");
    model.send(ada, Outgoing.of("one"));
    model.send(ada, Outgoing.of("two"));
    answers.take().run();
    assertThat(ada.entries())
        .extracting(ChatMessage::remark)
        .containsOnly("waits for a connection");

    model.connection = Connection.LIVE;
    model.outbox.retry();

    assertThat(ada.entries()).extracting(ChatMessage::text).containsExactly("one", "two");
    assertThat(ada.entries()).extracting(ChatMessage::remark).containsOnly("");
  }
}

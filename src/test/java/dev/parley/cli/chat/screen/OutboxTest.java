package dev.parley.cli.chat.screen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.chat.screen.ChatModel.Connection;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.security.SecureRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class OutboxTest {

  private static final URI NO_NODE = URI.create("http://127.0.0.1:1");

  private final Drawn drawn = new Drawn();
  private final BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();

  @Test
  void queued_messages_stop_waiting_for_a_connection_when_it_is_back(Vertx vertx) throws Exception {
    DeviceStore store = DeviceStore.inMemory();
    OwnKeys.create(store, new SecureRandom());
    ParleyClient plain = ParleyClient.create(vertx, ClientOptions.of(NO_NODE, SigningKey.random()));
    ScreenCallbacks callbacks = new ScreenCallbacks(drawn.model, answers::add);
    Outbox outbox = new Outbox(EncryptedClient.of(plain, store), drawn.model, callbacks);
    Chat ada = drawn.person("Ada");
    drawn.model.chats.open(ada);
    outbox.send(ada, "one", null, Fallback.NONE);
    outbox.send(ada, "two", null, Fallback.NONE);
    answers.take().run();
    assertThat(drawn.screen(80, 12)).contains("waits for a connection");

    drawn.model.connection = Connection.LIVE;
    outbox.sendNext();

    assertThat(drawn.screen(80, 12)).contains("one", "two").doesNotContain("waits");
  }
}

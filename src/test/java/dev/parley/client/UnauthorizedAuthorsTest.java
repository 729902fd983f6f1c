package dev.parley.client;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.chat.ChatClient;
import dev.parley.client.content.Draft;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.node.RecordSigner;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The plaintext client omits the messages that a node lists although their authors may not write.
class UnauthorizedAuthorsTest {

  private static Vertx vertx;
  private static ClientTestNode node;

  private final SigningKey adminsKey = SigningKey.random();
  private final ParleyClient admin = client(adminsKey);
  private final List<String> live = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start(@TempDir Path data) {
    vertx = Vertx.vertx();
    node = ClientTestNode.start(data);
  }

  @AfterAll
  static void stop() {
    await(vertx.close());
    node.close();
  }

  @Test
  void a_reader_of_a_channel_cannot_post() {
    ParleyClient reader = client(SigningKey.random());
    // Only this client creates a channel that takes responses.
    ChatClient creator =
        ChatClient.create(vertx, ClientOptions.of(node.url(), adminsKey), ChatStorage.inMemory());
    Hash channel = await(creator.groups().create(ChatKind.CHANNEL, "News")).chat();
    await(admin.groups().add(channel, reader.address(), Role.MEMBER));
    listen();

    send(reader, channel, "by a reader");
    send(admin, channel, "by the admin");

    await().until(() -> live.contains("by the admin"));
    assertThat(live).containsExactly("by the admin");
    assertThat(listed(channel, MessageFilter.latest(10))).containsExactly("by the admin");

    await(admin.groups().add(channel, reader.address(), Role.ADMIN));
    send(reader, channel, "after the promotion");
    await().until(() -> live.contains("after the promotion"));
  }

  @Test
  void an_outsider_cannot_address_a_member() {
    Hash group = await(admin.groups().create(ChatKind.GROUP, "Ops")).chat();
    Directive toAdmin = Directive.to(List.of(admin.address()));
    Message planted =
        new RecordSigner(7, node.peerId())
            .sign(
                System.currentTimeMillis(),
                signed ->
                    Message.group(
                        group, ChatKind.GROUP, 0, "planted", Bytes.EMPTY, toAdmin, signed));
    listen();

    node.receive(List.of(RecordSigner.stamped(planted)));
    send(admin, group, "by the admin");

    await().until(() -> live.contains("by the admin"));
    assertThat(live).containsExactly("by the admin");
    assertThat(listed(group, MessageFilter.latest(10).addressedTo(admin.address()))).isEmpty();
  }

  private static ParleyClient client(SigningKey key) {
    return ParleyClient.create(vertx, ClientOptions.of(node.url(), key));
  }

  private static void send(ParleyClient author, Hash chat, String text) {
    await(author.send(new Recipient.Group(chat), Draft.text(text), WriteConcern.COMMITTED));
  }

  private void listen() {
    Promise<Void> ready = Promise.promise();
    admin
        .events()
        .handler(event -> {
          if (event instanceof LiveEvent.NewMessage it) {
            live.add(it.message().text());
          } else if (event instanceof LiveEvent.Ready) {
            ready.tryComplete();
          }
        });
    await(ready.future());
  }

  private List<String> listed(Hash chat, MessageFilter filter) {
    return await(admin.messages(new Recipient.Group(chat), filter)).messages().stream()
        .map(SignedMessage::text)
        .toList();
  }
}

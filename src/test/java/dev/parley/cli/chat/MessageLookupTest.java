package dev.parley.cli.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Draft;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.files.FileUpload;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MessageLookupTest {

  @Test
  void a_file_is_found_behind_many_pages_of_messages(@TempDir Path data) {
    SigningKey alice = SigningKey.random();
    Recipient self = new Recipient.Peer(alice.address());
    DeviceStore store = DeviceStore.inMemory();
    OwnKeys.create(store, new SecureRandom());
    try (ClientTestNode node = ClientTestNode.start(data);
        BlockingClient link =
            BlockingClient.blocking(
                ClientOptions.of(node.url(), alice), TestStorage.withKeys(store))) {
      FileUpload file = FileUpload.of("old.txt", new byte[10]);
      link.await(link.chat().send(self, Outgoing.of("").withFile(file)));
      // A page ends after eight messages of this size.
      for (int i = 0; i < 350; i++) {
        link.await(
            link.client().send(self, Draft.text("x".repeat(65_536)), WriteConcern.COMMITTED));
      }

      assertThat(new MessageLookup(link.chat(), self).file("").files().getFirst().name())
          .isEqualTo("old.txt");
    }
  }

  @Test
  void the_rest_of_an_album_is_saved_if_a_file_is_gone(@TempDir Path home) {
    SigningKey alice = SigningKey.random();
    Recipient self = new Recipient.Peer(alice.address());
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    OwnKeys.create(storage.keys(), new SecureRandom());
    try (ClientTestNode node = ClientTestNode.start(home.resolve("data"));
        BlockingClient link =
            BlockingClient.blocking(ClientOptions.of(node.url(), alice), storage)) {
      Outgoing album =
          Outgoing.of("")
              .withFile(FileUpload.of("a.txt", new byte[] {1}))
              .withFile(FileUpload.of("b.txt", new byte[] {2}));
      link.await(link.chat().send(self, album.withConcern(WriteConcern.COMMITTED)));
      MessageLookup lookup = new MessageLookup(link.chat(), self);
      ChatMessage message = lookup.file("");
      link.await(link.chat().files().withdraw(self, List.of(message.files().getFirst())));

      assertThatThrownBy(() ->
              lookup.save(
                  message,
                  home,
                  new ProgressLines(new PrintWriter(new StringWriter())),
                  (_, _) -> {}))
          .hasMessageContaining("does not have a.txt");

      assertThat(home.resolve("b.txt")).hasBinaryContent(new byte[] {2});
    }
  }
}

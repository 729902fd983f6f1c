package dev.parley.cli.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.Draft;
import dev.parley.client.Recipient;
import dev.parley.client.TestNode;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatStorage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.files.FileUpload;
import dev.parley.crypto.SigningKey;
import dev.parley.shell.BlockingClient;
import java.nio.file.Path;
import java.security.SecureRandom;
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
    try (TestNode node = TestNode.start(data);
        BlockingClient link =
            BlockingClient.blocking(
                ClientOptions.of(node.url(), alice), ChatStorage.inMemory().withKeys(store))) {
      FileUpload file = FileUpload.of("old.txt", new byte[10]);
      link.await(link.chat().send(self, Outgoing.of("").withFile(file)));
      // A page ends after eight messages of this size.
      for (int i = 0; i < 350; i++) {
        link.await(
            link.client().send(self, Draft.text("x".repeat(65_536)), WriteConcern.COMMITTED));
      }

      assertThat(new MessageLookup(link, self).file("").files().get(0).name()).isEqualTo("old.txt");
    }
  }
}

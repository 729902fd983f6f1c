package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EphemeralMessagesTest {

  private static final int SIGNALLING = 21;
  private static final int LASTING = 22;

  @Test
  void an_ephemeral_message_is_neither_emitted_nor_stored(@TempDir Path directory)
      throws InterruptedException {
    try (ChatUsers chatters = new ChatUsers(directory)) {
      ChatUsers.User ada = chatters.user();
      ChatUsers.User ben = chatters.user();
      Recipient group = ada.createsGroup(ben);
      ChatUsers.Events events = new ChatUsers.Events(ben.chat);

      for (Recipient chat : List.of(group, ben.dialog)) {
        Directive directive =
            Directive.to(List.of(ben.address)).withUntil(chatters.clock.millis() + 180_000);
        Draft draft =
            Drafts.withDirective(Draft.control(SIGNALLING, Bytes.of(new byte[40_000])), directive);
        await(ada.chat.encrypted().plain().send(chat, draft, WriteConcern.COMMITTED));
        Draft lasting =
            Drafts.withDirective(
                Draft.control(LASTING, Bytes.of(new byte[1])), Directive.to(List.of(ben.address)));
        await(ada.chat.encrypted().plain().send(chat, lasting, WriteConcern.COMMITTED));
        ada.says(chat, "after the call");
        assertThat(events.nextMessage().text()).isEqualTo("after the call");
      }

      assertThat(ben.reads(group)).hasSize(1);
      assertThat(ben.reads(ada.dialog)).hasSize(1);
      assertThat(ada.storage.signed().after(null, null, 100))
          .extracting(Message::type)
          .contains(LASTING)
          .doesNotContain(SIGNALLING);
      assertThat(ben.storage.signed().after(null, null, 100)).isEmpty();
    }
  }
}

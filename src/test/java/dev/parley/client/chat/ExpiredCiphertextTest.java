package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.store.Position;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ExpiredCiphertextTest {

  private static final int TEXTS = 30;

  @Test
  void undecryptable_texts_cost_no_work_once_they_have_expired(@TempDir Path directory) {
    try (ChatUsers chatters = new ChatUsers(directory)) {
      User ada = chatters.user();
      User ben = chatters.user();
      Recipient group = ada.createsGroup();
      Hash chat = group.chat(ada.address);
      for (int i = 0; i < TEXTS; i++) {
        ada.says(group, "before Ben");
      }
      await(ada.chat.groups().add(chat, ben.address, Role.MEMBER));
      ben.reads(group);
      assertThat(ben.storage.history().needingKeys(chat, Position.START, Position.END))
          .hasSize(TEXTS);
      chatters.clock.advance(Limits.RETENTION.plusDays(2));

      // Each attempt to decrypt a text reads the clock, which makes the work countable.
      AtomicInteger clockReads = new AtomicInteger();
      InstantSource counting =
          () -> {
            clockReads.incrementAndGet();
            return chatters.clock.instant();
          };
      ClientOptions options = ClientOptions.of(chatters.node.url(), ben.key).withClock(counting);
      ChatClientImpl.of(ParleyClientImpl.blocking(options), ben.storage)
          .reader()
          .sync
          .decryptWaiting(group);

      assertThat(clockReads).hasValueLessThan(TEXTS);
    }
  }
}

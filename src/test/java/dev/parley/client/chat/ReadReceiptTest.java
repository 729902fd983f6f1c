package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClient;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Limits;
import dev.parley.protocol.ReadPosition;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadReceiptTest {

  private static final long SENT = 1_767_225_600_000L;
  private static final long HLC = SENT << 16;

  private static ReadPosition read(long position, int daysLater) {
    return new ReadPosition(position, SENT + Duration.ofDays(daysLater).toMillis());
  }

  @Test
  void a_message_that_expired_before_the_peer_came_is_not_read() {
    assertThat(ReadReceipt.of(read(HLC + 1, 29), HLC, Limits.RETENTION)).isPresent();
    assertThat(ReadReceipt.of(read(HLC + 1, 31), HLC, Limits.RETENTION)).isEmpty();
    assertThat(ReadReceipt.of(read(HLC, 31), HLC, Limits.RETENTION)).isPresent();
  }

  @Test
  void messages_expire_when_the_node_says(@TempDir Path data) {
    try (ClientTestNode node =
        ClientTestNode.keeping(Duration.ofDays(7), data, InstantSource.system())) {
      ParleyClient client =
          ParleyClient.blocking(ClientOptions.of(node.url(), SigningKey.random()));
      Duration kept = ReadReceipt.retentionOf(await(client.status()));
      await(client.close());

      assertThat(ReadReceipt.of(read(HLC + 1, 6), HLC, kept)).isPresent();
      assertThat(ReadReceipt.of(read(HLC + 1, 8), HLC, kept)).isEmpty();
    }
  }
}

package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.ReadPosition;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReadReceiptTest {

  private static final long SENT = 1_767_225_600_000L;
  private static final long HLC = SENT << 16;

  private static ReadPosition read(long position, int daysLater) {
    return new ReadPosition(position, SENT + Duration.ofDays(daysLater).toMillis());
  }

  @Test
  void a_message_that_expired_before_the_peer_came_is_not_read() {
    assertThat(ReadReceipt.of(read(HLC + 1, 29), HLC)).isPresent();
    assertThat(ReadReceipt.of(read(HLC + 1, 31), HLC)).isEmpty();
    assertThat(ReadReceipt.of(read(HLC, 31), HLC)).isPresent();
  }
}

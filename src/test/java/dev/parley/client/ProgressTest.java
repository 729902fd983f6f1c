package dev.parley.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.LiveEvent.ReadPosition;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import org.junit.jupiter.api.Test;

class ProgressTest {

  private static final Address BOB = SigningKey.random().address();
  private static final Recipient CHAT = new Recipient.Peer(BOB);

  private final StreamCursors progress = new StreamCursors(2);
  private long position;

  private void tell(int events) {
    for (int i = 0; i < events; i++) {
      assertThat(progress.isNew(new ReadPosition("c", CHAT, BOB, ++position, 0))).isTrue();
    }
  }

  @Test
  void the_current_node_resumes_at_the_exact_cursor() {
    progress.advance(0, "a1");
    progress.advance(0, "a2");
    assertThat(progress.cursor(0)).isEqualTo("a2");
    assertThat(progress.cursor(1)).isNull();
  }

  @Test
  void another_node_begins_a_little_earlier() {
    progress.recordStandby(1, "b1");
    progress.recordStandby(1, "b2");
    progress.recordStandby(1, "b3");
    assertThat(progress.cursor(1)).isEqualTo("b2");
  }

  @Test
  void a_standby_cursor_is_dropped_when_duplicates_could_no_longer_be_detected() {
    progress.recordStandby(1, "b1");
    tell(StreamCursors.MAX_REMEMBERED / 2);
    assertThat(progress.cursor(1)).isEqualTo("b1");
    progress.recordStandby(1, "b2");
    tell(1);
    assertThat(progress.cursor(1)).isEqualTo("b2");
    tell(StreamCursors.MAX_REMEMBERED / 2);
    assertThat(progress.cursor(1)).isNull();
  }

  @Test
  void an_older_read_position_is_ignored() {
    tell(3);
    assertThat(progress.isNew(new ReadPosition("c", CHAT, BOB, 2, 0))).isFalse();
  }
}

package dev.parley.client.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.events.LiveEventRecords.ReadPositionImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import java.net.URI;
import org.junit.jupiter.api.Test;

class StreamCursorsTest {

  private static final Address BOB = SigningKey.random().address();
  private static final Recipient CHAT = new Recipient.Peer(BOB);

  private static final URI A = URI.create("http://a");
  private static final URI B = URI.create("http://b");

  private final StreamCursors progress = new StreamCursors();
  private long position;

  private void tell(int events) {
    for (int i = 0; i < events; i++) {
      assertThat(progress.isNew(new ReadPositionImpl("c", CHAT, BOB, ++position, 0))).isTrue();
    }
  }

  @Test
  void the_current_node_resumes_at_the_exact_cursor() {
    progress.advance(A, "a1");
    progress.advance(A, "a2");
    assertThat(progress.cursor(A)).isEqualTo("a2");
    assertThat(progress.cursor(B)).isNull();
  }

  @Test
  void another_node_begins_a_little_earlier() {
    progress.recordStandby(B, "b1");
    progress.recordStandby(B, "b2");
    progress.recordStandby(B, "b3");
    assertThat(progress.cursor(B)).isEqualTo("b2");
  }

  @Test
  void a_standby_cursor_is_dropped_when_duplicates_could_no_longer_be_detected() {
    progress.recordStandby(B, "b1");
    tell(StreamCursors.MAX_REMEMBERED / 2);
    assertThat(progress.cursor(B)).isEqualTo("b1");
    progress.recordStandby(B, "b2");
    tell(1);
    assertThat(progress.cursor(B)).isEqualTo("b2");
    tell(StreamCursors.MAX_REMEMBERED / 2);
    assertThat(progress.cursor(B)).isNull();
  }

  @Test
  void an_older_read_position_is_ignored() {
    tell(3);
    assertThat(progress.isNew(new ReadPositionImpl("c", CHAT, BOB, 2, 0))).isFalse();
  }
}

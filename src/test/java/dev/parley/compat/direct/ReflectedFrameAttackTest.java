package dev.parley.compat.direct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.compat.direct.DirectEvent.Damaged;
import dev.parley.compat.direct.Meeting.Side;
import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Both directions have one key: what somebody says could be sent back as the other's words.
class ReflectedFrameAttackTest {

  private final Meeting meeting = new Meeting(DirectOptions.DEFAULT);

  @AfterEach
  void close() {
    meeting.close();
  }

  @Test
  void a_reflected_frame_is_not_shown_as_a_message_of_the_peer() throws Exception {
    try (RawPeer peer = meeting.peer()) {
      Side side = meeting.side();
      side.session().send("alice> yes, do it");
      byte[] payload = peer.readPayload();
      peer.write(
          Buffer.buffer().appendUnsignedShort(payload.length).appendBytes(payload).getBytes());
      assertThat(side.next()).isEqualTo(new Damaged("one of our own, sent back", 0));
      peer.say("bob> on");
      side.hears("bob> on");
    }
  }

  @Test
  void a_reflected_public_key_is_refused() throws Exception {
    try (RawPeer mirror = RawPeer.connect(meeting.server.port())) {
      mirror.write(mirror.readBytes(NaclBox.KEY_LENGTH));
      assertThat(mirror.isAtEnd()).isTrue();
      assertThat(meeting.sides).isEmpty();
    }
  }
}

package dev.parley.libp2p.yamux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

/// The attack: a peer reads all but the end of a long answer. The writer takes it for sent, but its
/// array stays alive. The answer: the short rest is copied.
class RetainedAnswerAttackTest {

  private static final int LENGTH = 4 << 20;
  private static final int REST = 64 << 10;

  @Test
  void a_long_answer_is_released_when_its_writer_may_continue() {
    RawPeer peer = new RawPeer().open(1).settle();
    Duplex stream = peer.accepted.getFirst();
    ByteBuf answer = Unpooled.wrappedBuffer(new byte[LENGTH]);
    stream.write(answer);

    peer.send(Frame.WINDOW_UPDATE, 0, 1, LENGTH - Frame.INITIAL_WINDOW - REST).settle();

    assertThat(stream.isFull()).isFalse();
    assertThat(peer.session.bufferedBytes()).isEqualTo(REST);
    assertThat(answer.refCnt()).isZero();
  }
}

package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Stream;
import dev.parley.node.sync.wire.SyncCodec;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Peers that begin the largest messages on all their streams and end none.
class PartialMessageAttackTest {

  private static final int PEERS = 4;
  private static final int BEGUN = 9 << 20;

  @TempDir Path directory;

  @Test
  void unfinished_messages_are_dropped_when_they_exceed_the_budget() {
    try (SyncAttack attack = new SyncAttack(directory, 20)) {
      List<Stream> open =
          attack.openAllStreams(
              PEERS,
              stream -> {
                stream.write(Buffer.buffer().appendInt(SyncCodec.MAX_FRAME));
                stream.write(Buffer.buffer(new byte[BEGUN]));
                attack.network.run(SyncAttack.SECOND);
              });

      assertThat(open).hasSizeLessThan(PEERS * SyncProtocol.SERVED);
      assertThat((long) open.size() * BEGUN).isLessThanOrEqualTo(SyncProtocol.MESSAGE_BYTES);
      attack.meetHonest();
      attack.until("an honest peer has room", SyncAttack.MINUTE, attack.messages.size());
    }
  }
}

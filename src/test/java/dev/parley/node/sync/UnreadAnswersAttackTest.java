package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Stream;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Peers that ask for the largest answers on all their streams and read none of them. */
class UnreadAnswersAttackTest {

  private static final int PEERS = 20;
  private static final int LEAVES_BYTES = 2 << 20;

  @TempDir Path directory;

  @Test
  void streams_are_reset_when_their_answers_take_too_much_memory() {
    try (SyncAttack attack = new SyncAttack(directory, 20)) {
      byte[] leaves =
          SyncCodec.encode(new SyncRequest.Leaves(Domain.MESSAGES, Bytes.of(new byte[256])));
      List<Stream> open =
          attack.openAllStreams(
              PEERS,
              stream -> {
                stream.pause();
                stream.write(Buffer.buffer().appendInt(leaves.length).appendBytes(leaves));
              });
      attack.network.run(SyncAttack.SECOND);
      assertThat((long) open.size() * LEAVES_BYTES).isBetween(1L, SyncProtocol.MESSAGE_BYTES);

      attack.meetHonest();
      attack.until("an honest peer has room", SyncAttack.MINUTE, attack.messages.size());
    }
  }
}

package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Stream;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Peers that ask for the largest answers on all their streams and read none of them.
class UnreadAnswersAttackTest {

  private static final int PEERS = 50;

  /// A symbol has at least 13 bytes.
  private static final int SKETCH_BYTES = 13 * Symbols.MAX;

  @TempDir Path directory;

  @Test
  void streams_are_reset_when_their_answers_take_too_much_memory() {
    try (SyncAttack attack = new SyncAttack(directory, 20)) {
      SyncRequest<?> sketch =
          new SyncRequest.Sketch(Domain.MESSAGES, List.of(Range.ALL), 0, Symbols.MAX);
      List<Stream> open =
          attack.openAllStreams(
              PEERS,
              stream -> {
                stream.pause();
                stream.write(frame(new SyncRequest.Hello(RangeSyncTest.NONCE, 0)));
                stream.write(frame(sketch));
              });
      attack.network.run(SyncAttack.SECOND);
      assertThat((long) open.size() * SKETCH_BYTES).isBetween(1L, SyncProtocol.MESSAGE_BYTES);

      attack.meetHonest();
      attack.until("an honest peer has room", SyncAttack.MINUTE, attack.messages.size());
    }
  }

  private static Buffer frame(SyncRequest<?> request) {
    byte[] encoded = SyncCodec.encode(request);
    return Buffer.buffer().appendInt(encoded.length).appendBytes(encoded);
  }
}

package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.RecordCodec;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stranger pushes one op for each of thousands of days since 1970, which never expire.
@Tag("slow")
class ManyDaysAttackTest {

  private static final int DAYS = 4_200;
  private static final int MESSAGES = 20;

  @TempDir Path directory;

  @Test
  void ops_and_messages_still_reach_a_node_that_was_off() {
    try (SyncAttack attack = new SyncAttack(directory, MESSAGES)) {
      Host stranger = attack.network.stranger();
      attack.network.connect(stranger, attack.honest.host());
      Stream stream =
          attack
              .network
              .cluster()
              .await(stranger.open(attack.honest.host().peerId(), SyncProtocol.ID));
      List<byte[]> ops =
          IntStream.rangeClosed(1, DAYS).mapToObj(day -> create(attack.alice, day)).toList();
      StreamChannel channel = new StreamChannel(stream, stranger.loop());
      SyncResponse.Push pushed =
          attack.network.cluster().await(channel.ask(new SyncRequest.Push(Domain.MEMBERS, ops)));
      assertThat(pushed.stored()).isEqualTo(DAYS);

      attack.meetHonest();
      attack.until("the messages arrive", SyncAttack.MINUTE, MESSAGES);
      assertThat(attack.victim.export(Domain.MEMBERS)).hasSize(DAYS);
      assertThat(attack.victim.peers().sync().state().failures()).isZero();
    }
  }

  private static byte[] create(RecordSigner author, int day) {
    Bytes nonce = Bytes.of(ByteBuffer.allocate(Limits.NONCE_BYTES).putInt(day).array());
    MemberOp op =
        author.sign(day * Hlc.DAY_MS, signed -> MemberOp.create(ChatKind.GROUP, nonce, "", signed));
    return RecordCodec.encode(RecordSigner.stamped(op));
  }
}

package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.node.RecordSigner;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A peer that pushes records again and again that their authors did not sign.
class RepeatedOffenceAttackTest {

  @TempDir Path directory;

  private SyncAttack attack;
  private Host offender;
  private Host victim;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, 1);
    offender = attack.network.stranger();
    victim = attack.victim.host();
    attack.network.connect(offender, victim);
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @Test
  void one_offence_costs_score() {
    offend(1);
    assertThat(attack.victim.peers().sync().score(offender.peerId())).isNegative();
    assertThat(victim.connection(offender.peerId())).isNotNull();
  }

  @Test
  void repeated_offences_end_in_a_ban() {
    offend(PeerPenalties.MAX_OFFENCES);
    assertThat(victim.connection(offender.peerId())).isNull();
    assertThat(reconnect()).isFalse();
    assertThat(attack.held()).isZero();
  }

  @Test
  void offences_still_count_after_a_reconnect() {
    for (int i = 0; i < PeerPenalties.MAX_OFFENCES; i++) {
      offend(1);
      offender.disconnect(victim.peerId(), "to be forgotten");
      attack.network.run(SyncAttack.MINUTE);
      reconnect();
    }
    assertThat(victim.connection(offender.peerId())).isNull();
  }

  @Test
  void a_ban_expires() {
    offend(PeerPenalties.MAX_OFFENCES);
    attack.network.run(PeerPenalties.BAN_MILLIS + SyncAttack.MINUTE);
    assertThat(reconnect()).isTrue();
  }

  private void offend(int times) {
    byte[] forged = RecordCodec.encode(RecordSigner.forged(attack.messages.getFirst()));
    SyncRequest<?> push = new SyncRequest.Push(Domain.MESSAGES, List.of(forged));
    for (int i = 0; i < times; i++) {
      Future<Stream> opening = offender.open(victim.peerId(), SyncProtocol.ID);
      attack.network.run(SyncAttack.SECOND);
      if (opening.succeeded()) {
        new FramedStream(opening.result(), Prefix.INT32, SyncCodec.MAX_FRAME)
            .write(Buffer.buffer(SyncCodec.encode(push)));
      }
      attack.network.run(SyncAttack.SECOND);
    }
  }

  /// Whether there is a connection that lasts.
  private boolean reconnect() {
    Future<?> dial = offender.connect(victim.addresses().getFirst().withPeer(victim.peerId()));
    attack.network.run(30 * SyncAttack.SECOND);
    return dial.succeeded() && victim.connection(offender.peerId()) != null;
  }
}

package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.RecordSigner;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.replication.verification.RecordVerifier.Verdict;
import dev.parley.node.replication.verification.RecordVerifier.Verified;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.ReadMark;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A read position in the future, which would silence a chat for ever: positions only grow.
class ReadPositionAttackTest {

  @TempDir Path directory;

  private SyncAttack attack;
  private Hash chat;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, 1);
    chat = Ids.dmChat(attack.alice.address(), attack.bob.address());
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @Test
  void a_future_read_position_is_refused_in_sync() {
    MemoryReplica replica = new MemoryReplica(attack.network.nowMs());
    replica.add(
        RecordSigner.stamped(mark(Long.MAX_VALUE, attack.network.nowMs() - SyncAttack.MINUTE)));
    attack.impostor(replica, Impostor.Lie.NONE);
    attack.network.run(SyncAttack.MINUTE);
    assertThat(attack.victim.export(Domain.READS)).isEmpty();
    assertThat(attack.victim.peers().sync().state().refused()).isPositive();
  }

  @Test
  void all_nodes_and_entry_points_decide_alike_from_the_record_alone() {
    long now = attack.network.nowMs();
    long latest = Hlc.of(now + Limits.MAX_DRIFT_MS, Hlc.MAX_LOGICAL);
    assertThat(verdict(mark(latest, now))).isEqualTo(Verdict.VALID);
    assertThat(verdict(mark(latest + 1, now))).isEqualTo(Verdict.FORGED);
    assertThat(verdict(mark(Long.MAX_VALUE, now))).isEqualTo(Verdict.FORGED);
  }

  @Test
  void a_client_cannot_write_a_future_read_position() {
    Outcome outcome = attack.victim.write(mark(Long.MAX_VALUE, attack.network.nowMs())).getFirst();
    assertThat(outcome.refusal()).isEqualTo(Refusal.NOT_YET_READ);
    assertThat(attack.victim.export(Domain.READS)).isEmpty();
  }

  private Verdict verdict(ReadMark mark) {
    List<Verified> verified = attack.victim.verifier().verify(List.of(RecordSigner.stamped(mark)));
    return verified.getFirst().verdict();
  }

  private ReadMark mark(long position, long ts) {
    return attack.alice.read(chat, position, ts);
  }
}

package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.RecordSigner;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records that were signed and stamped for another time than now.
class WrongTimeAttackTest {

  @TempDir Path directory;

  private GossipAttack attack;

  @BeforeEach
  void start() {
    attack = new GossipAttack(directory);
  }

  @AfterEach
  void close() {
    attack.close();
  }

  private static final long DAY = 86_400_000;

  @Test
  void a_future_record_is_neither_stored_nor_forwarded() {
    attack.tell(dated(Limits.MAX_DRIFT_MS + 60_000));
    assertThat(attack.heldByVictim()).isZero();
    assertThat(attack.passedOn()).isZero();
  }

  @Test
  void the_sender_of_a_future_record_is_not_penalized() {
    for (int i = 0; i < 30; i++) {
      attack.tell(dated(Limits.MAX_DRIFT_MS + 60_000 + i));
    }
    assertThat(attack.state().ignored()).isEqualTo(30);
    assertThat(attack.state().rejected()).isZero();
    assertThat(attack.victim.host().connection(attack.stranger.peerId())).isNotNull();
  }

  @Test
  void a_future_record_is_accepted_when_its_time_has_come() {
    Message early = dated(Limits.MAX_DRIFT_MS + 60_000);
    attack.tell(early);
    attack.network.run(60_000);
    attack.tell(attack.message("later"), early);
    assertThat(attack.heldByVictim()).isEqualTo(2);
  }

  @Test
  void an_already_expired_message_is_neither_stored_nor_forwarded() {
    attack.tell(dated(-32 * DAY));
    attack.tell(dated(-1_000 * DAY));
    assertThat(attack.heldByVictim()).isZero();
    assertThat(attack.passedOn()).isZero();
  }

  @Test
  void an_old_message_is_stored_but_not_forwarded() {
    attack.tell(dated(-10 * DAY));
    assertThat(attack.heldByVictim()).isEqualTo(1);
    assertThat(attack.passedOn()).isZero();
  }

  @Test
  void records_that_never_expire_are_accepted_at_any_age() {
    attack.tell(RecordSigner.stamped(attack.alice.identity("key", 1_000_000_000_000L)));
    assertThat(attack.victim.export(Domain.IDENTITY)).hasSize(1);
  }

  private Message dated(long millisFromNow) {
    long ts = attack.network.nowMs() + millisFromNow;
    return RecordSigner.stamped(attack.alice.message(attack.bob.address(), "dated " + ts, ts));
  }
}

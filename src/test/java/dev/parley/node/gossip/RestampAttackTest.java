package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records whose stamp was changed on their way, which no signature covers.
class RestampAttackTest {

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

  @Test
  void a_timestamp_far_from_the_signed_time_is_refused() {
    Message message = attack.message("hello");
    attack.tell(moved(message, Limits.MAX_HLC_DISTANCE_MS + 1));
    attack.tell(moved(message, -Limits.MAX_HLC_DISTANCE_MS - 1));
    assertThat(attack.heldByVictim()).isZero();
    assertThat(attack.passedOn()).isZero();
    assertThat(attack.state().rejected()).isEqualTo(2);
  }

  @Test
  void the_lowest_valid_timestamp_wins() {
    Message message = attack.message("hello");
    attack.tell(message);
    attack.tell(moved(message, 5_000));
    assertThat(timestamp()).isEqualTo(message.hlc());
    attack.tell(moved(message, -5_000));
    assertThat(timestamp()).isEqualTo(moved(message, -5_000).hlc());
    assertThat(attack.heldByVictim()).isEqualTo(1);
  }

  @Test
  void a_record_with_changing_timestamps_goes_through_the_mesh_once() {
    Message message = attack.message("hello");
    for (int i = 0; i < 50; i++) {
      attack.tell(moved(message, -i));
    }
    assertThat(attack.passedOn()).isEqualTo(1);
    assertThat(attack.victim.verifier().signatureChecks()).isEqualTo(1);
  }

  @Test
  void an_older_identity_does_not_win_over_one_signed_later() {
    attack.victim.write(attack.alice.identity("new", attack.network.nowMs()));
    attack.tell(
        attack
            .alice
            .identity("old", attack.network.nowMs() - 60_000)
            .withHlc(Hlc.of(attack.network.nowMs() - 21_000, 0)));
    assertThat(attack.victim.export(Domain.IDENTITY)).hasSize(1);
    assertThat(attack.victim.export(Domain.IDENTITY).getFirst().toHex())
        .contains(HexFormat.of().formatHex("new".getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void a_replaced_identity_does_not_come_back_with_a_higher_timestamp() {
    long now = attack.network.nowMs();
    attack.victim.write(attack.alice.identity("new", now));
    attack.tell(attack.alice.identity("old", now - 6_000).withHlc(Hlc.of(now + 9_000, 0)));
    assertThat(attack.victim.export(Domain.IDENTITY).getFirst().toHex())
        .contains(HexFormat.of().formatHex("new".getBytes(StandardCharsets.UTF_8)));
  }

  private long timestamp() {
    byte[] held = attack.victim.export(Domain.MESSAGES).getFirst().view();
    return RecordCodec.decode(Domain.MESSAGES, held).hlc();
  }

  private static Message moved(Message message, long millis) {
    return message.withHlc(Hlc.of(message.signed().originTs() + millis, 0));
  }
}

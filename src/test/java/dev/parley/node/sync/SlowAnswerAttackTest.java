package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.SyncResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Peers that answer late, or little, to keep a node from those that would answer.
@Tag("slow")
class SlowAnswerAttackTest {

  private static final int MESSAGES = 200;

  @TempDir Path directory;

  private SyncAttack attack;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, MESSAGES);
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @Test
  void a_peer_that_never_answers_does_not_block_sync_with_another() {
    attack.impostor(never());
    attack.network.run(SyncAttack.SECOND);
    attack.meetHonest();
    attack.until("the other peer is asked", 20 * SyncAttack.SECOND, MESSAGES);
  }

  @Test
  void peers_that_never_answer_do_not_hold_all_slots_forever() {
    for (int i = 0; i < 6; i++) {
      attack.impostor(never());
    }
    attack.network.run(30 * SyncAttack.SECOND);
    attack.meetHonest();
    attack.until("another peer is asked", SyncAttack.MINUTE, MESSAGES);
  }

  @Test
  void a_very_slow_peer_does_not_block_sync_with_another() {
    attack.impostor(trickle(4 * SyncAttack.SECOND));
    attack.network.run(10 * SyncAttack.SECOND);
    int trickled = attack.held();
    attack.meetHonest();
    attack.until("the other peer is asked", 20 * SyncAttack.SECOND, MESSAGES);
    assertThat(trickled).isBetween(1, 10);
  }

  @Test
  void a_slow_session_has_a_deadline() {
    Impostor slow = attack.impostor(trickle(4 * SyncAttack.SECOND));
    attack.network.run(3 * SyncAttack.MINUTE);
    assertThat(slow.sessions()).hasSizeGreaterThan(1);
    assertThat(attack.held()).isGreaterThan(20);
  }

  @Test
  void peers_that_never_answer_are_asked_less_and_less_often() {
    Impostor silent = attack.impostor(never());
    attack.network.run(30 * SyncAttack.MINUTE);
    assertThat(silent.sessions()).hasSizeLessThan(30);
  }

  private static Impostor.Lie never() {
    return (_, _) -> Promise.<SyncResponse>promise().future();
  }

  /// One record after the other, each after a while.
  private Impostor.Lie trickle(long millis) {
    return (_, truth) -> {
      if (truth instanceof SyncResponse.Records found && !found.records().isEmpty()) {
        return later(millis, new SyncResponse.Records(first(found.records()), true));
      }
      return Future.succeededFuture(truth);
    };
  }

  private Future<SyncResponse> later(long millis, SyncResponse answer) {
    Promise<SyncResponse> promise = Promise.promise();
    attack.victim.host().loop().schedule(millis, () -> promise.complete(answer));
    return promise.future();
  }

  private static List<byte[]> first(List<byte[]> records) {
    return records.subList(0, 1);
  }
}

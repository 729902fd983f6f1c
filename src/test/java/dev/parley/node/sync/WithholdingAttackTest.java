package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.ShortDigests;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.sync.RangeDigest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Peers that claim records and never deliver them, or hide what they have.
@Tag("slow")
class WithholdingAttackTest {

  private static final int MESSAGES = 300;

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
  void what_one_peer_claims_and_withholds_comes_from_another() {
    attack.impostor(Impostor.Lie.of((_, truth) -> withheld(truth)));
    attack.network.run(10 * SyncAttack.SECOND);
    assertThat(attack.held()).isZero();
    attack.meetHonest();
    attack.until("the other peer is asked", 20 * SyncAttack.SECOND, MESSAGES);
  }

  @Test
  void what_one_peer_hides_comes_from_another() {
    attack.impostor(new MemoryReplica(attack.network.nowMs()), Impostor.Lie.NONE);
    attack.network.run(10 * SyncAttack.SECOND);
    attack.meetHonest();
    attack.until("the other peer is asked", 20 * SyncAttack.SECOND, MESSAGES);
  }

  @Test
  void false_claims_do_not_make_the_node_sync_more_often() {
    Impostor liar = attack.impostor(Impostor.Lie.of((_, truth) -> withheld(truth)));
    attack.network.run(10 * SyncAttack.MINUTE);
    assertThat(liar.sessions()).hasSizeBetween(20, SyncAttack.SESSIONS_IN_TEN_MINUTES);
  }

  @Test
  void ever_smaller_differences_do_not_keep_the_node_syncing_fast_forever() {
    int[] claimed = {100_000};
    Impostor liar =
        attack.impostor(
            Impostor.Lie.of((_, truth) -> {
              if (truth instanceof SyncResponse.Digests found) {
                return digests(found.digests().size(), --claimed[0]);
              }
              return withheld(truth);
            }));
    attack.network.run(10 * SyncAttack.MINUTE);
    assertThat(liar.sessions()).hasSizeBetween(20, SyncAttack.SESSIONS_IN_TEN_MINUTES);
  }

  @Test
  void a_peer_that_always_has_one_more_record_is_not_asked_all_the_time() {
    int[] sessions = {0};
    MemoryReplica replica = new MemoryReplica(attack.network.nowMs());
    Impostor spammer =
        attack.impostor(
            replica,
            Impostor.Lie.of((request, truth) -> {
              if (request instanceof SyncRequest.Hello) {
                int number = sessions[0]++;
                replica.add(
                    attack.message("spam " + number, attack.messages.getFirst().hlc() >>> 16));
              }
              return truth;
            }));
    attack.network.run(10 * SyncAttack.MINUTE);
    assertThat(attack.held()).isGreaterThan(20);
    assertThat(spammer.sessions()).hasSizeBetween(20, 2 * SyncAttack.SESSIONS_IN_TEN_MINUTES);
  }

  @Test
  void a_peer_that_always_has_more_does_not_block_sync_with_another() {
    MemoryReplica replica = new MemoryReplica(attack.network.nowMs());
    int[] written = {0};
    attack.impostor(
        replica,
        Impostor.Lie.of((request, truth) -> {
          for (int i = 0; i < 20 && request instanceof SyncRequest.Hello; i++) {
            replica.add(
                attack.message("spam " + written[0]++, attack.messages.getFirst().hlc() >>> 16));
          }
          return truth;
        }));
    attack.network.run(10 * SyncAttack.SECOND);
    attack.meetHonest();
    attack.network.run(20 * SyncAttack.SECOND);
    assertThat(attack.victim.export(dev.parley.protocol.records.Domain.MESSAGES))
        .containsAll(attack.honest.export(dev.parley.protocol.records.Domain.MESSAGES));
  }

  private static SyncResponse withheld(SyncResponse truth) {
    return truth instanceof SyncResponse.Records
        ? new SyncResponse.Records(List.of(), false)
        : truth;
  }

  private static SyncResponse digests(int ranges, int count) {
    byte[] hash = Blake3.hash(ByteBuffer.allocate(4).putInt(count).array());
    byte[] digest = Arrays.copyOf(hash, ShortDigests.LENGTH);
    return new SyncResponse.Digests(
        Collections.nCopies(ranges, new RangeDigest(count, Bytes.of(digest))));
  }
}

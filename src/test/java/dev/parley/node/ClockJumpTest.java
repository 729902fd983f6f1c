package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One node of three whose clock is wrong for a while.
@Tag("slow")
class ClockJumpTest {

  private static final long MINUTE = 60_000;
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final int EVERYTHING = 1_000;

  @TempDir private Path directory;

  private PeerNetwork network;
  private Peer wrong;
  private RecordSigner alice;
  private RecordSigner bob;

  @BeforeEach
  void start() {
    network = new PeerNetwork(directory, 1).start(3);
    wrong = network.peer(0);
    alice = wrong.author(1);
    bob = wrong.author(2);
    wrong.write(message("before"));
    network.connectAll().run(MINUTE);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {-3_600_000, 60_000, 3_600_000, 40 * 86_400_000L, 3_650 * 86_400_000L})
  void a_node_with_a_wrong_clock_deletes_nothing_is_not_penalized_and_recovers(long ahead) {
    wrong.setClock(ahead);
    network.run(MINUTE);
    assertThat(wrong.expire(EVERYTHING)).isZero();
    assertThat(warnings()).contains(Code.CLOCK_DIFFERS);

    assertThat(wrong.write(alice.message(bob.address(), "while wrong", network.nowMs() + ahead)))
        .singleElement()
        .returns(Status.STORED, outcome -> outcome.status());
    network.run(5 * MINUTE);

    wrong.setClock(0);
    assertThat(wrong.write(message("after")))
        .singleElement()
        .returns(Status.STORED, outcome -> outcome.status());
    network.run(5 * MINUTE);
    assertThat(warnings()).isEmpty();
    for (Peer other : List.of(network.peer(1), network.peer(2))) {
      assertThat(texts(other)).contains("before", "after");
      assertThat(other.peers().sync().score(wrong.host().peerId())).isZero();
      assertThat(other.peers().gossip().state().rejected()).isZero();
    }
  }

  @Test
  void records_written_with_a_clock_ahead_reach_the_others_when_their_time_has_come() {
    wrong.setClock(10 * MINUTE);
    wrong.write(alice.message(bob.address(), "early", network.nowMs() + 10 * MINUTE));
    wrong.setClock(0);
    network.run(5 * MINUTE);
    assertThat(texts(network.peer(1))).doesNotContain("early");
    network.run(6 * MINUTE);
    assertThat(texts(network.peer(1))).contains("early");
  }

  @Test
  void a_clock_that_was_right_all_the_time_is_confirmed_by_the_others() {
    // All have slept with their clocks running.
    wrong.setClock(40 * DAY);
    network.peer(1).setClock(40 * DAY);
    network.peer(2).setClock(40 * DAY);
    network.run(MINUTE);
    assertThat(warnings()).isEmpty();
    assertThat(wrong.expire(EVERYTHING)).isEqualTo(1);
  }

  private Message message(String text) {
    return alice.message(bob.address(), text, network.nowMs());
  }

  private List<Code> warnings() {
    StoreStats stats = wrong.answer(new Query.Stats());
    return stats.warnings().stream().map(Warning::code).toList();
  }

  private static List<String> texts(Peer peer) {
    return peer.records(Domain.MESSAGES).stream().map(record -> ((Message) record).text()).toList();
  }
}

package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class TreeSyncTest {

  private static final long NOW = 1_767_225_600_000L + 12 * 3_600_000L;

  private final MemoryReplica ann = new MemoryReplica(NOW);
  private final MemoryReplica bob = new MemoryReplica(NOW);
  private CountedChannel channel;
  private int written;

  @Test
  void equal_replicas_finish_in_one_round() {
    for (int i = 0; i < 500; i++) {
      Message message = next();
      ann.add(message);
      bob.add(message);
    }
    assertThat(sync().equal()).isTrue();
    assertThat(channel.requests).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"1,0", "0,1", "5,7", "400,300", "0,3000"})
  void replicas_converge(int onlyAnn, int onlyBob) {
    for (int i = 0; i < 300; i++) {
      Message message = next();
      ann.add(message);
      bob.add(message);
    }
    for (int i = 0; i < onlyAnn; i++) {
      ann.add(next());
    }
    for (int i = 0; i < onlyBob; i++) {
      bob.add(next());
    }
    SyncReport report = sync();
    assertThat(report.missing()).isEqualTo(onlyBob);
    assertThat(report.surplus()).isEqualTo(onlyAnn);
    assertThat(report.pushed()).isEqualTo(onlyAnn);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
    assertThat(sync().equal()).isTrue();
  }

  @Test
  void both_sides_keep_the_same_of_two_copies() {
    Message message = next();
    ann.add(message.withHlc(message.hlc() + 5));
    bob.add(message);
    sync();
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES)).hasSize(1);
  }

  @Test
  void messages_that_expired_here_do_not_come_back() {
    bob.add(next());
    ann.cutoffMs = NOW;
    SyncReport report = sync();
    assertThat(report.fetched().forged()).isZero();
    assertThat(ann.size(Domain.MESSAGES)).isZero();
  }

  private SyncReport sync() {
    channel = new CountedChannel(TestSessions.server(bob, new Random(1)));
    Future<SyncReport> done =
        new TreeSync(ann, channel, Domain.MESSAGES, SessionStats.Listener.NONE).run();
    assertThat(done.succeeded()).as("%s", done.cause()).isTrue();
    return done.result();
  }

  private Message next() {
    return RangeSyncTest.message(written, NOW - 60_000 - 1_000L * written++);
  }
}

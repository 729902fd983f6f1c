package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Ranges that are missing are streamed, from whoever is there.
@Tag("slow")
class BootstrapTest {

  private static final long NOW = 1_767_225_600_000L + 12 * 3_600_000L;
  private static final int PER_DAY = 1_500;
  private static final int LARGE_DAYS = 3;
  private static final int SMALL_DAYS = 4;
  private static final int PER_SMALL_DAY = 50;
  private static final int TOTAL = LARGE_DAYS * PER_DAY + SMALL_DAYS * PER_SMALL_DAY;

  /// About 140 of the records here.
  private static final int LOT_BYTES = 45_000;

  private final Random random = new Random(1);
  private final MemoryReplica ann = new MemoryReplica(NOW);
  private final MemoryReplica bob = new MemoryReplica(NOW);
  private final MemoryReplica cid = new MemoryReplica(NOW);
  private int written;

  @BeforeEach
  void fill() {
    for (int day = 1; day <= LARGE_DAYS + SMALL_DAYS; day++) {
      for (int i = 0; i < (day <= LARGE_DAYS ? PER_DAY : PER_SMALL_DAY); i++) {
        Message message = message(day);
        bob.add(message);
        cid.add(message);
      }
    }
  }

  @Test
  void an_empty_replica_streams_everything() {
    SyncReport report = succeeded(sync(ann, new ScanChannel(server(bob))));
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES)).hasSize(TOTAL);
    assertThat(report.streamed()).isEqualTo(TOTAL);
    assertThat(report.missing()).isEqualTo(TOTAL);
    assertThat(report.fetched().stored()).isEqualTo(TOTAL);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 15})
  void a_broken_stream_continues_with_another_peer_and_nothing_comes_twice(int answers) {
    int streamed = 0;
    int sessions = 0;
    Future<SyncReport> session;
    do {
      ScanChannel channel =
          new ScanChannel(server(sessions % 2 == 0 ? bob : cid)).breakingAt(answers);
      session = sync(ann, channel);
      streamed += channel.streamed;
      sessions++;
    } while (session.failed() && sessions < 200);
    assertThat(session.succeeded()).isTrue();
    assertThat(sessions).isGreaterThan(1);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
    assertThat(streamed).isEqualTo(TOTAL);
  }

  @Test
  void a_broken_session_reports_what_it_transferred() {
    RangeSync session =
        TestSessions.asker(
            ann, new ScanChannel(server(bob)).breakingAt(3), random, WorkerPool.INLINE);
    assertThat(session.run().failed()).isTrue();
    assertThat(session.report().streamed()).isEqualTo(ann.size(Domain.MESSAGES)).isPositive();
  }

  @Test
  void a_slow_store_bounds_what_is_in_memory() {
    SlowReplica slow = new SlowReplica(ann);
    ScanChannel channel = new ScanChannel(server(bob));
    Future<SyncReport> session = sync(slow, channel);
    int stored = 0;
    int most = 0;
    while (!session.isComplete()) {
      most = Math.max(most, channel.lots - stored);
      assertThat(slow.storeOne()).as("something waits for the store").isTrue();
      stored++;
    }
    assertThat(most).isEqualTo(SyncContext.MAX_IN_FLIGHT);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
  }

  @Test
  void a_store_that_fails_ends_the_session() {
    SlowReplica slow = new SlowReplica(ann);
    Future<SyncReport> session = sync(slow, new ScanChannel(server(bob)));
    slow.storeOne();
    while (slow.failOne()) {
      assertThat(session.succeeded()).isFalse();
    }
    assertThat(session.failed()).isTrue();
  }

  @Test
  void a_record_that_came_after_the_digests_is_streamed_too() {
    ScanChannel channel = new ScanChannel(server(bob));
    channel.beforeFirstLot = () -> bob.add(message(1));
    succeeded(sync(ann, channel));
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
  }

  @Test
  void records_are_verified_off_the_event_loop() {
    Deque<Runnable> waiting = new ArrayDeque<>();
    WorkerPool later =
        new WorkerPool() {
          @Override
          public <T> Future<T> run(Callable<T> work) {
            Promise<T> promise = Promise.promise();
            waiting.add(() -> {
              try {
                promise.complete(work.call());
              } catch (Exception e) {
                promise.fail(e);
              }
            });
            return promise.future();
          }
        };
    ScanChannel channel = new ScanChannel(server(bob));
    Future<SyncReport> session = TestSessions.asker(ann, channel, random, later).run();
    assertThat(ann.size(Domain.MESSAGES)).isZero();
    assertThat(channel.lots).isEqualTo(SyncContext.MAX_IN_FLIGHT);
    while (!waiting.isEmpty()) {
      waiting.poll().run();
    }
    succeeded(session);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
  }

  @Test
  void records_that_one_peer_omitted_are_fetched_from_others() {
    ScanChannel withholding = new ScanChannel(server(bob)).breakingAt(2);
    withholding.onlyLast = true;
    sync(ann, withholding);
    succeeded(sync(ann, new ScanChannel(server(cid))));
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(cid.export(Domain.MESSAGES));
  }

  @Test
  void differences_of_several_answers_are_moved_both_ways() {
    List<Bytes> before = new ArrayList<>(bob.export(Domain.MESSAGES));
    succeeded(sync(ann, new ScanChannel(server(bob))));
    for (int i = 0; i < 700; i++) {
      ann.add(message(1));
      bob.add(message(2));
    }
    SyncReport report = succeeded(sync(ann, new ScanChannel(server(bob))));
    assertThat(report.missing()).isEqualTo(700);
    assertThat(report.pushed()).isEqualTo(700);
    assertThat(ann.export(Domain.MESSAGES))
        .isEqualTo(bob.export(Domain.MESSAGES))
        .hasSize(before.size() + 1_400);
  }

  private SyncServer server(MemoryReplica replica) {
    return TestSessions.server(replica, random, LOT_BYTES);
  }

  private Future<SyncReport> sync(Replica replica, SyncChannel channel) {
    return TestSessions.asker(replica, channel, random, WorkerPool.INLINE).run();
  }

  private static SyncReport succeeded(Future<SyncReport> session) {
    assertThat(session.succeeded()).as("%s", session.cause()).isTrue();
    return session.result();
  }

  private Message message(int daysAgo) {
    long ts = NOW - daysAgo * MemoryReplica.DAY_MS - random.nextInt(6 * 3_600_000);
    return RangeSyncTest.message(written++, ts);
  }
}

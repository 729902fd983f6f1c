package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.SyncQuery;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RangeSyncTest {

  private static final long NOW = 1_767_225_600_000L + 12 * 3_600_000L;
  private static final long HOUR = 3_600_000;
  private static final int DAYS = 30;

  static final Bytes NONCE = Bytes.of(new byte[SyncRequest.Hello.NONCE_LENGTH]);

  private final Random random = new Random(1);
  private final MemoryReplica ann = new MemoryReplica(NOW);
  private final MemoryReplica bob = new MemoryReplica(NOW);
  private CountedChannel channel;
  private int written;

  @Test
  void equal_replicas_finish_in_one_round() {
    for (int i = 0; i < 2_000; i++) {
      both(message(anyTime()));
    }
    SyncReport report = sync();
    assertThat(report.equal()).isTrue();
    assertThat(channel.requests).isEqualTo(2);
    assertThat(channel.overhead).isLessThan(1_536);
  }

  @ParameterizedTest
  @CsvSource({"1,0", "0,1", "3,4", "60,40", "500,0", "0,500", "700,900"})
  void replicas_converge(int onlyAnn, int onlyBob) {
    for (int i = 0; i < 1_000; i++) {
      both(message(anyTime()));
    }
    for (int i = 0; i < onlyAnn; i++) {
      ann.add(message(anyTime()));
    }
    for (int i = 0; i < onlyBob; i++) {
      bob.add(message(anyTime()));
    }
    SyncReport report = sync();
    assertThat(report.missing()).isEqualTo(onlyBob);
    assertThat(report.surplus()).isEqualTo(onlyAnn);
    assertThat(report.fetched().stored()).isEqualTo(onlyBob);
    assertThat(report.pushed()).isEqualTo(onlyAnn);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
    assertThat(sync().equal()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_difference_costs_little_whether_scattered_or_after_an_outage(boolean scattered) {
    int difference = 1_000;
    for (int i = 0; i < 20_000; i++) {
      both(message(anyTime()));
    }
    for (int i = 0; i < difference; i++) {
      long ts = scattered ? anyTime() : NOW - 3_600_000 + i;
      (scattered && i % 2 == 0 ? ann : bob).add(message(ts));
    }
    sync();
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
    assertThat(channel.overhead).isLessThan(40L * difference);
    assertThat(channel.requests).isLessThanOrEqualTo(12);
  }

  @Test
  void an_empty_replica_gets_everything() {
    for (int i = 0; i < 10_000; i++) {
      bob.add(message(anyTime()));
    }
    sync();
    assertThat(ann.size(Domain.MESSAGES)).isEqualTo(10_000);
  }

  @Test
  void most_of_what_was_written_during_an_outage_is_streamed() {
    outage();
    SyncReport report = sync();
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES)).hasSize(4_000);
    assertThat(report.streamed()).isGreaterThan(2_000);
  }

  @Test
  void remaining_differences_after_an_outage_are_found_by_a_sketch() {
    outage();
    for (int i = 0; i < 20; i++) {
      ann.add(message(NOW - 1_500_000 - i * 1_000));
      bob.add(message(NOW - 7_200_000 - i));
    }
    sync();
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES)).hasSize(4_040);
  }

  /// Both have written for an hour; then one was alone for half of the next.
  private void outage() {
    for (int i = 0; i < 1_000; i++) {
      both(message(NOW - 7_200_000 + i * 3_600));
    }
    for (int i = 0; i < 3_000; i++) {
      bob.add(message(NOW - 1_860_000 + i * 600));
    }
  }

  @Test
  void both_sides_keep_the_same_of_two_copies() {
    Message message = message(NOW - 3_600_000);
    ann.add(message.withHlc(message.hlc() + 5));
    bob.add(message);
    sync();
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES)).hasSize(1);
  }

  @Test
  void records_still_in_transit_are_not_a_difference() {
    ann.add(message(NOW - 2_000));
    assertThat(sync().equal()).isTrue();
    assertThat(bob.size(Domain.MESSAGES)).isZero();
  }

  @Test
  void messages_that_expired_on_either_side_do_not_come_back() {
    bob.add(message(NOW - 20 * MemoryReplica.DAY_MS));
    ann.cutoffMs = NOW - 10 * MemoryReplica.DAY_MS;
    assertThat(sync().equal()).isTrue();
    assertThat(ann.size(Domain.MESSAGES)).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void old_messages_come_back_only_when_both_keep_them_for_ever(boolean askerHasThem) {
    MemoryReplica keeper = askerHasThem ? ann : bob;
    MemoryReplica other = askerHasThem ? bob : ann;
    keeper.cutoffMs = 0;
    other.cutoffMs = NOW - DAYS * Hlc.DAY_MS;
    for (int day = 100; day < 2_000; day++) {
      keeper.add(message(NOW - day * Hlc.DAY_MS));
    }
    both(message(NOW - HOUR));
    assertThat(sync().equal()).isTrue();
    assertThat(channel.requests).isEqualTo(2);

    other.cutoffMs = 0;
    SyncReport report = sync();
    assertThat(report.missing() + report.surplus()).isEqualTo(1_900);
    TestSessions.asker(other, new CountedChannel(TestSessions.server(keeper, random)), random)
        .run();
    assertThat(other.export(Domain.MESSAGES)).isEqualTo(keeper.export(Domain.MESSAGES));
    assertThat(sync().equal()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void files_are_compared_from_the_later_of_their_own_cutoffs(boolean askerKeepsLonger) {
    MemoryReplica keeper = askerKeepsLonger ? ann : bob;
    MemoryReplica other = askerKeepsLonger ? bob : ann;
    keeper.cutoffMs = NOW - HOUR;
    other.cutoffMs = NOW - HOUR;
    other.fileCutoffMs = NOW - 10 * Hlc.DAY_MS;
    keeper.add(file(NOW - 20 * Hlc.DAY_MS));
    assertThat(syncFiles().equal()).isTrue();

    other.add(file(NOW - 5 * Hlc.DAY_MS));
    keeper.add(file(NOW - 6 * Hlc.DAY_MS));
    other.add(file(NOW - 7 * Hlc.DAY_MS));
    SyncReport report = syncFiles();
    assertThat(report.missing() + report.surplus()).isEqualTo(3);
    assertThat(keeper.size(Domain.FILES)).isEqualTo(4);
    assertThat(other.size(Domain.FILES)).isEqualTo(3);
    assertThat(syncFiles().equal()).isTrue();
  }

  private SyncReport syncFiles() {
    channel = new CountedChannel(TestSessions.server(bob, random));
    return new RangeSync(
            ann, channel, Domain.FILES, random, WorkerPool.INLINE, TestSessions.PUSHING)
        .run()
        .result();
  }

  private static FileRecord file(long ms) {
    return RecordFactory.file(RecordFactory.user(1), RecordFactory.user(2), 1, 1_040, ms)
        .withHlc(Hlc.of(ms, 0));
  }

  @Test
  void equal_replicas_send_as_much_for_ten_years_as_for_a_month() {
    for (int day = 0; day < 3_650; day++) {
      both(message(NOW - HOUR - day * Hlc.DAY_MS / 120));
    }
    sync();
    long month = channel.overhead;
    for (int day = 0; day < 3_650; day++) {
      both(message(NOW - HOUR - day * Hlc.DAY_MS));
    }
    assertThat(sync().equal()).isTrue();
    assertThat(channel.overhead).isEqualTo(month).isLessThan(256);
  }

  @Test
  void a_difference_is_found_among_many_records_with_the_same_timestamp() {
    for (int i = 0; i < 6_000; i++) {
      both(message(NOW - HOUR));
    }
    bob.add(message(NOW - HOUR));
    assertThat(sync().fetched().stored()).isEqualTo(1);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
  }

  @Test
  void the_newest_of_several_gaps_is_filled_first() {
    for (int day = 1; day <= 3; day++) {
      both(message(NOW - day * 5 * Hlc.DAY_MS + Hlc.DAY_MS));
      for (int i = 0; i < RangeTask.MIN_STREAMED; i++) {
        bob.add(message(NOW - day * 5 * Hlc.DAY_MS));
      }
    }
    ScanChannel broken = new ScanChannel(TestSessions.server(bob, random)).breakingAt(1);
    TestSessions.asker(ann, broken, random).run();
    SyncQuery.Digests older =
        new SyncQuery.Digests(Domain.MESSAGES, List.of(Range.ofMs(0, NOW - 6 * Hlc.DAY_MS)));
    assertThat(ann.size(Domain.MESSAGES)).isGreaterThan(3);
    assertThat(ann.ask(older).result().digests().getFirst().count()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 3_000})
  void a_record_that_the_peer_cannot_read_stops_no_other(int records) {
    for (int i = 0; i < records; i++) {
      bob.add(message(anyTime()));
    }
    Message unreadable = message(anyTime());
    bob.add(unreadable);
    bob.unreadable = unreadable.key();
    Future<SyncReport> session = run();
    assertThat(session.cause()).isInstanceOf(Unavailable.class);
    assertThat(Unavailable.isLocal(session.cause())).isFalse();
    assertThat(ann.size(Domain.MESSAGES)).isEqualTo(records);
  }

  @Test
  void a_record_that_this_node_cannot_read_stops_no_other() {
    for (int i = 0; i < 300; i++) {
      ann.add(message(anyTime()));
      bob.add(message(anyTime()));
    }
    Message unreadable = message(anyTime());
    ann.add(unreadable);
    ann.unreadable = unreadable.key();
    assertThat(Unavailable.isLocal(run().cause())).isTrue();
    assertThat(ann.size(Domain.MESSAGES)).isEqualTo(601);
    assertThat(bob.size(Domain.MESSAGES)).isEqualTo(600);
  }

  @Test
  void a_peer_whose_store_answers_nothing_is_not_asked_forever() {
    bob.failing = true;
    assertThat(run().cause()).isInstanceOf(Unavailable.class);
    assertThat(channel.requests).isLessThan(2 * RangeSync.MAX_RETRIES);
  }

  @Test
  void a_comparison_that_runs_out_of_time_stops_after_some_progress_and_reports_the_rest() {
    for (int i = 0; i < 3_000; i++) {
      bob.add(message(anyTime()));
    }
    SessionStats.Listener overdue =
        new SessionStats.Listener() {
          @Override
          public boolean isOverdue() {
            return true;
          }
        };
    channel = new CountedChannel(TestSessions.server(bob, random, 50_000));
    SyncReport report =
        new RangeSync(ann, channel, Domain.MESSAGES, random, WorkerPool.INLINE, overdue)
            .run()
            .result();
    assertThat(report.finished()).isFalse();
    assertThat(report.fetched().stored()).isBetween(1, 1_000);
    assertThat(report.missing()).isEqualTo(3_000);
  }

  private Future<SyncReport> run() {
    channel = new CountedChannel(TestSessions.server(bob, random));
    return TestSessions.asker(ann, channel, random).run();
  }

  private void both(Message message) {
    ann.add(message);
    bob.add(message);
  }

  private SyncReport sync() {
    Future<SyncReport> done = run();
    assertThat(done.succeeded()).as("%s", done.cause()).isTrue();
    return done.result();
  }

  private long anyTime() {
    return NOW - 60_000 - (long) (random.nextDouble() * (DAYS - 1) * MemoryReplica.DAY_MS);
  }

  private Message message(long ts) {
    return message(written++, ts);
  }

  /// A message in nobody's name that differs from those of other numbers.
  static Message message(int number, long ts) {
    Signed noise = new RandomRecords(number).signed();
    Signed signed =
        new Signed(
            noise.author(), ts, noise.origin(), noise.version(), noise.signature(), Hlc.of(ts, 0));
    Address peer = Address.of(new byte[Address.LENGTH]);
    return Message.dialog(peer, 0, "message " + number, Bytes.EMPTY, signed);
  }
}

package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.protocol.clock.Hlc.DAY_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

@Tag("slow")
class MessageDaysTest {

  private static final long HOUR_MS = 3_600_000;

  @TempDir Path directory;

  private final Address root = user(1);
  private final MemberOp create = RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", NOW);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(options(), NOW);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void a_new_network_keeps_messages_for_a_year_whatever_the_options_say() {
    found();
    assertThat(store.retention.days(Domain.MESSAGES)).isEqualTo(365);
    assertThat(store.replica(message(365)).status()).isEqualTo(Status.STORED);
    assertThat(store.replica(message(366)).status()).isEqualTo(Status.REFUSED);
  }

  @Test
  void grants_are_kept_and_synced_31_days_longer_than_the_messages_between_them()
      throws RocksDBException {
    found();
    // Enough deletions for some range tombstones.
    for (int i = 0; i < 3_000; i++) {
      pass(1);
      store.replica(i % 100 == 0 ? grant(0) : message(0));
    }

    pass(396 * DAY_MS);
    assertThat(store.writes.expire(1_000)).isEqualTo(1_000);
    restart();
    assertThat(store.writes.expire(9_000)).isEqualTo(1_970);
    pass(1);
    assertThat(store.replica(grant(396)).status()).isEqualTo(Status.STORED);
    assertThat(store.retention.cutoffMs(Domain.MESSAGES)).isEqualTo(NOW);
    assertThat(store.verify()).isEmpty();

    pass(DAY_MS);
    assertThat(store.writes.expire(9_000)).isEqualTo(31);
    assertThat(store.replica(grant(397)).status()).isEqualTo(Status.REFUSED);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void nothing_expires_without_the_roster_nor_in_the_first_week_of_a_directory_with_messages()
      throws RocksDBException {
    store.replica(message(400));
    pass(30 * DAY_MS);
    assertThat(store.writes.expire(9)).isZero();
    found();
    pass(7 * DAY_MS - HOUR_MS);
    assertThat(store.writes.expire(9)).isZero();
    pass(2 * HOUR_MS);
    assertThat(store.writes.expire(9)).isOne();
  }

  @Test
  void a_shorter_time_applies_after_a_week_also_across_restarts() throws RocksDBException {
    found();
    store.replica(message(100));
    configure(30);
    pass(6 * DAY_MS);
    restart();
    assertThat(store.retention.days(Domain.MESSAGES)).isEqualTo(365);
    assertThat(store.writes.expire(9)).isZero();
    pass(DAY_MS + 2 * HOUR_MS);
    restart();
    assertThat(store.retention.days(Domain.MESSAGES)).isEqualTo(30);
    assertThat(store.writes.expire(9)).isOne();
  }

  @Test
  void files_stay_as_long_as_messages_unless_they_have_days_of_their_own() throws RocksDBException {
    found();
    store.replica(RecordFactory.file(root, user(2), 1, 1_040, NOW).withHlc(Hlc.of(NOW, 0)));
    pass(35 * DAY_MS);
    assertThat(store.writes.expire(9)).isZero();
    assertThat(store.counts.of(Domain.FILES)).isOne();

    configure(Term.FILE_DAYS, 400);
    configure(0);
    assertThat(store.retention.days(Domain.FILES)).isEqualTo(400);
    configure(Term.FILE_DAYS, 0);
    assertThat(store.retention.cutoffMs(Domain.FILES)).isZero();
  }

  @Test
  void files_have_their_own_days_and_their_own_week() throws RocksDBException {
    found();
    long ts = NOW - 10 * DAY_MS;
    store.replica(RecordFactory.file(root, user(2), 1, 1_040, ts).withHlc(Hlc.of(ts, 0)));
    store.replica(message(10));
    configure(Term.FILE_DAYS, 3);
    pass(6 * DAY_MS);
    restart();
    assertThat(store.retention.days(Domain.FILES)).isEqualTo(365);
    assertThat(store.writes.expire(9)).isZero();
    pass(DAY_MS + 2 * HOUR_MS);
    assertThat(store.writes.expire(9)).isOne();
    assertThat(store.counts.of(Domain.FILES)).isZero();
    assertThat(store.retention.days(Domain.MESSAGES)).isEqualTo(365);
  }

  @Test
  void each_time_has_its_own_week() {
    found();
    configure(0);
    configure(90);
    pass(5 * DAY_MS);
    configure(1);
    assertThat(store.retention.cutoffMs(Domain.MESSAGES)).isZero();
    pass(3 * DAY_MS);
    assertThat(store.retention.days(Domain.MESSAGES)).isEqualTo(90);
    pass(5 * DAY_MS);
    assertThat(store.retention.days(Domain.MESSAGES)).isOne();
  }

  @Test
  void a_longer_time_applies_at_once_and_reverts_an_accident() throws RocksDBException {
    found();
    Message old = message(500);
    assertThat(store.replica(old).status()).isEqualTo(Status.REFUSED);
    configure(1);
    configure(1_000);
    assertThat(store.replica(old).status()).isEqualTo(Status.STORED);
    pass(8 * DAY_MS);
    assertThat(store.writes.expire(9)).isZero();
  }

  @Test
  void a_clock_that_jumps_ahead_does_not_end_the_week() {
    found();
    configure(1);
    store.jump(30 * DAY_MS);
    assertThat(store.retention.days(Domain.MESSAGES)).isEqualTo(365);
  }

  @Test
  void a_huge_number_of_days_means_for_ever() {
    found();
    configure(Long.MAX_VALUE);
    assertThat(store.retention.days(Domain.MESSAGES)).isZero();
    assertThat(store.retention.cutoffMs(Domain.MESSAGES)).isZero();
  }

  @Test
  void a_repaired_store_waits_a_week_since_it_has_forgotten_the_earlier_times() {
    found();
    store.replica(message(100));
    configure(30);
    store.close();
    Store.repair(options(), true, _ -> {});
    store = new TestStore(options(), store.nowMs);
    assertThat(store.retention.cutoffMs(Domain.MESSAGES)).isZero();
  }

  private StoreOptions options() {
    return StoreOptions.at(directory.resolve("db")).withNetwork(create.chat());
  }

  private void found() {
    store.replica(create.withHlc(Hlc.of(NOW, 0)));
  }

  private void configure(long days) {
    configure(Term.MESSAGE_DAYS, days);
  }

  private void configure(Term term, long days) {
    MemberOp op =
        MemberOp.of(
            create.chat(),
            root,
            OpType.CONFIGURE,
            Role.MEMBER,
            ChatKind.NETWORK,
            Bytes.EMPTY,
            "",
            List.of(RecordFactory.HEADS),
            Terms.NONE.with(term, days),
            RecordFactory.signed(root, ++store.nowMs));
    assertThat(store.local(op).status()).isEqualTo(Status.STORED);
  }

  private Message message(int daysOld) {
    long ts = store.nowMs - daysOld * DAY_MS;
    return RecordFactory.dialog(root, user(2), "old", ts).withHlc(Hlc.of(ts, 0));
  }

  private Message grant(int daysOld) {
    return RecordFactory.with(message(daysOld), Directive.to(List.of(user(2))));
  }

  private void pass(long millis) {
    store.nowMs += millis;
  }

  private void restart() {
    store.close();
    store = new TestStore(options(), store.nowMs);
  }
}

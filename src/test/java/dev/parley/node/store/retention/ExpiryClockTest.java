package dev.parley.node.store.retention;

import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Warning;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/// A clock that jumped must not delete anything, and a node that was off must go on deleting.
@Tag("slow")
class ExpiryClockTest {

  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final int EVERYTHING = 1_000;

  @TempDir private Path directory;
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory);
    store.replica(hello("first"));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 32, 400, 365 * 70})
  void a_clock_that_is_ahead_at_the_start_deletes_nothing(int days) throws RocksDBException {
    restart(days * DAY);
    assertThat(store.writes.expire(EVERYTHING)).isZero();
    assertThat(warnings()).containsExactly(Code.CLOCK_UNCONFIRMED);
  }

  @Test
  void a_clock_that_is_set_ahead_while_the_node_runs_deletes_nothing() throws RocksDBException {
    store.jump(32 * DAY);
    assertThat(store.writes.expire(EVERYTHING)).isZero();
    assertThat(warnings()).containsExactly(Code.CLOCK_UNCONFIRMED);
    store.jump(-32 * DAY);
    assertThat(store.writes.expire(EVERYTHING)).isZero();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void the_warning_says_what_the_clock_says_and_what_to_do() {
    store.jump(32 * DAY);
    store.expiryClock.nowMs();
    assertThat(store.reads.stats().warnings().getFirst().detail())
        .contains(
            "says 2026-02-02T00:00:00Z", "32 days later than expected", "If it is wrong, set");
  }

  @Test
  void messages_that_are_old_by_the_confirmed_time_still_expire() throws RocksDBException {
    store.jump(32 * DAY);
    store.nowMs += 5 * DAY;
    store.replica(hello("second"));
    assertThat(store.retention.cutoffMs(Domain.MESSAGES))
        .isEqualTo(RecordFactory.NOW + (5 - 30) * DAY);
  }

  @Test
  void most_peers_confirm_the_time_of_a_node_that_was_off_for_forty_days() throws RocksDBException {
    restart(40 * DAY);
    store.expiryClock.compare(new PeerClocks(3, List.of(0L, -40 * DAY)));
    assertThat(store.writes.expire(EVERYTHING)).isZero();
    store.expiryClock.compare(new PeerClocks(3, List.of(0L, -40 * DAY, 2_000L)));
    assertThat(warnings()).isEmpty();
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(1);
  }

  @Test
  void a_node_that_nobody_confirms_believes_its_clock_after_a_week_of_running()
      throws RocksDBException {
    restart(40 * DAY);
    for (int day = 0; day < 7; day++) {
      assertThat(store.writes.expire(EVERYTHING)).isZero();
      store.nowMs += DAY;
      restart(HOUR);
    }
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(1);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_night_without_power_is_not_a_clock_jump() {
    restart(12 * HOUR);
    assertThat(store.expiryClock.nowMs()).isEqualTo(store.nowMs);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_board_without_a_battery_starts_in_1970_and_continues_when_its_clock_is_set()
      throws RocksDBException {
    long sinceThen = store.nowMs;
    restart(-sinceThen);
    assertThat(store.writes.expire(EVERYTHING)).isZero();
    assertThat(store.retention.cutoffMs(Domain.MESSAGES)).isZero();
    assertThat(warnings()).containsExactly(Code.CLOCK_UNCONFIRMED);
    store.jump(sinceThen + HOUR);
    assertThat(store.expiryClock.nowMs()).isEqualTo(store.nowMs);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_clock_that_differs_from_most_peers_is_named() {
    store.expiryClock.compare(new PeerClocks(3, List.of(-HOUR * 3, -HOUR * 3, 0L)));
    assertThat(store.reads.stats().warnings())
        .singleElement()
        .returns(Code.CLOCK_DIFFERS, Warning::code)
        .satisfies(warning -> assertThat(warning.detail()).contains("3 hours ahead of most peers"));
    store.expiryClock.compare(new PeerClocks(3, List.of(0L, 1L, -HOUR)));
    assertThat(warnings()).isEmpty();
  }

  @Test
  void with_only_two_clocks_neither_is_blamed() {
    store.expiryClock.compare(new PeerClocks(1, List.of(-HOUR * 3)));
    assertThat(store.reads.stats().warnings())
        .singleElement()
        .satisfies(warning -> assertThat(warning.detail()).contains("one of them is wrong"));
  }

  @Test
  void a_single_deviating_peer_neither_confirms_nor_disputes_the_time() {
    store.jump(32 * DAY);
    store.expiryClock.compare(new PeerClocks(2, Collections.nCopies(1, 0L)));
    assertThat(warnings()).containsExactly(Code.CLOCK_UNCONFIRMED);
    store.expiryClock.compare(new PeerClocks(0, List.of()));
    assertThat(warnings()).containsExactly(Code.CLOCK_UNCONFIRMED);
  }

  /// Closes the store, and opens it when the clock says that so much time has passed.
  private void restart(long offMs) {
    long now = store.nowMs;
    store.close();
    store = new TestStore(directory, now + offMs);
  }

  private List<Code> warnings() {
    store.expiryClock.nowMs();
    return store.reads.stats().warnings().stream().map(Warning::code).toList();
  }

  private Message hello(String text) {
    return RecordFactory.dialog(user(1), user(2), text, store.nowMs)
        .withHlc(Hlc.of(store.nowMs, 0));
  }
}

package dev.parley.node.store.events;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.protocol.Address;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stream begins at one node and continues at another.
class SiblingCursorsTest {

  private static final String SECOND = "16Uiu2HAmSecond";

  private final Address alice = user(1);
  private TestStore first;
  private TestStore second;
  private TestFeed atFirst;
  private TestFeed atSecond;
  private int messages;

  @BeforeEach
  void open(@TempDir Path directory) {
    first = new TestStore(directory.resolve("first"));
    second = new TestStore(directory.resolve("second"));
    atFirst = new TestFeed(first);
    atSecond = new TestFeed(second, SubscriberRegistry.MAX_MEMBERSHIPS, SECOND);
  }

  @AfterEach
  void close() {
    first.close();
    second.close();
  }

  @Test
  void the_sibling_sends_what_the_first_node_lacked_however_old_it_is() {
    store(first, second);
    confirm();
    TestStream stream = atFirst.open(alice);
    SignedRecord lacked = store(second);
    SignedRecord seen = store(first, second);
    atFirst.advance();

    TestStream continued = atSecond.open(alice, stream.cursor);

    assertThat(stream.keys()).containsExactly(seen.key());
    assertThat(continued.keys()).containsExactly(lacked.key(), seen.key());
    assertThat(continued.resyncs).isEmpty();
  }

  @Test
  void without_a_confirmed_position_it_is_a_resync_even_if_the_last_arrival_is_the_same() {
    store(first);
    store(second);
    store(first, second);

    TestStream continued = atSecond.open(alice, atFirst.open(alice).cursor);

    assertThat(continued.resyncs).containsExactly(Resync.UNKNOWN_CURSOR);
  }

  @Test
  void a_missed_event_does_not_claim_what_was_confirmed_after_it() {
    confirm();
    String before = atFirst.open(alice).cursor;
    store(first, second);
    SignedRecord unread = store(first, second);
    atFirst.advance();
    confirm();

    Event onlyOneRead = atFirst.open(alice, before).events.getFirst();

    assertThat(atSecond.open(alice, onlyOneRead.cursor()).keys()).contains(unread.key());
  }

  @Test
  void a_position_that_the_sibling_has_lost_is_a_resync() {
    store(first, second);
    atFirst.cursors.confirm(SECOND, "1-00000000");

    TestStream continued = atSecond.open(alice, atFirst.open(alice).cursor);

    assertThat(continued.resyncs).containsExactly(Resync.UNKNOWN_CURSOR);
  }

  @Test
  void many_siblings_do_not_make_the_cursor_too_long() {
    for (int i = 0; i < 20; i++) {
      atFirst.cursors.confirm("16Uiu2HAmNode" + (10 + i), "9".repeat(18) + "-00000000");
    }

    assertThat(atFirst.open(alice).cursor).hasSizeLessThanOrEqualTo(256).contains("_Node29");
  }

  @Test
  void a_node_offers_only_a_position_whose_timestamps_sync_compares() {
    long[] nowMs = {NOW};
    HybridClock clock = new HybridClock(() -> Instant.ofEpochMilli(nowMs[0]));
    RecentPositions positions = new RecentPositions(second.database, atSecond.cursors, clock);
    clock.observe(store(second).hlc());
    positions.sample();
    String old = atSecond.cursors.mixed(ArrivalLog.last(second.database).cursor());
    assertThat(positions.olderThan(10_000)).isEqualTo(EventQuery.Position.NONE);

    nowMs[0] += 11_000;
    store(second);
    clock.tick();
    positions.sample();

    assertThat(positions.olderThan(10_000).cursor()).isEqualTo(old);
  }

  private SignedRecord store(TestStore... stores) {
    int number = ++messages;
    SignedRecord message =
        RecordFactory.dialog(user(2), alice, "m" + number, NOW).withHlc(Hlc.of(NOW, number));
    for (TestStore store : stores) {
      store.replica(message);
    }
    return message;
  }

  private void confirm() {
    atFirst.cursors.confirm(
        SECOND, atSecond.cursors.mixed(ArrivalLog.last(second.database).cursor()));
  }
}

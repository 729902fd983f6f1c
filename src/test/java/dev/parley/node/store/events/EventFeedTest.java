package dev.parley.node.store.events;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

@org.junit.jupiter.api.Tag("slow")
class EventFeedTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private TestStore store;
  private TestFeed feed;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("store"));
    feed = new TestFeed(store);
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  private Message send(Address from, Address to, int number) {
    Message message = RecordFactory.dialog(from, to, "m" + number, NOW + number);
    return send(message);
  }

  private <R extends SignedRecord> R send(R record) {
    store.local(record);
    feed.advance();
    return record;
  }

  @Test
  void both_users_of_a_dialog_are_told_of_a_message_and_nobody_else() {
    TestStream author = feed.open(alice);
    TestStream peer = feed.open(bob);
    TestStream stranger = feed.open(carol);
    Message message = send(alice, bob, 1);
    assertThat(author.keys()).containsExactly(message.key());
    assertThat(peer.keys()).containsExactly(message.key());
    assertThat(stranger.events).isEmpty();
    assertThat(feed.sent).singleElement().returns(1, told -> told.deliveries().size());
  }

  @Test
  void a_stream_resumes_from_every_cursor() {
    TestStream first = feed.open(bob);
    List<String> cursors = new ArrayList<>(List.of(first.cursor));
    for (int i = 0; i < 20; i++) {
      send(i % 2 == 0 ? alice : bob, i % 2 == 0 ? bob : carol, i);
      send(alice, carol, 100 + i);
      cursors.add(first.cursor);
    }
    assertThat(first.events).hasSize(20);
    for (int i = 0; i < cursors.size(); i++) {
      TestStream again = feed.open(bob, cursors.get(i));
      assertThat(again.keys()).isEqualTo(first.keys().subList(i, 20));
      assertThat(again.resyncs).isEmpty();
    }
  }

  @Test
  void a_stream_resumes_after_a_stop_and_after_a_kill() {
    for (boolean killed : new boolean[] {false, true}) {
      TestStream before = feed.open(bob);
      Message told = send(alice, bob, killed ? 1 : 2);
      Message missed = RecordFactory.dialog(alice, bob, "missed " + killed, NOW);
      store.local(missed);
      store.writes.close();
      if (killed) {
        store.database.kill();
      } else {
        store.database.close();
      }
      open();
      TestStream after = feed.open(bob, before.cursor);
      assertThat(before.keys()).containsExactly(told.key());
      assertThat(after.keys()).containsExactly(missed.key());
      Message later = send(alice, bob, killed ? 3 : 4);
      assertThat(after.keys()).containsExactly(missed.key(), later.key());
    }
  }

  @Test
  void an_empty_store_gives_a_usable_cursor() {
    String cursor = feed.open(bob).cursor;
    Message first = send(alice, bob, 1);
    assertThat(feed.open(bob, cursor).keys()).containsExactly(first.key());
  }

  @Test
  void
      a_known_record_causes_a_second_event_only_with_a_lower_timestamp_and_then_no_push_or_export() {
    TestStream stream = feed.open(bob);
    Message message = RecordFactory.dialog(alice, bob, "hi", NOW);
    store.replica(message.withHlc(Hlc.of(NOW, 5)));
    feed.advance();
    String exported = ArrivalLog.last(store.database).exportCursor(store.database);
    for (int counter : new int[] {5, 6, 3, 3}) {
      store.replica(message.withHlc(Hlc.of(NOW, counter)));
    }
    send(message);

    assertThat(stream.events).extracting(Event::isSilent).containsExactly(false, true);
    assertThat(stream.events.get(1).record().hlc()).isEqualTo(Hlc.of(NOW, 3));
    Query.Arrivals.Page export = store.reads.answer(new Query.Arrivals(exported));
    assertThat(export.cursor()).isNotNull();
    assertThat(export.entries()).isEmpty();
  }

  private String cursorOf(long number) {
    return feed.cursorAt(ArrivalLog.at(store.database, number));
  }

  @Test
  void late_records_are_delivered_in_arrival_order() {
    TestStream stream = feed.open(bob);
    Message late = RecordFactory.dialog(alice, bob, "old", NOW - 9_000);
    Message newer = send(alice, bob, 1);
    store.replica(late.withHlc(Hlc.of(NOW - 9_000, 0)));
    feed.advance();
    assertThat(stream.keys()).containsExactly(newer.key(), late.key());
    assertThat(feed.open(bob, cursorOf(0)).keys()).containsExactly(newer.key(), late.key());
  }

  @Test
  void both_users_of_a_dialog_get_read_position_events() {
    Message message = send(alice, bob, 1);
    TestStream author = feed.open(alice);
    TestStream reader = feed.open(bob);
    ReadMark mark =
        send(ReadMark.of(message.chat(), Hlc.of(NOW, 1), RecordFactory.signed(bob, NOW)));
    for (TestStream stream : List.of(author, reader, feed.open(alice, cursorOf(1)))) {
      assertThat(stream.events)
          .singleElement()
          .returns(mark.key(), event -> event.record().key())
          .returns(ChatKind.DM, Event::kind)
          .returns(alice, Event::peer);
    }
  }

  @Test
  void a_resumed_stream_gets_only_the_last_read_position() {
    Message message = send(alice, bob, 1);
    for (int i = 1; i <= 3; i++) {
      send(ReadMark.of(message.chat(), Hlc.of(NOW, i), RecordFactory.signed(bob, NOW + i)));
    }
    assertThat(feed.open(alice, cursorOf(1)).events)
        .singleElement()
        .returns(Hlc.of(NOW, 3), event -> ((ReadMark) event.record()).position());
  }

  @Test
  void an_identity_event_goes_to_its_user_and_their_contacts() {
    send(alice, bob, 1);
    send(alice, carol, 2);
    send(carol, alice, 3);
    TestStream self = feed.open(alice);
    TestStream friend = feed.open(carol);
    TestStream notYet = feed.open(bob);
    Identity identity =
        send(Identity.of(Bytes.of(new byte[] {1}), RecordFactory.signed(alice, NOW)));
    assertThat(self.keys()).containsExactly(identity.key());
    assertThat(friend.keys()).containsExactly(identity.key());
    // To him she is a stranger until he answers: otherwise anybody could tell him things.
    assertThat(notYet.events).isEmpty();
    assertThat(feed.open(alice, cursorOf(3)).keys()).containsExactly(identity.key());
    assertThat(feed.open(carol, cursorOf(3)).keys()).containsExactly(identity.key());
    assertThat(feed.open(bob, cursorOf(3)).events).isEmpty();
  }

  @Test
  void expired_messages_are_not_delivered() {
    send(alice, bob, 1);
    store.nowMs += store.options.retention().toMillis() + 86_400_000;
    try {
      store.writes.expire(100);
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
    assertThat(feed.open(bob, cursorOf(0)).events).isEmpty();
  }

  @Test
  void a_cursor_expires_when_a_million_records_have_come_since() {
    send(alice, bob, 1);
    TestStream first = feed.open(bob);
    String old = first.cursor;
    skipTo(ArrivalLog.KEPT + 1L);
    assertThat(feed.open(bob, old).resyncs).isEmpty();
    skipTo(ArrivalLog.KEPT + 2L);
    assertThat(feed.open(bob, old).resyncs).containsExactly(Resync.EXPIRED);
  }

  /// Lets the newest arrival have this number.
  private void skipTo(long number) {
    Arrival arrival = ArrivalLog.at(store.database, 1);
    store.damage(Column.ARRIVALS, Arrival.keyOf(number), arrival.encode());
    feed = new TestFeed(store);
  }

  @Test
  void a_client_that_missed_too_much_must_reload_its_lists_and_then_gets_live_events()
      throws RocksDBException {
    String cursor = feed.open(bob).cursor;
    ArrivalLog arrivals = new ArrivalLog(store.database);
    try (WriteBatch batch = new WriteBatch()) {
      Hash message = RecordFactory.dialog(alice, bob, "gone", NOW).key();
      for (int i = 0; i <= MissedEvents.MAX_MISSED; i++) {
        arrivals.add(batch, Domain.MESSAGES, message, 0, Tag.user(alice), Tag.user(bob));
      }
      store.database.write(batch, 0);
    }
    feed.advance();
    assertThat(feed.open(bob, cursorOf(1)).resyncs).isEmpty();
    TestStream stream = feed.open(bob, cursor);
    assertThat(stream.resyncs).containsExactly(Resync.TOO_MUCH);
    reopen();
    Message next = send(alice, bob, 1);
    assertThat(feed.open(bob, stream.cursor).keys()).containsExactly(next.key());
  }

  private void reopen() {
    store.close();
    open();
  }

  @Test
  void a_silent_listener_is_removed() {
    TestStream stream = feed.open(bob);
    feed.nowMs += 30_001;
    feed.feed.forgetSilent();
    send(alice, bob, 1);
    assertThat(stream.events).isEmpty();
    assertThat(feed.feed.hasListeners()).isFalse();
  }

  @Test
  void a_closed_stream_gets_nothing_and_other_streams_of_its_user_continue() {
    TestStream closed = feed.open(bob);
    TestStream other = feed.open(bob);
    feed.close(closed);
    send(alice, bob, 1);
    assertThat(feed.sent.getFirst().deliveries())
        .singleElement()
        .satisfies(delivery -> assertThat(delivery.streams()).containsExactly(other.number));
  }

  @Test
  void many_records_of_one_write_are_delivered_in_order() {
    TestStream stream = feed.open(bob);
    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < 2_500; i++) {
      messages.add(RecordFactory.dialog(alice, bob, "m" + i, NOW));
    }
    store.apply(messages, Source.LOCAL);
    feed.advance();
    assertThat(stream.keys()).isEqualTo(messages.stream().map(Message::key).toList());
  }
}

package dev.parley.node.store.inbox;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.node.store.events.TestFeed;
import dev.parley.node.store.events.TestStream;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody tries to hear by a stream of events what is not for him, or to make others hear him.
class EventAttackTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address mallory = user(66);
  private TestStore store;
  private TestFeed feed;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("store"));
    feed = new TestFeed(store);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void made_up_cursors_are_unknown_and_reveal_nothing() {
    for (int i = 0; i < 10; i++) {
      store.local(RecordFactory.dialog(alice, mallory, "m" + i, NOW + i));
    }
    feed.advance();
    String other = feed.cursorAt(ArrivalLog.at(store.database, 3)).substring(1);
    for (String cursor :
        List.of(
            "1-00000000",
            "11-00000000",
            "2" + other,
            "+3" + other,
            "03" + other,
            "3" + other + "0",
            Long.MAX_VALUE + other,
            "99999999999999999999" + other,
            "-3" + other,
            "3",
            "-",
            "",
            "\u0663" + other)) {
      TestStream stream = feed.open(mallory, cursor);
      assertThat(stream.resyncs).as(cursor).containsExactly(Resync.UNKNOWN_CURSOR);
      assertThat(stream.events).isEmpty();
    }
    assertThat(feed.open(mallory, "3" + other).events).hasSize(7);
  }

  @Test
  void a_cursor_of_another_node_is_unknown() {
    Message message = RecordFactory.dialog(alice, bob, "hi", NOW);
    store.local(message);
    feed.advance();
    String cursor = feed.open(bob).cursor;
    String empty = feed.cursorAt(ArrivalLog.at(store.database, 0));
    try (TestStore other = new TestStore(directory.resolve("other"))) {
      other.local(RecordFactory.dialog(alice, bob, "another", NOW));
      TestFeed its = new TestFeed(other);
      assertThat(its.open(bob, cursor).resyncs).containsExactly(Resync.UNKNOWN_CURSOR);
      assertThat(its.open(bob, empty).resyncs).containsExactly(Resync.UNKNOWN_CURSOR);
    }
  }

  @Test
  void a_removed_member_gets_no_events_even_after_reconnecting() {
    Hash group = RecordFactory.group(alice, 1);
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW));
    store.local(op(group, OpType.ADD, NOW + 1));
    TestStream live = feed.open(mallory);
    MemberOp removal = op(group, OpType.REMOVE, NOW + 2);
    // All is written before the feed tells any of it.
    store.local(removal);
    store.local(RecordFactory.toGroup(alice, group, ChatKind.GROUP, "he is gone", NOW + 3));
    feed.advance();
    assertThat(live.events).hasSize(1);
    for (long number = 0; number <= ArrivalLog.last(store.database).number(); number++) {
      TestStream again = feed.open(mallory, feed.cursorAt(ArrivalLog.at(store.database, number)));
      assertThat(again.events).noneMatch(event -> event.record() instanceof Message);
    }
    store.local(RecordFactory.toGroup(alice, group, ChatKind.GROUP, "still", NOW + 4));
    feed.advance();
    assertThat(live.events).hasSize(1);
  }

  private MemberOp op(Hash group, OpType type, long ts) {
    return RecordFactory.op(alice, group, type, mallory, Role.MEMBER, ChatKind.GROUP, ts);
  }

  @Test
  void read_positions_of_a_non_member_cause_no_events() {
    Message message = RecordFactory.dialog(alice, bob, "hi", NOW);
    Hash group = RecordFactory.group(alice, 1);
    store.local(message);
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW));
    TestStream stream = feed.open(alice);
    String before = stream.cursor;
    for (Hash chat : List.of(message.chat(), group)) {
      store.replica(
          ReadMark.of(chat, 1, RecordFactory.signed(mallory, NOW)).withHlc(Hlc.of(NOW, 0)));
    }
    feed.advance();
    assertThat(stream.events).isEmpty();
    assertThat(feed.open(alice, before).events).isEmpty();
  }

  @Test
  void a_group_behind_a_flood_of_requests_has_events_once_it_is_read() {
    Hash group = RecordFactory.group(alice, 1);
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW));
    store.local(
        RecordFactory.op(alice, group, OpType.ADD, bob, Role.MEMBER, ChatKind.GROUP, NOW + 1));
    store.jump(600_000);
    long later = NOW + 600_000;
    store.apply(
        IntStream.range(0, InboxChats.MAX_DIALOGS)
            .mapToObj(i ->
                RecordFactory.dialog(user(1_000 + i), bob, "spam", later).withHlc(Hlc.of(later, i)))
            .toList(),
        Source.REPLICA);
    TestStream stream = feed.open(bob);

    store.replica(ReadMark.of(group, 1, RecordFactory.signed(bob, NOW)).withHlc(Hlc.of(NOW, 0)));
    Message welcome = RecordFactory.toGroup(alice, group, ChatKind.GROUP, "welcome", later);
    store.local(welcome);
    feed.advance();

    assertThat(stream.keys()).contains(welcome.key());
  }

  private void createGroups(Address creator, int from, int to) {
    for (int i = from; i < to; i++) {
      store.local(RecordFactory.create(creator, i, ChatKind.GROUP, "title", NOW + i));
    }
  }

  @Test
  void a_user_with_many_groups_cannot_keep_others_from_listening() {
    feed = new TestFeed(store, 10);
    createGroups(mallory, 0, 10);
    createGroups(alice, 0, 2);
    TestStream greedy = feed.open(mallory);

    TestStream honest = feed.open(alice);

    assertThat(greedy.live).isFalse();
    assertThatThrownBy(() -> feed.open(mallory)).isInstanceOf(RefusedQuery.class);
    Message message =
        RecordFactory.toGroup(alice, RecordFactory.group(alice, 1), ChatKind.GROUP, "hi", NOW + 20);
    store.local(message);
    feed.advance();
    assertThat(honest.keys()).containsExactly(message.key());
  }

  @Test
  void a_listener_who_joins_groups_without_end_is_evicted() {
    feed = new TestFeed(store, 10);
    createGroups(alice, 0, 2);
    TestStream honest = feed.open(alice);
    TestStream greedy = feed.open(mallory);

    createGroups(mallory, 0, 9);
    feed.advance();

    assertThat(greedy.live).isFalse();
    assertThat(honest.live).isTrue();
  }
}

package dev.parley.node.store.events;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the streams of a group's users are told.
@Tag("slow")
class GroupEventsTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private final Hash group = RecordFactory.group(alice, 1);
  private TestStore store;
  private TestFeed feed;
  private MemberOp create;
  private long ts = NOW;

  @BeforeEach
  void found() {
    store = new TestStore(directory.resolve("store"), NOW + 10_000);
    feed = new TestFeed(store);
    create = take(RecordFactory.create(alice, 1, ChatKind.GROUP, "tea", ts));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  /// Stores a record as it comes from another node.
  @SuppressWarnings("unchecked")
  private <R extends SignedRecord> R take(R record) {
    R stamped = (R) record.withHlc(Hlc.of(record.signed().originTs(), 0));
    store.apply(List.of(stamped), Source.REPLICA);
    feed.advance();
    return stamped;
  }

  private MemberOp op(Address author, OpType type, Address target, Role role, MemberOp... prev) {
    Hash[] named = List.of(prev).stream().map(MemberOp::key).toArray(Hash[]::new);
    return RecordFactory.op(author, group, type, target, role, ChatKind.GROUP, ++ts, named);
  }

  private MemberOp add(Address author, Address target, Role role, MemberOp... prev) {
    return op(author, OpType.ADD, target, role, prev);
  }

  private MemberOp remove(Address author, Address target, MemberOp... prev) {
    return op(author, OpType.REMOVE, target, Role.MEMBER, prev);
  }

  private Message message(Address author) {
    return RecordFactory.toGroup(author, group, ChatKind.GROUP, "m" + ++ts, ts);
  }

  private String cursor() {
    return feed.cursorAt(ArrivalLog.last(store.database));
  }

  @Test
  void members_are_told_of_messages_and_strangers_are_not() {
    take(add(alice, bob, Role.MEMBER, create));
    List<TestStream> members = List.of(feed.open(alice), feed.open(bob));
    TestStream stranger = feed.open(carol);
    Message message = take(message(bob));
    take(message(carol));
    assertThat(members)
        .allSatisfy(stream -> assertThat(stream.keys()).containsExactly(message.key()));
    assertThat(stranger.events).isEmpty();
    assertThat(feed.sent).singleElement().returns(1, told -> told.deliveries().size());
  }

  @Test
  void a_member_gets_the_events_from_being_added_until_being_removed() {
    TestStream stream = feed.open(bob);
    take(message(alice));
    MemberOp added = take(add(alice, bob, Role.ADMIN, create));
    Message read = take(message(alice));
    MemberOp removed = take(remove(alice, bob, added));
    take(message(alice));
    assertThat(stream.events)
        .extracting(event -> event.record().key(), Event::standing)
        .containsExactly(
            tuple(added.key(), Role.ADMIN), tuple(read.key(), null), tuple(removed.key(), null));
  }

  @Test
  void each_member_gets_an_op_event_with_their_own_role() {
    MemberOp added = take(add(alice, bob, Role.MEMBER, create));
    TestStream admin = feed.open(alice);
    TestStream member = feed.open(bob);
    MemberOp another = take(add(alice, carol, Role.MEMBER, added));
    assertThat(admin.events)
        .extracting(event -> event.record().key(), Event::standing)
        .containsExactly(tuple(another.key(), Role.ADMIN));
    assertThat(member.events)
        .extracting(event -> event.record().key(), Event::standing)
        .containsExactly(tuple(another.key(), Role.MEMBER));
  }

  @Test
  void an_op_that_gets_a_lower_timestamp_is_told_again() {
    MemberOp added = take(add(alice, bob, Role.MEMBER, create));
    TestStream stream = feed.open(bob);
    for (long hlc : new long[] {added.hlc() - 1, added.hlc() - 2, added.hlc()}) {
      store.replica(added.withHlc(hlc));
      feed.advance();
    }
    assertThat(stream.events)
        .allMatch(Event::isSilent)
        .extracting(event -> event.record().hlc())
        .containsExactly(added.hlc() - 1, added.hlc() - 2);
  }

  @Test
  void an_identity_goes_once_to_those_who_have_accepted_a_group_with_its_user() {
    Address dave = user(4);
    take(add(alice, carol, Role.MEMBER, take(add(alice, bob, Role.MEMBER, create))));
    take(message(bob));
    for (ChatKind kind : List.of(ChatKind.GROUP, ChatKind.CHANNEL)) {
      Address member = kind == ChatKind.GROUP ? bob : dave;
      MemberOp other = take(RecordFactory.create(alice, 2, kind, "more", ++ts));
      take(
          RecordFactory.op(
              alice, other.chat(), OpType.ADD, member, Role.MEMBER, kind, ++ts, other.key()));
      take(ReadMark.of(other.chat(), 1, RecordFactory.signed(member, ++ts)));
    }
    String before = cursor();
    List<TestStream> live = Stream.of(bob, carol, dave).map(feed::open).toList();

    take(Identity.of(Bytes.of(new byte[] {1}), RecordFactory.signed(alice, ++ts)));

    // Carol has not accepted the group, and Dave shares only a channel.
    assertThat(live).extracting(stream -> stream.events.size()).containsExactly(1, 0, 0);
    assertThat(live)
        .extracting(stream -> feed.open(stream.user, before).events.size())
        .containsExactly(1, 0, 0);
  }

  @Test
  void ops_without_effect_cause_no_events() {
    TestStream stream = feed.open(alice);
    take(add(carol, bob, Role.ADMIN, create));
    assertThat(stream.events).isEmpty();
  }

  @Test
  void a_member_who_is_dropped_with_the_admin_who_added_them_gets_an_event() {
    MemberOp admin = take(add(alice, bob, Role.ADMIN, create));
    TestStream live = feed.open(carol);
    String before = cursor();
    MemberOp added = take(add(bob, carol, Role.MEMBER, admin));
    Message read = take(message(alice));
    // Alice had not seen that Bob added Carol, so his op is void.
    MemberOp removed = take(remove(alice, bob, admin));
    assertThat(store.replays).isEqualTo(1);
    take(message(alice));
    assertThat(live.events)
        .extracting(event -> event.record().key(), Event::standing)
        .containsExactly(
            tuple(added.key(), Role.MEMBER), tuple(read.key(), null), tuple(removed.key(), null));
    assertThat(feed.open(carol, before).events)
        .extracting(event -> event.record().key(), Event::standing)
        .containsExactly(tuple(added.key(), null), tuple(removed.key(), null));
  }

  @Test
  void a_message_that_arrives_before_the_add_of_its_author_is_delivered_with_the_add() {
    TestStream live = feed.open(alice);
    String before = cursor();
    MemberOp added = add(alice, bob, Role.MEMBER, create);
    Message early = take(message(bob));
    String between = cursor();
    assertThat(live.events).isEmpty();
    take(added);
    assertThat(live.keys()).containsExactly(added.key(), early.key());
    for (String cursor : List.of(before, between)) {
      assertThat(feed.open(alice, cursor).keys()).containsExactly(added.key(), early.key());
    }
  }

  @Test
  void a_message_that_arrives_before_its_group_is_delivered_with_the_group() {
    Hash other = RecordFactory.group(alice, 2);
    TestStream live = feed.open(alice);
    Message early = take(RecordFactory.toGroup(alice, other, ChatKind.GROUP, "hi", NOW + 1));
    MemberOp founded = take(RecordFactory.create(alice, 2, ChatKind.GROUP, "late", NOW));
    assertThat(live.keys()).containsExactly(founded.key(), early.key());
  }

  @Test
  void an_op_that_waited_for_an_earlier_one_is_delivered_after_it() {
    TestStream live = feed.open(alice);
    MemberOp first = add(alice, bob, Role.ADMIN, create);
    MemberOp second = take(add(bob, carol, Role.MEMBER, first));
    assertThat(live.events).isEmpty();
    take(first);
    assertThat(live.keys()).containsExactly(first.key(), second.key());
  }

  @Test
  void in_a_channel_only_messages_of_admins_cause_events() {
    Hash channel = RecordFactory.group(alice, 3, ChatKind.CHANNEL);
    MemberOp founded = take(RecordFactory.create(alice, 3, ChatKind.CHANNEL, "news", ++ts));
    take(
        RecordFactory.op(
            alice, channel, OpType.ADD, bob, Role.MEMBER, ChatKind.CHANNEL, ++ts, founded.key()));
    TestStream reader = feed.open(bob);
    take(RecordFactory.toGroup(bob, channel, ChatKind.CHANNEL, "me too", ++ts));
    Message news = take(RecordFactory.toGroup(alice, channel, ChatKind.CHANNEL, "news", ++ts));
    assertThat(reader.keys()).containsExactly(news.key());
  }

  @Test
  void messages_from_before_a_removal_are_not_delivered_to_a_stream_that_resumes_later() {
    MemberOp added = take(add(alice, bob, Role.MEMBER, create));
    String before = cursor();
    take(message(alice));
    MemberOp removed = take(remove(alice, bob, added));
    take(message(alice));
    assertThat(feed.open(bob, before).keys()).containsExactly(removed.key());
  }

  private ReadMark read(Address reader, Message message) {
    return take(ReadMark.of(group, message.hlc(), RecordFactory.signed(reader, ++ts)));
  }

  @Test
  void a_read_position_goes_to_its_reader_and_to_the_author_of_the_message_there() {
    take(add(alice, carol, Role.MEMBER, take(add(alice, bob, Role.MEMBER, create))));
    take(message(alice));
    Message second = take(message(bob));
    take(message(alice));
    String before = cursor();
    List<TestStream> live = Stream.of(alice, bob, carol).map(feed::open).toList();

    read(carol, second);

    assertThat(live).extracting(stream -> stream.events.size()).containsExactly(0, 1, 1);
    assertThat(live)
        .extracting(stream -> feed.open(stream.user, before).events.size())
        .containsExactly(0, 1, 1);
  }

  @Test
  void an_author_who_was_removed_gets_no_read_position() {
    MemberOp added = take(add(alice, bob, Role.MEMBER, create));
    Message message = take(message(bob));
    take(remove(alice, bob, added));
    TestStream stream = feed.open(bob);
    read(alice, message);
    assertThat(stream.events).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {250, 1_000})
  void no_action_costs_more_than_three_events_for_each_member(int size) {
    List<Address> others = IntStream.range(1, size).mapToObj(i -> user(100 + i)).toList();
    MemberOp last = create;
    for (Address member : others) {
      last = take(add(alice, member, Role.MEMBER, last));
    }
    Message welcome = take(message(alice));
    others.forEach(member -> read(member, welcome));
    feed.open(alice);
    others.forEach(feed::open);

    Message text = take(message(alice));
    others.forEach(member -> read(member, text));
    assertThat(takeCount()).as("a text that all read").isEqualTo(3 * size - 2);

    feed.feed.relay(Signal.group(group, RecordFactory.signed(alice, ++ts)));
    assertThat(takeCount()).as("one who types").isEqualTo(size - 1);

    feed.nowMs += Signal.INTERVAL_MS;
    others.forEach(
        member -> feed.feed.relay(Signal.group(group, RecordFactory.signed(member, ts))));
    assertThat(takeCount()).as("all type at once").isEqualTo(EventFeed.SIGNAL_BURST * (size - 1));

    take(Identity.of(Bytes.of(new byte[] {1}), RecordFactory.signed(alice, ++ts)));
    assertThat(takeCount()).as("an identity").isEqualTo(size);

    take(RecordFactory.addressed(alice, group, ChatKind.GROUP, ++ts, others.get(0), others.get(1)));
    assertThat(takeCount()).as("a key request to two members").isEqualTo(2);

    take(add(alice, bob, Role.MEMBER, last));
    assertThat(takeCount()).as("a join").isEqualTo(size);
  }

  /// The events and signals that all streams have got since the last call.
  private int takeCount() {
    int count = 0;
    for (LiveEvents told : feed.sent) {
      count += told.deliveries().stream().mapToInt(one -> one.streams().size()).sum();
    }
    feed.sent.clear();
    return count;
  }
}

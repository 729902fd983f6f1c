package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What was written while the clock was ahead does not hold up what is written afterwards.
@Tag("slow")
class ClockSetBackTest {

  private static final long HOUR = Duration.ofHours(1).toMillis();

  @TempDir private Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private final Hash group = RecordFactory.group(alice, 1);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory);
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {11_000, 3_600_000, 40L * 86_400_000, 365L * 86_400_000})
  void writes_continue_with_the_corrected_time(long ahead) {
    store.jump(ahead);
    send("from the future");
    store.jump(-ahead);
    store.nowMs += 1;
    Outcome next = send("now");
    assertThat(next.status()).isEqualTo(Status.STORED);
    assertThat(Hlc.physicalMs(next.hlc())).isEqualTo(store.nowMs);
  }

  @Test
  void writes_continue_after_a_restart() {
    store.jump(HOUR);
    send("from the future");
    long now = store.nowMs - HOUR;
    store.close();
    store = new TestStore(directory, now);
    assertThat(Hlc.physicalMs(send("now").hlc())).isEqualTo(now);
    assertThat(store.dialog(alice, bob))
        .extracting(Message::text)
        .containsExactly("from the future", "now");
  }

  @Test
  void messages_that_reuse_a_timestamp_are_all_kept() {
    // Their ids begin alike, so that they would have the same place in the database.
    List<Message> two = RecordFactory.colliding(alice, bob, Hlc.of(store.nowMs, 0));
    assertThat(store.local(two.get(0)).hlc()).isEqualTo(Hlc.of(store.nowMs, 0));
    store.jump(HOUR);
    send("from the future");
    store.jump(-HOUR);
    assertThat(store.local(two.get(1)).hlc()).isEqualTo(Hlc.of(store.nowMs, 0));
    assertThat(store.dialog(alice, bob)).hasSize(3);
  }

  @Test
  void an_existing_group_still_takes_members_and_messages() {
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "T", store.nowMs));
    store.jump(HOUR);
    store.local(add(carol));
    store.jump(-HOUR);
    store.nowMs += 1;
    assertThat(store.local(add(bob)).status()).isEqualTo(Status.STORED);
    assertThat(store.local(toGroup(bob, "hi")).status()).isEqualTo(Status.STORED);
    assertThat(store.group(alice, group)).extracting(Message::text).containsExactly("hi");
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol);
  }

  @Test
  void a_member_added_by_a_clock_that_was_ahead_is_a_member_at_once() {
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "T", store.nowMs));
    store.jump(HOUR);
    store.local(add(carol));
    store.jump(-HOUR);
    store.nowMs += 1;
    assertThat(store.local(toGroup(carol, "hi")).status()).isEqualTo(Status.STORED);
    assertThat(store.group(alice, group)).extracting(Message::text).containsExactly("hi");
  }

  @Test
  void a_future_read_position_is_replaced_by_the_next_one() {
    store.jump(HOUR);
    send("from the future");
    mark(Hlc.of(store.nowMs, 0));
    store.jump(-HOUR);
    long position = send("now").hlc();
    assertThat(mark(position).status()).isEqualTo(Status.STORED);
    send("next");
    assertThat(store.inbox(bob)).singleElement().returns(2, row -> row.unread());
  }

  @Test
  void a_read_position_from_the_future_is_gone_after_a_restart() throws Exception {
    store.jump(3 * HOUR);
    mark(Hlc.of(store.nowMs, 0));
    store.jump(-3 * HOUR);
    store.writes.expire(0);
    restart(store.nowMs);
    assertThat(store.counts.of(Domain.READS)).isZero();
  }

  @Test
  void a_read_position_stays_if_the_clock_was_put_back_before_a_restart() throws Exception {
    store.writes.expire(0);
    store.jump(HOUR / 2);
    mark(Hlc.of(store.nowMs, 0));
    restart(store.nowMs - HOUR);
    assertThat(store.counts.of(Domain.READS)).isOne();
  }

  /// [TestStore] leaves out what [Store#open] does to records from the future.
  private void restart(long now) throws Exception {
    store.close();
    Store.open(StoreOptions.at(directory), () -> Instant.ofEpochMilli(now)).close();
    store = new TestStore(directory, now);
  }

  private Outcome send(String text) {
    return store.local(RecordFactory.dialog(alice, bob, text, store.nowMs));
  }

  private Outcome mark(long position) {
    return store.local(
        ReadMark.of(Ids.dmChat(alice, bob), position, RecordFactory.signed(bob, store.nowMs)));
  }

  private MemberOp add(Address member) {
    return RecordFactory.op(
        alice, group, OpType.ADD, member, Role.MEMBER, ChatKind.GROUP, store.nowMs);
  }

  private Message toGroup(Address from, String text) {
    return RecordFactory.toGroup(from, group, ChatKind.GROUP, text, store.nowMs);
  }
}

package dev.parley.node.store.retention;

import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.sync.RangeDigest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

@Tag("slow")
class RetentionTest {

  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long START = RecordFactory.NOW;
  private static final int EVERYTHING = 100_000;

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 86_399_999})
  void the_cutoff_is_the_start_of_a_utc_day(long sinceMidnight) {
    store.nowMs = START + sinceMidnight;
    assertThat(store.retention.cutoffMs(Domain.MESSAGES)).isEqualTo(START - 30 * DAY);
  }

  @Test
  void the_cutoff_is_never_negative() {
    store.nowMs = 5;
    assertThat(store.retention.cutoffMs(Domain.MESSAGES)).isZero();
  }

  @Test
  void the_last_millisecond_before_the_cutoff_expires_and_the_cutoff_itself_stays()
      throws RocksDBException {
    store.replica(at(alice, bob, "goes", START - 1));
    store.replica(at(alice, bob, "stays", START));
    pass(30);
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(1);
    assertThat(store.dialog(alice, bob)).extracting(Message::text).containsExactly("stays");
  }

  @Test
  void nothing_of_an_expired_dialog_is_left() throws RocksDBException {
    store.replica(at(alice, bob, "one", START));
    store.replica(at(bob, alice, "two", START - 7_200_000));
    pass(40);
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(2);
    assertThat(rowsButAccepted()).isEmpty();
    assertThat(store.counts.of(Domain.MESSAGES)).isZero();
    assertThat(store.index.tree(Domain.MESSAGES).root()).isEqualTo(RangeDigest.EMPTY);
    assertThat(store.inbox(alice)).isEmpty();
  }

  @Test
  void a_dialog_with_newer_messages_stays_in_the_inbox() throws RocksDBException {
    store.replica(at(alice, bob, "one", START));
    pass(40);
    store.replica(at(alice, bob, "two", store.nowMs));
    store.writes.expire(EVERYTHING);
    assertThat(store.inbox(bob)).singleElement().returns("two", row -> row.last().message().text());
  }

  @Test
  void a_dialog_may_begin_again_after_all_of_it_expired() throws RocksDBException {
    store.replica(at(alice, bob, "one", START));
    pass(40);
    store.writes.expire(EVERYTHING);
    store.local(RecordFactory.dialog(bob, alice, "again", store.nowMs));
    assertThat(store.inbox(alice))
        .singleElement()
        .returns("again", row -> row.last().message().text());
  }

  @Test
  void groups_identities_and_read_marks_do_not_expire() throws RocksDBException {
    Hash group = RecordFactory.group(alice, 1);
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", START));
    store.local(RecordFactory.toGroup(alice, group, ChatKind.GROUP, "old", START));
    store.local(Identity.of(Bytes.of(new byte[] {1}), RecordFactory.signed(alice, START)));
    store.local(ReadMark.of(Ids.dmChat(alice, bob), 5, RecordFactory.signed(alice, START)));
    pass(40);
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(1);
    assertThat(store.inbox(alice)).singleElement().returns(null, row -> row.last());
    assertThat(store.members(alice, group)).hasSize(1);
    assertThat(store.counts.of(Domain.IDENTITY)).isEqualTo(1);
    assertThat(store.counts.of(Domain.READS)).isEqualTo(1);
  }

  @Test
  void an_expired_message_is_refused_when_a_replica_offers_it_again() throws RocksDBException {
    Message aged = at(alice, bob, "one", START);
    store.replica(aged);
    pass(40);
    store.writes.expire(EVERYTHING);
    assertThat(store.replica(aged).refusal()).isEqualTo(Refusal.INVALID);
  }

  @Test
  void an_expired_message_that_is_not_yet_deleted_is_refused_too() {
    Message aged = at(alice, bob, "one", START);
    store.replica(aged);
    pass(40);
    assertThat(store.replica(aged).status()).isEqualTo(Status.REFUSED);
  }

  @Test
  void messages_with_colliding_keys_expire_together() throws RocksDBException {
    store.apply(RecordFactory.colliding(alice, bob, Hlc.of(START, 0)), Source.REPLICA);
    pass(40);
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(2);
    assertThat(rowsButAccepted()).isEmpty();
  }

  @Test
  void a_message_of_a_stranger_does_not_keep_the_inbox_rows_of_a_dialog_alive()
      throws RocksDBException {
    store.replica(at(alice, bob, "ours", START));
    Hash dialog = Ids.dmChat(alice, bob);
    store.replica(
        RecordFactory.toGroup(carol, dialog, ChatKind.GROUP, "psst", START)
            .withHlc(Hlc.of(START, 9)));
    pass(40);
    store.writes.expire(EVERYTHING);
    assertThat(rowsButAccepted()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 50})
  void chunks_of_any_size_lead_to_the_same_store(int chunk) throws RocksDBException {
    store.apply(crowd(), Source.REPLICA);
    pass(30);
    int deleted = 0;
    for (int last = chunk; last == chunk; deleted += last) {
      last = store.writes.expire(chunk);
      assertThat(last).isLessThanOrEqualTo(chunk);
      assertThat(store.verify()).isEmpty();
    }
    List<Message> left =
        crowd().stream().filter(message -> Hlc.physicalMs(message.hlc()) >= START).toList();
    assertThat(deleted).isEqualTo(crowd().size() - left.size());
    try (TestStore fresh = new TestStore(directory.resolve("fresh"))) {
      fresh.apply(left, Source.REPLICA);
      assertThat(store.dump()).isEqualTo(fresh.dump());
      assertThat(store.roots()).isEqualTo(fresh.roots());
    }
  }

  /// Many messages of few chats on few stamps, most of them from before the cutoff.
  private List<Message> crowd() {
    Random random = new Random(3);
    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      long ts = START - 4 + random.nextInt(6);
      Address to = random.nextBoolean() ? bob : carol;
      messages.add(
          i % 3 == 0
              ? RecordFactory.toGroup(
                      alice, RecordFactory.group(alice, 1), ChatKind.GROUP, "g" + i, ts)
                  .withHlc(Hlc.of(ts, 0))
              : at(alice, to, "m" + i, ts));
    }
    return messages;
  }

  /// All rows but those of accepted chats, which stay for good.
  private Set<String> rowsButAccepted() {
    Set<String> rows = new HashSet<>(store.dump().keySet());
    for (Address user : List.of(alice, bob, carol)) {
      for (Hash chat : List.of(Ids.dmChat(alice, bob), Ids.dmChat(alice, carol))) {
        rows.remove(Column.USER_INBOX + " " + Bytes.of(InboxKeys.accepted(user, chat)));
      }
    }
    return rows;
  }

  @Test
  void a_contact_stays_accepted_after_the_last_reply_has_expired() throws RocksDBException {
    store.replica(at(alice, bob, "hello", START));
    pass(20);
    store.replica(at(bob, alice, "hello", store.nowMs));
    pass(40);
    store.writes.expire(EVERYTHING);
    assertThat(store.inbox(alice)).singleElement().returns(true, row -> row.accepted());
    pass(80);
    store.writes.expire(EVERYTHING);
    store.local(RecordFactory.dialog(bob, alice, "still there?", store.nowMs));
    assertThat(store.inbox(alice)).singleElement().returns(true, row -> row.accepted());
  }

  private void pass(int days) {
    store.nowMs = START + days * DAY;
  }

  private static Message at(Address from, Address to, String text, long ms) {
    return RecordFactory.dialog(from, to, text, ms).withHlc(Hlc.of(ms, 0));
  }
}

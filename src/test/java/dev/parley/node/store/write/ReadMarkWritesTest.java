package dev.parley.node.store.write;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.sync.Fingerprint;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

@Tag("slow")
class ReadMarkWritesTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Hash dialog = Ids.dmChat(alice, bob);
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

  @Test
  void a_dialog_can_be_marked_before_it_has_a_message() {
    assertThat(store.local(mark(dialog, 5)).status()).isEqualTo(Status.STORED);
    assertThat(position()).isEqualTo(5);
  }

  @Test
  void a_higher_position_replaces_a_lower_one() {
    store.local(mark(dialog, 5));
    store.local(mark(dialog, 6));
    assertThat(position()).isEqualTo(6);
    assertThat(store.counts.of(Domain.READS)).isEqualTo(1);
  }

  @Test
  void a_lower_local_position_is_known_and_changes_nothing() {
    Outcome high = store.local(mark(dialog, 5));
    store.nowMs += 1_000;
    assertThat(store.local(mark(dialog, 4))).isEqualTo(Outcome.known(high.key(), high.hlc()));
    assertThat(store.local(mark(dialog, 5))).isEqualTo(Outcome.known(high.key(), high.hlc()));
    assertThat(position()).isEqualTo(5);
  }

  @Test
  void a_lower_replica_position_does_not_win_by_a_later_timestamp() {
    store.replica(mark(dialog, 5).withHlc(Hlc.of(NOW, 0)));
    store.replica(mark(dialog, 4).withHlc(Hlc.of(NOW + 5, 0)));
    assertThat(position()).isEqualTo(5);
  }

  @Test
  void positions_within_one_batch_never_decrease() {
    store.apply(List.of(mark(dialog, 3), mark(dialog, 7), mark(dialog, 5)), Source.LOCAL);
    assertThat(position()).isEqualTo(7);
  }

  @Test
  void of_two_replica_marks_of_one_position_the_lower_timestamp_stays_in_either_order() {
    long low = Hlc.of(NOW, 0);
    store.replica(mark(dialog, 5).withHlc(low + 1));
    assertThat(store.replica(mark(dialog, 5).withHlc(low)).status()).isEqualTo(Status.STORED);
    assertThat(store.replica(mark(dialog, 5).withHlc(low + 2)).hlc()).isEqualTo(low);
  }

  @Test
  void only_members_can_mark_a_group_as_read() {
    store.local(RecordFactory.create(bob, 1, ChatKind.GROUP, "title", NOW));
    Hash group = RecordFactory.group(bob, 1);
    assertThat(store.local(mark(group, 5)).refusal()).isEqualTo(Refusal.NOT_MEMBER);
  }

  @Test
  void membership_of_the_same_batch_counts() {
    Hash group = RecordFactory.group(alice, 1);
    List<Outcome> outcomes =
        store.apply(
            List.of(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW), mark(group, 5)),
            Source.LOCAL);
    assertThat(outcomes).extracting(Outcome::status).containsOnly(Status.STORED);
  }

  @Test
  void a_replica_mark_of_any_user_is_stored() {
    store.local(RecordFactory.create(bob, 1, ChatKind.GROUP, "title", NOW));
    ReadMark strange = mark(RecordFactory.group(bob, 1), 5).withHlc(Hlc.of(NOW, 0));
    assertThat(store.replica(strange).status()).isEqualTo(Status.STORED);
  }

  @Test
  void a_future_position_is_refused() {
    store.local(RecordFactory.dialog(bob, alice, "hi", NOW));
    assertThat(store.local(mark(dialog, Long.MAX_VALUE)).refusal()).isEqualTo(Refusal.NOT_YET_READ);
    assertThat(store.inbox(alice)).singleElement().returns(1, row -> row.unread());
  }

  @Test
  void a_stored_future_position_is_replaced_by_any_other() {
    keep(mark(dialog, Long.MAX_VALUE).withHlc(Hlc.of(NOW, 0)));
    store.replica(mark(dialog, 7).withHlc(Hlc.of(NOW, 0)));
    assertThat(position()).isEqualTo(7);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_stored_future_position_is_removed_at_the_next_start() throws RocksDBException {
    keep(mark(dialog, Long.MAX_VALUE).withHlc(Hlc.of(NOW, 0)));
    store.local(mark(RecordFactory.group(bob, 1), 5));
    store.close();
    forgetTime();
    Store.open(StoreOptions.at(directory), () -> Instant.ofEpochMilli(NOW)).close();
    store = new TestStore(directory);
    assertThat(store.counts.of(Domain.READS)).isEqualTo(1);
    assertThat(store.database.get(Column.READS, Keys.readMark(alice, dialog))).isNull();
    assertThat(store.verify()).isEmpty();
  }

  /// Databases from before the rule do not say what time it was.
  private void forgetTime() throws RocksDBException {
    try (Database database = Database.open(StoreOptions.at(directory), Column.LAYOUT)) {
      database.rocks().delete("clock".getBytes(StandardCharsets.US_ASCII));
    }
  }

  /// Writes a record past all rules, as it was before there were any.
  private void keep(ReadMark mark) {
    byte[] encoded = RecordCodec.encode(mark);
    byte[] keyPrefix = Keys.readMark(mark.author(), mark.chat());
    try (Batch batch = new Batch(store.database, store.index, store.recentMessages)) {
      batch.put(Column.READS, keyPrefix, encoded);
      batch.index(mark, keyPrefix, Fingerprint.ofEncoded(encoded));
      batch.write();
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }

  private long position() {
    byte[] row = store.database.get(Column.READS, Keys.readMark(alice, dialog));
    return ((ReadMark) RecordCodec.decode(Domain.READS, row)).position();
  }

  private ReadMark mark(Hash chat, long position) {
    return ReadMark.of(chat, position, RecordFactory.signed(alice, NOW));
  }
}

package dev.parley.node.store.rows;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.AuthorBytes.Sum;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class AuthorBytesTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private TestStore store;
  private AuthorBytes authors;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("store"));
    authors = new AuthorBytes(store.database);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void all_kinds_of_records_count_from_clients_and_from_peers() {
    store.local(message(alice, 1_000, NOW));
    store.replica(message(alice, 2_000, NOW));
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW));
    store.local(Identity.of(Bytes.of(new byte[1]), RecordFactory.signed(alice, NOW)));
    store.local(ReadMark.of(Ids.dmChat(alice, bob), 1, RecordFactory.signed(alice, NOW)));
    assertThat(store.reads.answer(new Query.StoredBy(alice))).isEqualTo(5 * 512 + 3_005L);
    assertThat(authors.of(bob)).isZero();
    assertThat(authors.total()).isEqualTo(authors.of(alice));
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_replaced_or_repeated_record_counts_once() {
    Message late = message(alice, 88, NOW).withHlc(Hlc.of(NOW, 9));
    store.apply(List.of(late, late, late.withHlc(Hlc.of(NOW, 1))), Source.REPLICA);
    for (int i = 1; i < 4; i++) {
      store.local(Identity.of(Bytes.of(new byte[i]), RecordFactory.signed(alice, NOW + i)));
      store.local(ReadMark.of(Ids.dmChat(alice, bob), i, RecordFactory.signed(alice, NOW)));
    }
    assertThat(authors.of(alice)).isEqualTo(600 + 512 + 512);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void the_bytes_of_a_failed_write_are_not_counted() throws RocksDBException {
    store.local(message(alice, 88, NOW));
    Message lost = message(alice, 1_000, NOW).withHlc(Hlc.of(NOW, 9));

    try (Database readOnly = Database.openReadOnly(store.options, Column.LAYOUT);
        Batch batch = new Batch(readOnly, SyncIndex.open(readOnly), new RecentMessagesCache())) {
      batch.index(lost, MessageKeys.indexed(lost), 0);
      assertThatThrownBy(batch::write).isInstanceOf(RocksDBException.class);

      assertThat(batch.bytesOf(alice)).isEqualTo(600);
    }
  }

  @Test
  void expiry_gives_the_bytes_back() throws RocksDBException {
    store.replica(message(alice, 5_000, NOW - 29 * Hlc.DAY_MS));
    store.replica(message(bob, 5_000, NOW - 29 * Hlc.DAY_MS));
    store.replica(message(bob, 88, NOW));
    store.nowMs += 2 * Hlc.DAY_MS;
    store.writes.expire(10);
    assertThat(authors.largest(10, _ -> true)).containsExactly(new Sum(bob, 600));
    assertThat(authors.total()).isEqualTo(600);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void the_largest_authors_are_listed_in_exact_order() {
    store.apply(
        IntStream.range(0, 300).mapToObj(i -> message(user(i), 1 + 10 * i, NOW)).toList(),
        Source.REPLICA);
    assertThat(authors.largest(3, author -> !author.equals(user(298))))
        .extracting(Sum::author)
        .containsExactly(user(299), user(297), user(296));
  }

  @Test
  void a_list_of_the_largest_does_not_read_all_authors_of_equal_size() {
    store.apply(
        IntStream.range(0, 3_000).mapToObj(i -> message(user(i), 1, NOW)).toList(), Source.REPLICA);
    int[] read = {0};
    assertThat(authors.largest(5, _ -> ++read[0] > 0)).hasSize(5);
    assertThat(read[0]).isEqualTo(1_005);
  }

  @Test
  void size_classes_grow_with_the_size_and_fit_a_byte() {
    for (long bytes = 1; bytes < 5_000; bytes++) {
      assertThat(AuthorKeys.sizeClass(bytes) - AuthorKeys.sizeClass(bytes - 1)).isBetween(0, 1);
    }
    assertThat(AuthorKeys.sizeClass(Long.MAX_VALUE)).isLessThan(256);
  }

  @Test
  void the_sums_survive_a_crash_and_a_repair() {
    StoreOptions options = StoreOptions.at(directory.resolve("killed"));
    InlineStore killed = Store.open(options, () -> Instant.ofEpochMilli(NOW)).inline();
    killed.apply(List.of(message(alice, 88, NOW)), Source.REPLICA);
    killed.kill();
    assertThat(storedByAlice(options)).isEqualTo(600L);
    Store.repair(options, true, _ -> {});
    assertThat(storedByAlice(options)).isEqualTo(600L);
  }

  @Test
  void verify_finds_a_wrong_sum_and_a_wrong_total() {
    store.local(message(alice, 88, NOW));
    store.damage(Column.AUTHORS, AuthorKeys.bytes(alice), AuthorKeys.value(601));
    assertThat(store.verify()).singleElement().asString().contains("whose sum is not");
    store.damage(Column.AUTHORS, AuthorKeys.bytes(alice), AuthorKeys.value(600));
    store.damage(Column.AUTHORS, AuthorKeys.TOTAL, null);
    assertThat(store.verify()).singleElement().asString().contains("size of all records");
  }

  @Test
  void verify_finds_an_author_in_the_wrong_size_class() {
    store.local(message(alice, 88, NOW));
    store.damage(Column.AUTHORS, AuthorKeys.rank(alice, 600), null);
    store.damage(Column.AUTHORS, AuthorKeys.rank(alice, 6_000), new byte[0]);
    assertThat(store.verify()).hasSize(2);
  }

  private Object storedByAlice(StoreOptions options) {
    try (InlineStore again = Store.open(options, () -> Instant.ofEpochMilli(NOW)).inline()) {
      return again.answer(new Query.StoredBy(alice));
    }
  }

  private Message message(Address author, int length, long ts) {
    return RecordFactory.dialog(author, user(-1), "x".repeat(length), ts).withHlc(Hlc.of(ts, 0));
  }
}

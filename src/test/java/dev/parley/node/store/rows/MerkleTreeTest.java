package dev.parley.node.store.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.ReferenceDigest;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// The store's digests are those that the protocol defines, whatever was saved and when.
@Tag("slow")
class MerkleTreeTest {

  private static final long NOW = RecordFactory.NOW;

  private final Random random = new Random(5);
  private final NavigableMap<BigInteger, byte[]> items = new TreeMap<>();
  private TestStore store;
  private int written;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new TestStore(directory);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 64, 65, 66, 1_000})
  void the_digest_of_all_records_is_that_of_the_protocol(int records) {
    write(records, Hlc.DAY_MS);
    assertDigests(List.of(Range.ALL));
  }

  /// With a spread of one millisecond all records have the same timestamp.
  @ParameterizedTest
  @ValueSource(longs = {1, 1_000, 20 * Hlc.DAY_MS})
  void any_range_has_the_digest_of_its_records_between_and_after_saves(long spreadMs) {
    for (int round = 0; round < 30; round++) {
      write(1 + random.nextInt(150), spreadMs);
      List<BigInteger> positions = new ArrayList<>(items.keySet());
      BigInteger one = positions.get(random.nextInt(positions.size()));
      BigInteger other = positions.get(random.nextInt(positions.size()));
      Range between = new Range(one.min(other), one.max(other).add(BigInteger.ONE));
      assertDigests(List.of(between, Range.ALL, new Range(one, one.add(BigInteger.ONE))));
      assertDigests(between.split());
    }
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void domains_have_separate_digests() {
    write(300, Hlc.DAY_MS);
    assertThat(store.index.tree(Domain.READS).digests(List.of(Range.ALL)))
        .containsExactly(RangeDigest.EMPTY);
  }

  @Test
  void expired_records_leave_the_digests_and_their_rows_are_deleted() throws RocksDBException {
    write(3_000, 10 * Hlc.DAY_MS);
    assertThat(rows()).isPositive();
    for (int day = 0; day < 33; day++) {
      store.nowMs += Hlc.DAY_MS;
      while (store.writes.expire(1_000) > 0) {
        assertThat(store.verify()).isEmpty();
      }
      items.headMap(Range.ofMs(0, store.retention.cutoffMs(Domain.MESSAGES)).to()).clear();
      assertDigests(List.of(Range.ALL));
    }
    assertThat(items).isEmpty();
    store.index.tree(Domain.MESSAGES).save(0);
    assertThat(rows()).isZero();
  }

  @Test
  void a_lost_row_changes_no_digest() {
    write(3_000, Hlc.DAY_MS);
    store.damage(Column.DIGESTS, DigestKeys.block(Domain.MESSAGES, Range.ALL.block()), null);
    assertDigests(List.of(Range.ALL));
    write(SyncIndex.CHECKPOINT_AFTER, Hlc.DAY_MS);
    assertDigests(List.of(Range.ALL));
  }

  @Test
  void a_digest_reads_only_the_records_near_its_bounds() {
    write(5_000, Hlc.DAY_MS);
    Range range = Range.ofMs(NOW - Hlc.DAY_MS * 9 / 10, NOW - Hlc.DAY_MS / 10);
    // Rows that are read would now give another digest.
    Range middle = Range.ofMs(NOW - Hlc.DAY_MS * 8 / 10, NOW - Hlc.DAY_MS * 2 / 10);
    for (BigInteger position : items.subMap(middle.from(), middle.to()).keySet()) {
      byte[] key = new byte[Keys.TIMELINE];
      System.arraycopy(Range.bytes(position), 0, key, 1, Range.POSITION_LENGTH);
      store.damage(Column.TIMELINE, key, null);
    }
    assertDigests(List.of(range));
  }

  private void write(int records, long spreadMs) {
    List<Message> batch = new ArrayList<>();
    for (int i = 0; i < records; i++) {
      long ms = NOW - random.nextLong(spreadMs);
      Message message =
          RecordFactory.dialog(
                  RecordFactory.user(1), RecordFactory.user(2), "text " + written++, ms)
              .withHlc(Hlc.of(ms, 3));
      byte[] key = message.key().view();
      items.put(
          Range.position(message.hlc(), key), Fingerprint.item(key, 0, Fingerprint.of(message)));
      batch.add(message);
    }
    store.apply(batch, Source.REPLICA);
  }

  private void assertDigests(List<Range> ranges) {
    assertThat(store.index.tree(Domain.MESSAGES).digests(ranges))
        .isEqualTo(ranges.stream().map(range -> ReferenceDigest.of(items, range)).toList());
  }

  private int rows() {
    int count = 0;
    try (RocksIterator rows = store.database.scan(Column.DIGESTS)) {
      for (rows.seekToFirst(); rows.isValid() && rows.key()[0] == 0; rows.next()) {
        count++;
      }
    }
    return count;
  }
}

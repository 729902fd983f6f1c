package dev.parley.node.store.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class ConvergenceTest {

  @TempDir Path directory;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, TestSize.of(4, 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void replicas_that_got_the_same_records_in_any_order_and_batches_hold_the_same_bytes(long seed) {
    List<SignedRecord> records = RecordFactory.random(seed, 250);
    Map<String, String> rows = null;
    List<Bytes> roots = null;
    for (int replica = 0; replica < 4; replica++) {
      Random random = new Random(seed * 100 + replica);
      Collections.shuffle(records, random);
      try (TestStore store = new TestStore(directory.resolve("replica" + replica))) {
        deliver(records, random, store);
        assertThat(store.verify()).isEmpty();
        if (rows == null) {
          rows = sameEverywhere(store.dump());
          roots = store.roots();
        }
        assertThat(sameEverywhere(store.dump())).isEqualTo(rows);
        assertThat(store.roots()).isEqualTo(roots);
      }
    }
  }

  /// Leaves out the order in which ops are listed, and which missing op is awaited first.
  private static Map<String, String> sameEverywhere(Map<String, String> dump) {
    List<Byte> byArrival =
        List.of(GroupKeys.LISTED, GroupKeys.LAST_LISTED, GroupKeys.WAITING, GroupKeys.BLOCKED);
    Map<String, String> rows = new TreeMap<>(dump);
    rows.keySet().removeIf(key -> byArrival.stream().anyMatch(form -> isOfGroup(key, form)));
    return rows;
  }

  private static boolean isOfGroup(String key, byte form) {
    String column = Column.MEMBERS + " ";
    return key.startsWith(column)
        && key.startsWith(
            String.format(Locale.ROOT, "%02x", form), column.length() + 2 * GroupKeys.FORM);
  }

  private static void deliver(List<SignedRecord> records, Random random, TestStore store) {
    List<SignedRecord> batch = new ArrayList<>();
    for (SignedRecord record : records) {
      batch.add(record);
      if (random.nextInt(10) == 0) {
        store.apply(batch, Source.REPLICA);
        batch.clear();
      }
    }
    store.apply(batch, Source.REPLICA);
  }
}

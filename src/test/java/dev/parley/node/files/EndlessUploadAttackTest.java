package dev.parley.node.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.records.FileRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mallory begins many uploads, and ends none.
class EndlessUploadAttackTest {

  private Duration passed = Duration.ZERO;

  @Test
  void nothing_is_left_of_them_when_their_records_have_expired(@TempDir Path data)
      throws IOException {
    FileDirectory directory = FileDirectory.in(data);
    Store store =
        Store.open(
            StoreOptions.at(data.resolve("db")),
            () -> Instant.ofEpochMilli(RecordFactory.NOW).plus(passed),
            () -> passed.toNanos());
    try (InlineStore records = store.inline()) {
      FileStore files =
          new FileStore(directory, new StoreLiveness(store), Durability.NEVER, _ -> true);
      for (int i = 0; i < 5; i++) {
        SampleFile file = SampleFile.of(RecordFactory.user(1), SampleFile.THREE_PIECES, i);
        FileRecord record =
            FileRecord.dialog(
                RecordFactory.user(2),
                file.id(),
                file.size(),
                RecordFactory.signed(file.author(), RecordFactory.NOW));
        records.apply(List.of(record), Source.LOCAL);
        file.putInto(files, 2);
      }
      passed = Duration.ofDays(29);
      records.expire(100);
      files.collector().sweep();
      assertThat(SampleFile.allIn(directory)).hasSize(5);

      passed = Duration.ofDays(32);
      records.expire(100);
      files.collector().sweep();

      assertThat(SampleFile.allIn(directory)).isEmpty();
      assertThat(files.stats().bytes()).isZero();
      assertThat(records.answer(new Query.StoredBy(RecordFactory.user(1)))).isEqualTo(0L);
    }
  }
}

package dev.parley.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.parley.base.DiskSpace;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.Durability;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mallory sends tiny files, so that the database finds no inode for its next file.
class TinyFilesAttackTest {

  @TempDir private Path data;

  private final FakeLiveness records = new FakeLiveness();

  @Test
  void new_files_are_refused_while_bytes_are_free_and_a_begun_one_ends() throws IOException {
    FreeSpace forTwo =
        new FreeSpace() {
          @Override
          public boolean has(long bytes) {
            return true;
          }

          @Override
          public long maxFiles() {
            return 2;
          }
        };
    FileStore store = new FileStore(FileDirectory.in(data), records, Durability.NEVER, forTwo);
    file(1).putInto(store, 0);
    SampleFile begun = file(2);
    begun.putInto(store);

    assertThat(Refusal.of(catchThrowable(() -> file(3).putInto(store))))
        .isEqualTo(Refusal.DISK_LOW);
    assertThat(SampleFile.allIn(FileDirectory.in(data))).hasSize(2);
    assertThat(store.stats().diskLow()).isTrue();
    begun.putInto(store, 0);
    assertThat(store.read(begun.live(), 0)).isEqualTo(begun.piece(0));
  }

  @Test
  void a_real_disk_takes_one_file_for_each_32_kib() {
    assertThat(FreeSpace.of(FileDirectory.in(data), 0).maxFiles())
        .isEqualTo(DiskSpace.total(data) / 32_768);
  }

  private SampleFile file(int seed) {
    return records.add(SampleFile.of(RecordFactory.user(1), 16, seed));
  }
}

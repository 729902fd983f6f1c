package dev.parley.node.store.db;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.node.store.TestStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExpectedErrors("the disk is nearly full")
class DiskGuardTest {

  @Test
  void writes_resume_when_the_disk_has_space_again(@TempDir Path directory) {
    try (TestStore store = new TestStore(directory)) {
      StoreHealth health = new StoreHealth();
      DiskGuard guard = new DiskGuard(store.options, store.database, health);
      health.setDiskSpace(0, 0, store.options.minFreeDiskBytes());
      assertThat(guard.mayWrite()).isFalse();
      assertThat(health.reason()).contains("the disk is nearly full");

      guard.check();

      assertThat(guard.mayWrite()).isTrue();
      assertThat(health.isWritable()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"2000, 512", "10000, 1000", "500000, 2048"})
  void a_disk_is_low_below_a_tenth_but_not_while_plenty_is_free(long diskMib, long lowMib) {
    long low = DiskGuard.lowFreeBytes(diskMib << 20, StoreOptions.DEFAULT_MIN_FREE_DISK_BYTES);
    assertThat(low).isEqualTo(lowMib << 20);
  }
}

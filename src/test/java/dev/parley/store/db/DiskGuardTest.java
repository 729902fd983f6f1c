package dev.parley.store.db;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.store.TestStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskGuardTest {

  @Test
  void writes_resume_when_the_disk_has_space_again(@TempDir Path directory) {
    try (TestStore store = new TestStore(directory)) {
      StoreHealth health = new StoreHealth();
      DiskGuard guard = new DiskGuard(store.options, store.database, health);
      health.setDiskSpace(0, store.options.minFreeDiskBytes());
      assertThat(guard.mayWrite()).isFalse();
      assertThat(health.reason()).contains("the disk is nearly full");

      guard.check();

      assertThat(guard.mayWrite()).isTrue();
      assertThat(health.isWritable()).isTrue();
    }
  }
}

package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {

  @TempDir private Path directory;

  @Test
  void a_disk_has_room_for_a_byte_but_not_for_exabytes() {
    assertThat(DiskSpace.isBelow(directory, 1)).isFalse();
    assertThat(DiskSpace.isBelow(directory, Long.MAX_VALUE)).isTrue();
  }

  @Test
  void space_that_cannot_be_read_does_not_count_as_a_full_disk() {
    Path missing = directory.resolve("missing");

    assertThat(DiskSpace.free(missing)).isEmpty();
    assertThat(DiskSpace.isBelow(missing, 1)).isFalse();
  }
}

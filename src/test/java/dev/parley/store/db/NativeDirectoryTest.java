package dev.parley.store.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeDirectoryTest {

  @TempDir private Path parent;

  private static void makeOld(Path path) throws IOException {
    Instant before = Instant.now().minus(Duration.ofHours(1));
    Files.setLastModifiedTime(path, FileTime.from(before));
  }

  @Test
  void the_directory_is_deleted_on_close() throws IOException {
    try (NativeDirectory directory = NativeDirectory.in(parent)) {
      Files.writeString(directory.path().resolve("library.so"), "code");
    }
    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void leftovers_of_a_killed_process_are_deleted_and_directories_in_use_stay() throws IOException {
    Path left = Files.createDirectory(parent.resolve(NativeDirectory.PREFIX + "1"));
    Files.writeString(left.resolve("library.so"), "code");
    makeOld(left);
    try (NativeDirectory used = NativeDirectory.in(parent)) {
      makeOld(used.path());
      try (NativeDirectory another = NativeDirectory.in(parent)) {
        assertThat(left).doesNotExist();
        assertThat(used.path()).exists();
        assertThat(another.path()).exists();
      }
    }
  }
}

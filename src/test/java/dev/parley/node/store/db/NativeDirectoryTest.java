package dev.parley.node.store.db;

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
  void links_of_another_user_are_not_followed(@TempDir Path victim) throws IOException {
    Path key = Files.writeString(victim.resolve("root.key"), "secret");
    Files.createSymbolicLink(parent.resolve("parley-native-a"), victim);
    Path planted = Files.createDirectory(parent.resolve("parley-native-b"));
    Files.createSymbolicLink(planted.resolve("lock"), victim.resolve("nologin"));
    makeOld(victim);
    makeOld(planted);

    NativeDirectory.in(parent).close();

    assertThat(victim.toFile().listFiles()).containsExactly(key.toFile());
  }
}

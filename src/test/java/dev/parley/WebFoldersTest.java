package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The folders of the web client stay small enough to see at a glance what is in them.
class WebFoldersTest {

  private static final Path SOURCES = Path.of("src/main/web/src");

  @Test
  void no_folder_has_more_than_50_files() throws IOException {
    try (Stream<Path> paths = Files.walk(SOURCES)) {
      Map<Path, Long> counts =
          paths
              .filter(Files::isRegularFile)
              .collect(Collectors.groupingBy(Path::getParent, Collectors.counting()));

      assertThat(counts.entrySet())
          .isNotEmpty()
          .filteredOn(folder -> folder.getValue() > 50)
          .as("folders to split")
          .isEmpty();
    }
  }
}

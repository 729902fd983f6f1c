package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the annotations that the build relies on, since nothing else fails if one is missing.
class TestAnnotationsTest {

  private static final Pattern TAG = Pattern.compile("@Tag\\(\"(.*?)\"");
  private static final Pattern MEASURES_HEAP = Pattern.compile("Heap\\.(used|keptBy)\\(");

  @Test
  void every_tag_belongs_to_a_tier() throws IOException {
    for (Path source : sources(".java")) {
      assertThat(TAG.matcher(Files.readString(source)).results().map(tag -> tag.group(1)))
          .as(source.toString())
          .isSubsetOf("smoke", "slow", "own-jvm", "release", "fuzz");
    }
  }

  @Test
  void every_test_that_measures_the_heap_has_its_own_jvm() throws IOException {
    for (Path source : sources("Test.java")) {
      if (MEASURES_HEAP.matcher(Files.readString(source)).find()) {
        assertThat(source).content().contains("\n@OwnJvm");
      }
    }
  }

  private static List<Path> sources(String ending) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src", "test", "java"))) {
      List<Path> found = files.filter(file -> file.toString().endsWith(ending)).toList();
      assertThat(found).isNotEmpty();
      return found;
    }
  }
}

package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the annotations that the build relies on, since nothing else fails if one is missing. */
@Tag("check")
class TestAnnotationsTest {

  private static final Pattern MEASURES_HEAP = Pattern.compile("Heap\\.(used|keptBy)\\(");

  @Test
  void every_test_of_the_jar_is_tagged_as_slow_so_that_mvn_verify_runs_it() throws IOException {
    for (Path source : sources("IT.java")) {
      assertThat(source).content().contains("\n@Tag(\"slow\")");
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

package dev.parley;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the format of the sources. As a step before the compiler, the check would delay each first
 * build by 20 seconds; as a test, it runs beside the others.
 */
@Order(1)
@Tag("slow")
class FormatTest {

  @Test
  void java_sources_are_formatted() throws Exception {
    Programs.run(new ProcessBuilder("mvn", "-B", "-ntp", "-q", "spotless:check"));
  }

  @Test
  void scripts_and_styles_are_formatted() throws Exception {
    Programs.run(new ProcessBuilder("node", "src/main/web/format.mjs", "--check"));
  }
}

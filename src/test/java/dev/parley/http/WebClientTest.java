package dev.parley.http;

import dev.parley.Programs;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine of the web client before a node. Its tests are written for Node.js. */
@Tag("slow")
@Order(1)
class WebClientTest {

  private static final Path TESTS = Path.of("src", "test", "web", "run.mjs");

  @TempDir private Path data;

  @Test
  void people_talk_in_groups_on_several_devices_and_without_a_connection() throws Exception {
    try (TestNode node = TestNode.withStore(data)) {
      ProcessBuilder tests = new ProcessBuilder("node", TESTS.toString());
      tests.environment().put("PARLEY_NODES", node.url(""));
      Programs.run(tests);
    }
  }
}

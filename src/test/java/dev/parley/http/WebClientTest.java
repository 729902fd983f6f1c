package dev.parley.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine of the web client before a node. Its tests are written for Node.js. */
@Tag("slow")
class WebClientTest {

  private static final Path TESTS = Path.of("src", "test", "web", "run.mjs");
  private static final long MINUTES = 10;

  @TempDir private Path data;

  @Test
  void people_talk_in_groups_on_several_devices_and_without_a_connection() throws Exception {
    try (TestNode node = TestNode.withStore(data)) {
      run(node.url(""));
    }
  }

  private void run(String node) throws IOException, InterruptedException {
    Path output = Files.createTempFile(data, "tests", ".log");
    ProcessBuilder starting = new ProcessBuilder("node", TESTS.toString());
    starting.environment().put("PARLEY_NODES", node);
    Process process = starting.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    boolean ended = process.waitFor(MINUTES, TimeUnit.MINUTES);
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    assertThat(ended && process.exitValue() == 0).as(Files.readString(output)).isTrue();
  }
}

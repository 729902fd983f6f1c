package dev.parley.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that openapi-generator makes from the description of the API, with its defaults. */
class GeneratedClientIT {

  @Test
  void a_generated_java_client_sends_lists_and_pages(@TempDir Path directory) throws Exception {
    Path output = directory.resolve("output");
    ProcessBuilder builder = new ProcessBuilder("bash", "src/test/clients/run", "java");
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();

    process.waitFor(10, TimeUnit.MINUTES);
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();

    assertThat(Files.readString(output)).contains("java: passed");
  }
}

package dev.parley.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Programs;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client that openapi-generator makes from the description of the API, with its defaults. */
@Order(1)
@Tag("slow")
class GeneratedClientIT {

  @Test
  void a_generated_java_client_sends_lists_and_pages() throws Exception {
    ProcessBuilder builder = new ProcessBuilder("bash", "src/test/clients/run", "java");
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseParallelGC");

    assertThat(Programs.run(builder)).contains("java: passed");
  }
}

package dev.parley.node.http;

import dev.parley.Programs;
import dev.parley.npm.NodePrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs of others before the API: a generated client, and the reference in a browser.
@Order(1)
@Tag("release")
class ApiClientsTest {

  private static final Path WEB = Path.of("src", "main", "resources").toAbsolutePath();

  @TempDir static Path data;
  private static HttpTestNode node;
  private static Path programs;

  @BeforeAll
  static void start() {
    programs = NodePrograms.install("api", "clients of the API").resolve("api");
    node = HttpTestNode.withStore(data);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void a_generated_typescript_client_sends_lists_and_pages() throws Exception {
    String description = WEB.resolve("openapi.json").toString();
    run("node_modules/openapi-typescript/bin/cli.js", description, "-o", "api.d.ts");
    run("node_modules/typescript/bin/tsc");
    run("out/client.js", node.url(""));
  }

  @Test
  void the_reference_sends_signed_requests_from_its_sandbox() throws Exception {
    run("reference.mjs", node.url(""), Programs.headlessChromium());
  }

  private static void run(String... command) throws IOException, InterruptedException {
    ProcessBuilder starting =
        new ProcessBuilder(new ArrayList<>(List.of("node"))).directory(programs.toFile());
    starting.command().addAll(List.of(command));
    starting.environment().put("SIGNER", WEB.resolve("web/try.js").toString());
    Programs.run(starting);
  }
}

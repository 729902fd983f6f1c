package dev.parley.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.npm.NodePrograms;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs of others before the API: a generated client, and the reference in a browser. */
@Tag("slow")
class ApiClientsTest {

  private static final Path WEB = Path.of("src", "main", "resources").toAbsolutePath();
  private static final List<String> BROWSERS = List.of("chromium", "chromium-browser", "chrome");

  @TempDir static Path data;
  private static TestNode node;
  private static Path programs;

  @BeforeAll
  static void start() {
    programs = NodePrograms.install("api", "clients of the API").resolve("api");
    node = TestNode.withStore(data);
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
    Optional<Path> browser =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .flatMap(directory -> BROWSERS.stream().map(name -> Path.of(directory, name)))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(browser.isPresent(), "there is no Chromium on the path");
    run("reference.mjs", node.url(""), browser.get().toString());
  }

  private static void run(String... command) throws IOException, InterruptedException {
    Path output = Files.createTempFile(data, "program", ".log");
    ProcessBuilder starting =
        new ProcessBuilder(new ArrayList<>(List.of("node"))).directory(programs.toFile());
    starting.command().addAll(List.of(command));
    starting.environment().put("SIGNER", WEB.resolve("web/try.js").toString());
    Process process = starting.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    boolean ended = process.waitFor(120, TimeUnit.SECONDS);
    process.destroyForcibly();
    assertThat(ended && process.exitValue() == 0).as(Files.readString(output)).isTrue();
  }
}

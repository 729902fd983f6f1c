package dev.parley.cli;

import dev.parley.Programs;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Long stories of people with several devices, in Chromium, against the processes of a private
 * network over HTTPS. {@code -Dparley.story=NAME} runs one of them.
 */
@Tag("slow")
@Tag("soak")
class DevicesIT {

  private static final Path TESTS = Path.of("src", "test", "web", "browser");
  private static final String SUFFIX = ".test.mjs";

  @TempDir private Path directory;

  static List<String> stories() throws IOException {
    try (Stream<Path> files = Files.list(TESTS.resolve("devices"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(SUFFIX))
          .map(name -> name.substring(0, name.length() - SUFFIX.length()))
          .filter(name -> name.equals(System.getProperty("parley.story", name)))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("stories")
  void the_story_ends_well(String story) throws Exception {
    Programs.assumeInstalled("openssl");
    if (story.equals("balancer")) {
      Balancer.Kind.CADDY.assumeInstalled();
    }
    List<String> node = Jar.process(SteeredNode.class, directory, Map.of()).command();
    ProcessBuilder builder =
        new ProcessBuilder("node", TESTS.resolve("run.mjs").toString(), "devices/" + story);
    builder.environment().put("CHROMIUM", Programs.chromium());
    builder
        .environment()
        .put("PARLEY_JAVA", new JsonArray(node.subList(0, node.size() - 1)).encode());
    // The stories print what they have measured.
    System.out.println(Programs.run(builder));
  }
}

package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell script in front of the jar. */
@Tag("slow")
@Order(2)
class LauncherIT {

  @TempDir private Path directory;

  private Path launcher;
  private Path cache;

  @BeforeEach
  void build() throws IOException {
    launcher = directory.resolve("a launcher");
    cache = directory.resolve("cache");
    try (OutputStream out = Files.newOutputStream(launcher)) {
      Files.copy(Path.of("src/main/sh/parley"), out);
      Files.copy(Path.of(System.getProperty("parley.jar", "target/parley.jar")), out);
    }
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  private String run(Map<String, String> environment, String... words) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(launcher.toString());
    builder.command().addAll(List.of(words));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_CACHE_HOME", cache.toString());
    builder.environment().remove("JAVA_OPTS");
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes());
    return process.waitFor() + " " + output;
  }

  private List<String> archives() throws IOException {
    try (var files = Files.list(cache.resolve("parley"))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Test
  void the_second_start_uses_the_archive_of_the_first() throws Exception {
    for (int start = 0; start < 3; start++) {
      assertThat(run(Map.of(), "--version")).startsWith("0 parley ").hasLineCount(1);
    }
    assertThat(archives()).singleElement().asString().matches("version-\\d+\\.jsa");
  }

  @Test
  void a_frequent_command_writes_its_archive_when_it_first_succeeds() throws Exception {
    // Java 17 archives no classes of a jar that has a space in its path.
    launcher = Files.move(launcher, directory.resolve("parley"));
    Map<String, String> environment =
        new HashMap<>(Map.of("PARLEY_PASSPHRASE", "x", "PARLEY_KEEP_KEY", "0"));
    String key = directory.resolve("key.json").toString();
    try (JarNode node = JarNode.start(directory.resolve("data"), Map.of())) {
      String[] inbox = {"chat", "--key", key, "--node", node.url().toString(), "inbox"};
      assertThat(run(environment, inbox)).startsWith("1 parley chat inbox: ");
      assertThat(archives()).isEmpty();

      Jar.run(directory, environment, "key", "new", "--light", "--key", key);
      assertThat(run(environment, inbox)).startsWith("0 ");
      assertThat(archives())
          .filteredOn(name -> name.endsWith(".jsa"))
          .singleElement()
          .asString()
          .matches("client-\\d+\\.jsa");

      environment.put("JAVA_OPTS", "-Xlog:class+load");
      assertThat(run(environment, inbox))
          .startsWith("0 ")
          .contains("picocli.CommandLine source: shared objects file");
      assertThat(run(environment, "key", "show", "--key", key))
          .as("other short commands use the same archive")
          .contains("picocli.CommandLine source: shared objects file");
    }
  }

  @Test
  void an_archive_that_was_not_finished_is_not_used() throws Exception {
    run(Map.of(), "--version");
    Path archive = cache.resolve("parley").resolve(archives().get(0));
    Files.delete(archive);
    Files.write(archive, new byte[4_096]);
    assertThat(run(Map.of(), "--version")).startsWith("0 parley ").hasLineCount(1);
    assertThat(archives()).hasSize(2);
  }

  @Test
  void it_starts_where_no_archive_can_be_written() throws Exception {
    Files.createFile(cache);
    assertThat(run(Map.of(), "--version")).startsWith("0 parley ").hasLineCount(1);
  }

  @Test
  void without_java_one_line_says_what_to_install() throws Exception {
    assertThat(run(Map.of("JAVA_HOME", "/nonexistent"), "--version"))
        .startsWith("1 parley: there is no Java in JAVA_HOME=/nonexistent")
        .contains("install Java 17")
        .hasLineCount(1);
  }

  @Test
  void an_old_java_is_named() throws Exception {
    Path java = Files.createDirectories(directory.resolve("old/bin")).resolve("java");
    Files.createFile(java).toFile().setExecutable(true);
    Files.writeString(directory.resolve("old/release"), "JAVA_VERSION=\"1.8.0_402\"\n");
    assertThat(run(Map.of("JAVA_HOME", directory.resolve("old").toString()), "--version"))
        .startsWith("1 parley: Java in ")
        .contains("is too old; install Java 17")
        .hasLineCount(1);
  }
}

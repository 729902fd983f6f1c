package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.parley.Programs;
import dev.parley.client.ClientTestNode;
import dev.parley.node.export.SampleRecords;
import dev.parley.npm.NodePrograms;
import dev.parley.system.fixtures.BalancedSiblings;
import dev.parley.system.fixtures.Jar;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The client that the documentation builds works as it is printed, and so do its example files.
@Order(2)
@Tag("release")
class GuideIT {

  private static final Path PAGE = Path.of("src/main/resources/docs/build/client.md");
  private static final Path EXAMPLES = Path.of("src/test/guides");
  private static final Pattern BLOCK =
      Pattern.compile("^```([a-z ]+)\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);
  private static final Path PYTHON = Path.of("target", "python").toAbsolutePath();
  private static final Path REQUIREMENTS = Path.of("src/test/guides/requirements.txt");
  private static final Path JSHELL = Path.of(System.getProperty("java.home"), "bin", "jshell");
  private static final String DEFAULT_URL = "http://127.0.0.1:3000";
  private static final String SEALED = "for your eyes only";
  private static final String LIGHT =
      "-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -R-XX:TieredStopAtLevel=1";

  @TempDir private static Path directory;
  private static ClientTestNode node;
  private static BalancedSiblings siblings;

  @BeforeAll
  static void start() {
    node = ClientTestNode.start(directory.resolve("data"));
    siblings = new BalancedSiblings(directory.resolve("siblings"));
  }

  @AfterAll
  static void stop() {
    node.close();
    siblings.close();
  }

  static Stream<Named<URI>> servers() {
    return Stream.of(named("one node", node.url()), named("a load balancer", siblings.url()));
  }

  @ParameterizedTest
  @MethodSource("servers")
  void the_guide_works_in_javascript(URI url) throws Exception {
    Path programs = NodePrograms.install("api", "clients of the API").resolve("api");
    Path program =
        write(
            blocks(PAGE, "js") + example("more.mjs"),
            url,
            programs.toAbsolutePath().resolve("guide.mjs"));
    assertThat(run("node", program.toString())).contains("1 unread", retryStatus(url), SEALED);
  }

  @ParameterizedTest
  @MethodSource("servers")
  void the_guide_works_in_python(URI url) throws Exception {
    Path program =
        write(blocks(PAGE, "python") + example("more.py"), url, directory.resolve("client.py"));
    assertThat(run(python(), program.toString())).contains("1 unread", retryStatus(url), SEALED);
  }

  @ParameterizedTest
  @MethodSource("servers")
  void the_guide_works_in_a_shell(URI url) throws Exception {
    Programs.assumeInstalled("curl", "openssl");
    python();
    Path program = write(example("client.sh"), url, directory.resolve("client.sh"));
    assertThat(run("bash", "-e", program.toString())).contains(retryStatus(url));
  }

  @Test
  void the_guide_works_in_java() throws Exception {
    assertThat(jshell("library.jsh", node.url(), Jar.FILE.toAbsolutePath().toString()))
        .contains(SEALED);
  }

  @ParameterizedTest
  @MethodSource("servers")
  void the_guide_works_in_java_without_the_parley_client(URI url) throws Exception {
    String libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> jar.matches(".*(bcprov|jackson-(core|databind|annotations))-[^/]*"))
            .collect(Collectors.joining(File.pathSeparator));
    assertThat(jshell("client.jsh", url, libraries)).contains(retryStatus(url), SEALED);
  }

  @Test
  void the_program_for_export_files_accepts_genuine_lines_and_no_others() throws Exception {
    Path page = PAGE.resolveSibling("../protocol/export.md");
    String program = blocks(page, "python");
    String all =
        new String(
            SampleRecords.file(null, new SampleRecords().ofAllKinds()), StandardCharsets.UTF_8);

    assertThat(output(program, blocks(page, "json"))).startsWith("1 records are signed");
    assertThat(output(program, all)).startsWith("14 records are signed");
    assertThat(output(program, all.replace("to all", "to you"))).startsWith("line 10 is forged");
  }

  /// A message does not wait for tokens, so a retry may reach a sibling before the original.
  private static String retryStatus(URI url) {
    return url.equals(node.url()) ? "known" : "accepted";
  }

  private static String output(String python, String input) throws Exception {
    Path file = Files.writeString(directory.resolve("input"), input);
    ProcessBuilder program = new ProcessBuilder(python(), "-c", python).redirectErrorStream(true);
    try (InputStream out = program.redirectInput(file.toFile()).start().getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String jshell(String name, URI url, String classPath) throws Exception {
    Path program = write(example(name) + "/exit\n", url, directory.resolve(name));
    List<String> command = new ArrayList<>(List.of(JSHELL.toString(), "-s"));
    command.addAll(List.of(LIGHT.split(" ")));
    command.addAll(List.of("--class-path", classPath));
    command.add(program.toString());
    return run(command.toArray(String[]::new));
  }

  private static String example(String name) throws IOException {
    return Files.readString(EXAMPLES.resolve(name));
  }

  private static Path write(String program, URI url, Path file) throws IOException {
    return Files.writeString(file, program.replace(DEFAULT_URL, url.toString()));
  }

  /// One behind the other, the blocks of a language are a program.
  private static String blocks(Path page, String language) throws IOException {
    return BLOCK
        .matcher(Files.readString(page))
        .results()
        .filter(block -> block.group(1).equals(language))
        .map(block -> block.group(2))
        .collect(Collectors.joining("\n"));
  }

  /// Runs a program to its end. All programs tell the same story.
  private static String run(String... command) throws Exception {
    ProcessBuilder starting = new ProcessBuilder(command).directory(directory.toFile());
    starting
        .environment()
        .merge(
            "PATH", PYTHON.resolve("bin").toString(), (old, own) -> own + File.pathSeparator + old);
    String told = Programs.run(starting);
    assertThat(told)
        .containsSubsequence(
            List.of("hello, Bob", "1", "third", "second", "accepted", "eady", "are you there?"))
        .containsSubsequence(List.of("hello, Bob", "admin", "Alice", "third"));
    assertThat(told.contains("Carol joined Crew")).as(told).isEqualTo(!command[0].equals("bash"));
    return told;
  }

  /// The interpreter of an environment with the packages that the page names.
  private static synchronized String python() throws Exception {
    Path interpreter = PYTHON.resolve("bin").resolve("python3");
    Path installed = PYTHON.resolve("installed-from.txt");
    if (Files.notExists(installed) || Files.mismatch(REQUIREMENTS, installed) != -1) {
      boolean made = quietly("python3", "-m", "venv", PYTHON.toString());
      Programs.assumeInstalled(made, "there is no Python with venv on the path");
      assertThat(
              quietly(
                  interpreter.toString(),
                  "-m",
                  "pip",
                  "install",
                  "--no-compile",
                  "-r",
                  REQUIREMENTS.toString()))
          .as("pip could not install the packages of " + REQUIREMENTS)
          .isTrue();
      Files.copy(REQUIREMENTS, installed, StandardCopyOption.REPLACE_EXISTING);
    }
    return interpreter.toString();
  }

  private static boolean quietly(String... command) throws InterruptedException {
    try {
      return new ProcessBuilder(command)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.INHERIT)
              .start()
              .waitFor()
          == 0;
    } catch (IOException _) {
      return false;
    }
  }
}

package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the code blocks of a page in a shell that has {@code parley} on its path. */
final class GuideShell implements AutoCloseable {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w*\n(.*?)^```$");

  private final Path home;
  private final List<String> blocks;
  private final List<String> unused;
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, String> replacements = new LinkedHashMap<>();
  private final List<JarTalker> started = new ArrayList<>();

  /**
   * @param page below the directory of the documentation
   */
  GuideShell(String page, Path home) throws IOException {
    this.home = home;
    String text = Files.readString(Path.of("src/main/resources/docs", page));
    blocks = BLOCK.matcher(text).results().map(block -> block.group(1)).toList();
    unused = new ArrayList<>(blocks);
    // Java does not read HOME, and a key file of full strength needs the larger heap.
    String java =
        String.join(" ", Jar.process(home, Map.of()).command())
            .replace(" -jar ", " -Xmx512m -Duser.home=" + home + " -jar ");
    Path parley = Files.createDirectories(home.resolve("target")).resolve("parley");
    assertThat(
            Files.writeString(parley, "#!/bin/sh\nexec " + java + " \"$@\"\n")
                .toFile()
                .setExecutable(true))
        .isTrue();
    Files.createSymbolicLink(parley.resolveSibling("parley.jar"), Jar.FILE.toAbsolutePath());
    set("PATH", parley.getParent() + File.pathSeparator + System.getenv("PATH"));

    set("PARLEY_PASSPHRASE", "try");
  }

  void set(String variable, String value) {
    variables.put(variable, value);
  }

  /** Fills in a placeholder of the page, in all blocks that are taken from now on. */
  void replace(String placeholder, String value) {
    replacements.put(placeholder, value);
  }

  /** Replaces a port of the page with a free one, and returns that. */
  int movePort(int port) {
    int free = FreePort.next();
    replace(String.valueOf(port), String.valueOf(free));
    return free;
  }

  /** The only block that has these words. */
  String block(String words) {
    List<String> found = blocks.stream().filter(block -> block.contains(words)).toList();
    assertThat(found).as("the blocks with: " + words).hasSize(1);
    unused.removeAll(found);
    // In one pass, because a value may contain another placeholder.
    String any = String.join("|", replacements.keySet().stream().map(Pattern::quote).toList());
    return replacements.isEmpty()
        ? found.get(0)
        : Pattern.compile(any)
            .matcher(found.get(0))
            .replaceAll(match -> replacements.get(match.group()));
  }

  /** The commands of that block, one by one. */
  List<String> commands(String words) {
    return block(words).replace("\\\n", "").lines().toList();
  }

  /** Fails if the page has a block that was not taken, and that has none of these words. */
  void assertAllBlocksRanBut(String... testedElsewhere) {
    List.of(testedElsewhere).forEach(this::block);
    assertThat(unused).as("the blocks that no test runs").isEmpty();
  }

  void write(String file, String content) throws IOException {
    Files.writeString(home.resolve(file), content);
  }

  /** Runs commands without any input, and returns all that they print. None may fail. */
  String run(String commands) throws IOException, InterruptedException {
    return Programs.run(shell(commands).redirectInput(new File("/dev/null"))).strip();
  }

  /** Starts a command that runs until this shell is closed. */
  JarTalker start(String command) throws IOException {
    started.add(new JarTalker(shell(command), home));
    return started.get(started.size() - 1);
  }

  private ProcessBuilder shell(String commands) {
    return Jar.process(home, variables).command("bash", "-eo", "pipefail", "-c", commands);
  }

  @Override
  public void close() {
    started.forEach(JarTalker::close);
  }
}

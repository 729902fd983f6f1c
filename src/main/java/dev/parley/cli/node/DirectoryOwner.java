package dev.parley.cli.node;

import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.node.config.DataSettings;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Drops privileges: lets root run a command as the owner of a data directory. The node could not
/// write files that root creates there, and a later chown would not survive a kill. The owner could
/// also redirect root's writes with symlinks.
final class DirectoryOwner {

  private static final int ROOT = 0;
  private static final Path THIS_PROCESS = Path.of("/proc/self");
  private static final String DATA = "--data";
  private static final String MAIN = "dev.parley.cli.Main";

  private final DataSettings settings;
  private final int user;
  private final int group;

  private DirectoryOwner(DataSettings settings, int user, int group) {
    this.settings = settings;
    this.user = user;
    this.group = group;
  }

  /// Returns the data directory's owner, if this process runs as root on Linux and the owner is
  /// another user.
  static Optional<DirectoryOwner> ifRoot(DataSettings settings) throws IOException {
    Path data = settings.data();
    if (!Files.isDirectory(data) || !Files.exists(THIS_PROCESS)) {
      return Optional.empty();
    }
    int user = id(data, "uid");
    return id(THIS_PROCESS, "uid") == ROOT && user != ROOT
        ? Optional.of(new DirectoryOwner(settings, user, id(data, "gid")))
        : Optional.empty();
  }

  /// Whether the owner owns this path or one of its ancestors.
  boolean controls(Path path) throws IOException {
    for (Path part = path.toAbsolutePath(); part != null; part = part.getParent()) {
      if (Files.exists(part) && id(part, "uid") == user) {
        return true;
      }
    }
    return false;
  }

  private static int id(Path file, String name) throws IOException {
    return (Integer) Files.getAttribute(file, "unix:" + name);
  }

  /// Runs the command again as the owner, and returns its exit code.
  ///
  /// @param input the command's standard input
  /// @param omitted options that are not passed on
  int run(Command command, Redirect input, String... omitted)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("setpriv", "--reuid=" + user, "--regid=" + group));
    // These flags kill the child when this process exits, and keep it from regaining privileges.
    words.addAll(List.of("--clear-groups", "--pdeathsig=KILL", "--no-new-privs"));
    words.addAll(java());
    words.add(command.spec().name());
    words.add(DATA + "=" + settings.data().toAbsolutePath());
    words.addAll(options(command, List.of(omitted)));
    ProcessBuilder process = new ProcessBuilder(words).inheritIO().redirectInput(input);
    // Rebuilds the child's environment, since the owner can read it but perhaps not the settings
    // file.
    process.environment().keySet().removeIf(name -> !name.matches("PATH|LANG|LC_.*|TZ|TERM"));
    process.environment().putAll(settings.variables());
    try {
      // Starts in the root directory, since the owner may have no access to the working directory.
      return process.directory(new File("/")).start().waitFor();
    } catch (IOException e) {
      String owner = Files.getOwner(settings.data()).getName();
      throw new Failure(
          String.format(
              Locale.ROOT,
              "%s belongs to %s, and setpriv cannot be started: run this as that user",
              settings.data(),
              owner),
          e);
    }
  }

  /// Returns this program's Java command line, without the launcher's cache, which belongs to root.
  private static List<String> java() {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.matches("-(Xmx|D(?!parley\\.cache=)|XX:\\+Use\\w+GC).*"))
        .forEach(words::add);
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
    words.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", classPath, MAIN));
    return words;
  }

  private static List<String> options(Command command, List<String> omitted) {
    return command.spec().commandLine().getParseResult().matchedOptions().stream()
        .filter(option -> !option.longestName().equals(DATA))
        .filter(option -> !omitted.contains(option.longestName()))
        .map(option -> word(option.longestName(), option.getValue()))
        .toList();
  }

  private static String word(String name, Object value) {
    if (value instanceof Boolean) {
      return name;
    }
    return name + "=" + (value instanceof Path path ? path.toAbsolutePath() : value);
  }
}

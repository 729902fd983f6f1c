package dev.parley.cli;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The jar that is shipped, run as its users run it: in a process of its own. */
public final class Jar {

  /** What one command left behind. */
  record Result(int code, String out, String err) {}

  static final Path FILE = Path.of(System.getProperty("parley.jar", "target/parley.jar"));

  /** Java options that make the launcher size a node for the smallest supported machine. */
  static final String SMALL_MACHINE = "-XX:MaxRAM=512m";

  /** The system property that {@link #useLauncher} sets. */
  private static final String LAUNCHER_OPTIONS = "parley.launcher.options";

  private static final List<String> BRIEF =
      List.of(
          "-Xmx256m",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=5",
          "-XX:+UseSerialGC",
          "-Xlog:disable");

  private Jar() {}

  /** Makes {@link #process} use {@link #launcher} in this whole JVM. Only for benchmarks. */
  public static void useLauncher(String... javaOptions) {
    System.setProperty(LAUNCHER_OPTIONS, String.join(" ", javaOptions));
  }

  static boolean usesLauncher() {
    return System.getProperty(LAUNCHER_OPTIONS) != null;
  }

  /**
   * A process with the shipped launcher and its JVM flags, on the Java that releases bundle. An
   * inherited {@code JAVA_OPTS} overrides {@code javaOptions}.
   */
  static ProcessBuilder launcher(
      String javaOptions, Path workingDirectory, Map<String, String> environment, String... args) {
    return launcher(ReleaseJava.home(), javaOptions, workingDirectory, environment, args);
  }

  static ProcessBuilder launcher(
      Path javaHome,
      String javaOptions,
      Path workingDirectory,
      Map<String, String> environment,
      String... args) {
    List<String> command = new ArrayList<>(List.of(args));
    command.add(0, FILE.toAbsolutePath().resolveSibling("parley").toString());
    ProcessBuilder builder = builder(workingDirectory, environment, command);
    builder.environment().put("JAVA_HOME", javaHome.toString());
    builder
        .environment()
        .merge("JAVA_OPTS", javaOptions, (inherited, own) -> own + " " + inherited);
    return builder;
  }

  /** A process that is yet to be started. */
  public static ProcessBuilder process(
      Path workingDirectory, Map<String, String> environment, String... args) {
    if (usesLauncher()) {
      return launcher(System.getProperty(LAUNCHER_OPTIONS), workingDirectory, environment, args);
    }
    return process(
        workingDirectory, environment, List.of("-jar", FILE.toAbsolutePath().toString()), args);
  }

  /** A process without the class archive, with more flags for the JVM. */
  static ProcessBuilder withFlags(
      List<String> flags, Path workingDirectory, Map<String, String> environment, String... args) {
    List<String> command = java(BRIEF);
    command.addAll(flags);
    command.addAll(List.of("-jar", FILE.toAbsolutePath().toString()));
    command.addAll(List.of(args));
    return builder(workingDirectory, environment, command);
  }

  /** A process that runs another main class, with the jar and the tests on its class path. */
  static ProcessBuilder process(
      Class<?> main, Path workingDirectory, Map<String, String> environment, String... args) {
    String tests =
        Path.of(URI.create(main.getProtectionDomain().getCodeSource().getLocation().toString()))
            .toString();
    String path = FILE.toAbsolutePath() + File.pathSeparator + tests;
    return process(workingDirectory, environment, List.of("-cp", path, main.getName()), args);
  }

  /** A process that compiles and runs a source file with the jar, as its readers do. */
  static ProcessBuilder source(Path workingDirectory, String file, String... args) {
    List<String> what =
        List.of(
            "--enable-native-access=ALL-UNNAMED", "-cp", FILE.toAbsolutePath().toString(), file);
    return process(workingDirectory, Map.of(), what, args);
  }

  private static ProcessBuilder process(
      Path workingDirectory, Map<String, String> environment, List<String> what, String... args) {
    List<String> command = java(flags());
    command.addAll(what);
    command.addAll(List.of(args));
    return builder(workingDirectory, environment, command);
  }

  private static List<String> flags() {

    List<String> flags = new ArrayList<>(BRIEF);
    flags.addAll(ClassArchive.flags());
    return flags;
  }

  private static List<String> java(List<String> flags) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    return command;
  }

  private static ProcessBuilder builder(
      Path workingDirectory, Map<String, String> environment, List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(workingDirectory.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("PARLEY_"));
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    // Tests run beside each other, and beside nodes of this machine.
    builder.environment().put("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/0");
    // A kept key would outlive its test.
    builder.environment().put("PARLEY_KEEP_KEY", "0");
    builder.environment().put(UnpackedRocksDb.VARIABLE, UnpackedRocksDb.DIRECTORY.toString());
    builder.environment().putAll(environment);
    return builder;
  }

  /** Runs a command to its end. */
  static Result run(Path workingDirectory, Map<String, String> environment, String... args)
      throws IOException, InterruptedException {
    Path out = Files.createTempFile("jar", ".out");
    Path err = Files.createTempFile("jar", ".err");
    Process process =
        process(workingDirectory, environment, args)
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      if (!process.waitFor(60, TimeUnit.SECONDS)) {
        throw new AssertionError("it did not end: " + List.of(args));
      }
      return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly().waitFor();
      Files.delete(out);
      Files.delete(err);
    }
  }
}

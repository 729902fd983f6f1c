package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds and runs other programs for tests. */
public final class Programs {

  private static final long TIMEOUT_MINUTES = 30;

  private Programs() {}

  /** Runs a program and returns its output. If it fails, the test fails with that output. */
  public static String run(ProcessBuilder program) throws IOException, InterruptedException {
    Path file = Files.createTempFile("program", ".log");
    try {
      String end = awaitEnd(program.redirectErrorStream(true).redirectOutput(file.toFile()));
      String output = Files.readString(file);
      assertThat(end).as("%s: %s", program.command(), output).isEqualTo("exit code 0");
      return output;
    } finally {
      Files.delete(file);
    }
  }

  private static String awaitEnd(ProcessBuilder program) throws IOException, InterruptedException {
    Process process = program.start();
    try {
      return process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)
          ? "exit code " + process.exitValue()
          : "timeout after " + TIMEOUT_MINUTES + " minutes";
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
  }

  /** Sends a signal such as {@code INT}. It uses the shell, since some systems have no kill. */
  public static void signal(Process process, String name) throws IOException, InterruptedException {
    run(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()));
  }

  /**
   * Lets a program react to Ctrl+C. A shell starts a background job with SIGINT ignored, and all
   * its processes inherit that. Only GNU's env can undo it; elsewhere the program stays as it is.
   */
  public static ProcessBuilder interruptible(ProcessBuilder program) throws IOException {
    List<String> reset = List.of("env", "--default-signal=INT");
    ProcessBuilder trial = new ProcessBuilder(reset);
    if (trial.redirectOutput(Redirect.DISCARD).start().onExit().join().exitValue() != 0) {
      return program;
    }
    return program.command(Stream.concat(reset.stream(), program.command().stream()).toList());
  }

  /** Skips the test unless all these programs are on the path. */
  public static void assumeInstalled(String... names) {
    for (String name : names) {
      assumeTrue(find(name).isPresent(), "there is no " + name + " on the path");
    }
  }

  /** The path of Chromium. If there is none, the test is skipped. */
  public static String chromium() {
    return find("chromium", "chromium-browser", "google-chrome")
        .orElseGet(() -> abort("there is no Chromium on the path"));
  }

  /** The same, but prefers the headless shell. It takes half the CPU, and has no notifications. */
  public static String headlessChromium() {
    return find("chromium-headless-shell").orElseGet(Programs::chromium);
  }

  private static Optional<String> find(String... names) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(directory -> Stream.of(names).map(name -> Path.of(directory, name)))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }
}

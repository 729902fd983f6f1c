package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds and runs other programs for tests.
public final class Programs {

  private Programs() {}

  /// Runs a program and returns its output, which also goes to the test's report as it comes. If it
  /// fails, the test fails with that output.
  public static String run(ProcessBuilder program) throws IOException, InterruptedException {
    Process process = program.redirectErrorStream(true).redirectOutput(Redirect.PIPE).start();
    try (InputStream printed = process.getInputStream()) {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      byte[] chunk = new byte[8192];
      for (int length; (length = printed.read(chunk)) >= 0; ) {
        System.out.write(chunk, 0, length);
        all.write(chunk, 0, length);
      }
      String output = all.toString(StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as("exit code of %s: %s", program.command(), output).isZero();
      return output;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
  }

  /// Sends a signal such as `INT`. It uses the shell, since some systems have no kill.
  public static void signal(Process process, String name) throws IOException, InterruptedException {
    run(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()));
  }

  /// Lets a program react to Ctrl+C. A shell starts a background job with SIGINT ignored, and all
  /// its processes inherit that. Only GNU's env can undo it; elsewhere the program stays as it is.
  public static ProcessBuilder interruptible(ProcessBuilder program) throws IOException {
    List<String> reset = List.of("env", "--default-signal=INT");
    ProcessBuilder trial = new ProcessBuilder(reset);
    if (trial.redirectOutput(Redirect.DISCARD).start().onExit().join().exitValue() != 0) {
      return program;
    }
    return program.command(Stream.concat(reset.stream(), program.command().stream()).toList());
  }

  /// Skips the test unless all these programs are on the path. With `CI=true` it fails.
  public static void assumeInstalled(String... names) {
    for (String name : names) {
      assumeInstalled(find(name).isPresent(), "there is no " + name + " on the path");
    }
  }

  /// The same for a program that the test has looked for itself.
  public static void assumeInstalled(boolean isInstalled, String problem) {
    if (!isInstalled && "true".equals(System.getenv("CI"))) {
      throw new AssertionError(problem);
    }
    assumeTrue(isInstalled, problem);
  }

  /// The path of Chromium. Its headless shell is preferred, which takes half the CPU.
  public static String headlessChromium() {
    Optional<String> found =
        find("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");
    assumeInstalled(found.isPresent(), "there is no Chromium on the path");
    return found.orElseThrow();
  }

  private static Optional<String> find(String... names) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(directory -> Stream.of(names).map(name -> Path.of(directory, name)))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }
}

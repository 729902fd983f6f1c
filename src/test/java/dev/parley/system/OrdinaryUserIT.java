package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.Programs;
import dev.parley.system.fixtures.Jar;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// Root may read and write everything, so a test that runs as root misses what fails for everybody
/// else. If the build runs as root, this repeats the tests of the launcher and the commands as the
/// user "nobody".
@Tag("release")
@Order(1)
class OrdinaryUserIT {

  private static final String NOBODY = "65534";
  private static final String REPEATED =
      ".*\\.(LauncherIT|MainTest|UnlockedKeysAttackTest|(?!Bench|Demos)\\w+CommandTest)";

  @TempDir private Path home;

  @Test
  void the_tests_of_the_launcher_and_the_commands_pass() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "all tests run as such a user");
    Programs.assumeInstalled("setpriv");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    assumeTrue(asNobody("test", "-x", java).start().waitFor() == 0, "only root can run this Java");

    // The user cannot read the project or Maven's repository if they are in root's home.
    copy(Path.of("src/main/sh"), home.resolve("src/main/sh"));
    copy(Jar.FILE, home.resolve("target/parley.jar"));
    List<String> classPath = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path copy = Path.of("lib", classPath.size() + "-" + Path.of(entry).getFileName());
      copy(Path.of(entry), home.resolve(copy));
      classPath.add(copy.toString());
    }
    Programs.run(new ProcessBuilder("chown", "-R", NOBODY + ":" + NOBODY, home.toString()));

    ProcessBuilder tests = asNobody(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx1g");
    tests.command().addAll(List.of("-Duser.home=" + home, "-cp"));
    tests
        .command()
        .addAll(List.of(String.join(File.pathSeparator, classPath), Runner.class.getName()));
    assertThat(Programs.run(tests.directory(home.toFile())))
        .contains("LauncherIT", "KeyCommandTest", "ChatCommandTest");
  }

  private ProcessBuilder asNobody(String... command) {
    ProcessBuilder process =
        new ProcessBuilder("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups");
    process.command().addAll(List.of(command));
    process.environment().keySet().removeIf(name -> name.startsWith("XDG_"));
    process.environment().put("HOME", home.toString());
    return process;
  }

  private static void copy(Path source, Path target) throws IOException {
    Files.createDirectories(target.getParent());
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
  }

  /// Runs the tests, prints their classes and the failures, and exits with 1 if any has failed.
  static final class Runner {

    private Runner() {}

    public static void main(String[] args) {
      var launcher = LauncherFactory.create();
      var plan =
          launcher.discover(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(
                      DiscoverySelectors.selectPackage("dev.parley.cli"),
                      DiscoverySelectors.selectPackage("dev.parley.system"))
                  .filters(ClassNameFilter.includeClassNamePatterns(REPEATED))
                  .build());
      var listener = new SummaryGeneratingListener();
      launcher.execute(plan, listener);

      PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
      for (var engine : plan.getRoots()) {
        plan.getChildren(engine).forEach(tests -> out.println(tests.getDisplayName()));
      }
      listener.getSummary().printTo(out);
      listener.getSummary().printFailuresTo(out);
      System.exit(listener.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
    }
  }
}

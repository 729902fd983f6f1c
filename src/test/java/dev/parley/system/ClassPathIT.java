package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.Parley;
import dev.parley.system.fixtures.Jar;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Parley on the class path of another program.
@Tag("slow")
class ClassPathIT {

  private static final Path LIBRARY = Jar.FILE.resolveSibling("parley-classes.jar");

  @TempDir private Path directory;

  /// A program that logs two lines.
  static final class Program {

    public static void main(String[] args) {
      Logger log = LoggerFactory.getLogger("program");
      log.info("an info");
      log.warn("a warning");
    }
  }

  @Test
  void the_library_has_no_files_or_services_outside_its_own_package() throws IOException {
    try (JarFile jar = new JarFile(LIBRARY.toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName))
          .filteredOn(name -> !name.endsWith("/") && !name.startsWith("dev/parley/"))
          .allMatch(name -> name.matches("META-INF/([^/]+|(maven|services)/dev\\.parley.*)"));
    }
  }

  @Test
  void the_library_knows_its_version_without_a_manifest() {
    assertThat(Parley.version()).matches("\\d+\\.\\d+\\.\\d+.*");
  }

  @Test
  void the_fat_jar_keeps_the_logging_configuration_of_the_program() throws Exception {
    Files.writeString(
        directory.resolve("logback.xml"),
        """
        <configuration>
          <appender name="FILE" class="ch.qos.logback.core.FileAppender">
            <file>program.log</file>
            <encoder><pattern>%msg%n</pattern></encoder>
          </appender>
          <root level="INFO"><appender-ref ref="FILE"/></root>
        </configuration>
        """);

    assertThat(outputOfProgram()).isEmpty();
    assertThat(directory.resolve("program.log")).hasContent("an info\na warning");
  }

  @Test
  void the_fat_jar_logs_only_warnings_for_a_program_without_a_configuration() throws Exception {
    assertThat(outputOfProgram()).contains("a warning").doesNotContain("an info");
  }

  /// Runs a copy of the program, away from the logging configuration of the tests.
  private String outputOfProgram() throws Exception {
    String name = Program.class.getName().replace('.', '/') + ".class";
    Files.createDirectories(directory.resolve(name).getParent());
    Files.copy(Path.of(Program.class.getResource("/" + name).toURI()), directory.resolve(name));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String path = Jar.FILE.toAbsolutePath() + File.pathSeparator + directory;
    ProcessBuilder builder =
        new ProcessBuilder(List.of(java, "-cp", path, Program.class.getName()));
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    Process process = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}

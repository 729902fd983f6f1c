package dev.parley.cli;

import dev.parley.Programs;
import dev.parley.node.Parley;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A copy of a Maven project that depends on this build of Parley, as an embedder's would. */
final class HostProject {

  private final Path directory;
  private final Path repository;

  HostProject(Path source, Path directory) throws Exception {
    this.directory = directory;
    this.repository = directory.resolve("repository");
    copy(source);
    install();
  }

  void maven(String... args) throws IOException, InterruptedException {
    ProcessBuilder maven =
        new ProcessBuilder("mvn", "-B", "-ntp", "-q", "-Dmaven.repo.local=" + repository);
    maven.command().addAll(List.of(args));
    maven.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
    Programs.run(maven.directory(directory.toFile()));
  }

  /** Starts Java in the project's directory. */
  JarTalker java(String... args) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of(args));
    return new JarTalker(new ProcessBuilder(command).directory(directory.toFile()), directory);
  }

  private void copy(Path source) throws IOException {
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.filter(Files::isRegularFile).map(source::relativize).toList()) {
        if (!file.toString().contains("target")) {
          Files.createDirectories(directory.resolve(file).getParent());
          Files.copy(source.resolve(file), directory.resolve(file));
        }
      }
    }
  }

  /**
   * Makes a local repository with this build of Parley. All else in it is linked to the user's,
   * which saves the downloads and keeps any Parley that is installed there.
   */
  private void install() throws Exception {
    Path vertxJar =
        Path.of(Vertx.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path users = vertxJar.resolve("../../../../..").normalize();
    String version = Parley.version();
    Path parley = Files.createDirectories(repository.resolve("dev/parley/parley/" + version));
    Files.copy(Path.of("pom.xml"), parley.resolve("parley-" + version + ".pom"));
    Files.copy(
        Jar.FILE.resolveSibling("parley-classes.jar"),
        parley.resolve("parley-" + version + ".jar"));
    try (Stream<Path> groups = Files.list(users)) {
      for (Path group : groups.filter(one -> !one.endsWith("dev")).toList()) {
        Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
      }
    }
  }
}

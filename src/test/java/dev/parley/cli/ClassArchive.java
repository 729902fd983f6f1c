package dev.parley.cli;

import static dev.parley.Wait.await;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.parley.Programs;
import dev.parley.Wait;
import dev.parley.client.WriteConcern;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * A class data sharing archive of the jar. Creating it pays off only in long test runs, which start
 * hundreds of processes.
 */
final class ClassArchive {

  private static final Path FILE =
      Jar.FILE.toAbsolutePath().resolveSibling("class-archive").resolve("parley.jsa");

  private ClassArchive() {}

  /** Creates the archive, unless it is up to date. */
  public static void main(String[] args) throws Exception {
    if (isUpToDate()) {
      return;
    }
    Path directory = Files.createTempDirectory(Files.createDirectories(FILE.getParent()), "run");
    Path classes = Training.run(directory);
    List<String> flags =
        List.of(
            "-Xshare:dump", "-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + FILE);
    Programs.run(Jar.withFlags(flags, directory, Map.of()));
  }

  /** Returns the JVM flags that load the archive, or none if it is missing or outdated. */
  static List<String> flags() {
    if (!isUpToDate()) {
      return List.of();
    }
    // At a fixed address, the archive is used without copying and adjusting it.
    return List.of(
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:ArchiveRelocationMode=0",
        "-XX:SharedArchiveFile=" + FILE);
  }

  private static boolean isUpToDate() {
    return FILE.toFile().lastModified() > Jar.FILE.toFile().lastModified();
  }

  /** Runs two nodes and a client, and lists the classes that they load. */
  private static final class Training {

    private final Path directory;
    private final List<Path> lists = new ArrayList<>();

    private Training(Path directory) {
      this.directory = directory;
    }

    static Path run(Path directory) throws Exception {
      Training training = new Training(directory);
      training.talk();
      List<String> classes = new ArrayList<>();
      for (Path list : training.lists) {
        // A line that is twice in one list stays twice: it stands for two lambdas of the same type.
        Map<String, Long> known = classes.stream().collect(groupingBy(line -> line, counting()));
        read(list).filter(line -> known.merge(line, -1L, Long::sum) < 0).forEach(classes::add);
      }
      return Files.write(directory.resolve("classes"), classes);
    }

    private static Stream<String> read(Path list) throws IOException {
      return Files.readAllLines(list).stream()
          // As in the launcher: these lines would keep the command line parser out of the archive.
          .filter(line -> !line.matches("@(cp |.*picocli).*"))
          // Newer Javas number the classes of each list.
          .map(line -> line.replaceFirst(" id: .*", ""));
    }

    private void talk() throws Exception {
      Vertx vertx = Vertx.vertx();
      String node = "node --http 127.0.0.1:0 --data ";
      try (JarNode first = new JarNode(command(node + "first"));
          JarNode second = new JarNode(command(node + "second --bootstrap " + first.address()))) {
        Programs.run(command("key new --light --key key.json"));
        Programs.run(command("chat name Ann --key key.json --node " + first.url()));
        Writing writing = new Writing(vertx, WriteConcern.COMMITTED, 1, new CountDownLatch(1));
        await(writing.until(first.url(), 1), Wait.LONG);
        await().until(() -> writing.missingOn(second.url()).isEmpty());
        first.terminate();
        second.terminate();
      } finally {
        await(vertx.close());
      }
    }

    private ProcessBuilder command(String words) {
      Path list = directory.resolve("classes-" + lists.size());
      lists.add(list);
      List<String> flags = List.of("-XX:DumpLoadedClassList=" + list);
      return Jar.withFlags(flags, directory, Map.of("PARLEY_PASSPHRASE", "x"), words.split(" "));
    }
  }
}

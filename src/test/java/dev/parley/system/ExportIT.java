package dev.parley.system;

import static dev.parley.Wait.await;
import static dev.parley.cli.node.DataCommands.digests;
import static dev.parley.cli.node.DataCommands.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.Programs;
import dev.parley.cli.InProcessCli;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.export.SampleRecords;
import dev.parley.system.fixtures.DataDirectoryChecks;
import dev.parley.system.fixtures.Jar;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Export, import and backup in processes that are killed, or that root runs.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class ExportIT {

  private static final int RECORDS = 4_000;
  private static final String NOBODY = "65534";
  private static final String JAVA = System.getProperty("java.home") + "/bin/java";

  @TempDir private static Path directory;

  private static Path file;
  private static Path complete;

  @BeforeAll
  static void export() throws IOException {
    byte[] lines = SampleRecords.file(null, new SampleRecords().messages(RECORDS));
    file = Files.write(directory.resolve("export.jsonl"), lines);
    complete = directory.resolve("complete");
    succeeds("import", complete, "--from", file);
  }

  /// Lets an import read all but the end of the file, which is more than its buffers hold.
  private static Process importMost(ProcessBuilder command) throws IOException {
    Process process = command.redirectError(Redirect.INHERIT).start();
    byte[] lines = Files.readAllBytes(file);
    process.getOutputStream().write(lines, 0, lines.length - 1_000);
    process.getOutputStream().flush();
    return process;
  }

  /// Does not close the process's input, which would end the import.
  private static void kill(Process process) throws InterruptedException {
    List<ProcessHandle> children = process.descendants().toList();
    process.toHandle().destroyForcibly();
    process.waitFor();
    children.forEach(child -> child.onExit().join());
  }

  @Test
  void an_import_that_is_killed_is_finished_by_the_next_one() throws Exception {
    Path data = directory.resolve("killed");
    kill(importMost(Jar.process(directory, Map.of(), "import", "--data", data.toString())));

    DataDirectoryChecks.assertSound(data);
    assertThat(succeeds("import", data, "--from", file)).doesNotContain("new=0", "known=0");
    assertThat(digests(data)).isEqualTo(digests(complete));
  }

  @Test
  void an_export_that_is_killed_changes_nothing_and_is_noticed() throws Exception {
    List<String> before = files(complete, "lastModifiedTime");
    Process export = Jar.process(directory, Map.of(), "export", "--data=" + complete).start();
    Path part = Files.write(directory.resolve("part"), export.getInputStream().readNBytes(100_000));
    kill(export);

    assertThat(files(complete, "lastModifiedTime")).isEqualTo(before);
    assertThat(
            new InProcessCli()
                .run("import", "--data=" + directory.resolve("cut"), "--from=" + part)
                .err())
        .contains("truncated");
  }

  /// The node's process reads files of its database for a backup, which ends its locks on them.
  @Test
  void import_and_compact_find_a_running_node_after_it_has_made_a_backup(Vertx vertx)
      throws Exception {
    Path data = directory.resolve("running");
    Parley node = await(Parley.create(vertx, TestNetwork.options(data)));
    try {
      succeeds("backup", data, "--to", directory.resolve("backups-of-running"));

      assertThat(inOwnProcess("import", "--data=" + data, "--from=" + file)).contains("refused=0");
      assertThat(inOwnProcess("compact", "--data=" + data)).contains("freed ");
    } finally {
      await(node.close());
    }
  }

  private static String inOwnProcess(String... words) throws Exception {
    return Programs.run(Jar.process(directory, Map.of(), words));
  }

  @Test
  void root_leaves_only_files_of_the_owner_also_when_it_is_killed() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can do this");
    Programs.assumeInstalled("setpriv");
    ProcessBuilder trial = new ProcessBuilder("setpriv", "--reuid", NOBODY, "test", "-x", JAVA);
    assumeTrue(trial.start().waitFor() == 0, "only root can run this Java");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    Files.copy(Jar.FILE, directory.resolve("parley.jar"));
    Path data = Files.createDirectory(directory.resolve("data"));
    Programs.run(new ProcessBuilder("chown", NOBODY + ":" + NOBODY, data.toString()));

    kill(importMost(asRoot("import")));
    succeeds("verify", data);
    succeeds("export", data);
    digests(data);
    assertThat(files(data, "unix:uid")).allMatch(line -> line.endsWith(" " + NOBODY));

    assertThat(Programs.run(asRoot("import", "--from", "export.jsonl", "--json"))).contains("new");
    assertThat(Programs.run(asRoot("compact"))).contains("freed");
    assertThat(digests(data)).isEqualTo(digests(complete));
    assertThat(files(data, "unix:uid")).allMatch(line -> line.endsWith(" " + NOBODY));

    HostKeyFile.loadOrCreate(data.resolve("node.key"), KeyType.SECP256K1, new SecureRandom());
    Path backups = Files.createDirectory(directory.resolve("backups"));
    Programs.run(
        new ProcessBuilder("chown", NOBODY, "backups", "data/node.key")
            .directory(directory.toFile()));
    assertThat(Programs.run(asRoot("backup", "--to", "backups/new"))).contains("Made and verified");
    assertThat(files(backups, "unix:uid")).allMatch(line -> line.endsWith(" " + NOBODY));

    // Only root can read these settings, and their path is relative to root's working directory.
    Path settings =
        Files.writeString(
            directory.resolve("node.toml"), "[backup]\ndirectory = 'backups/new'\nkeep = 1");
    Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-------"));
    ProcessBuilder bySettings = asRoot("backup");
    bySettings.environment().put("PARLEY_CONFIG", settings.toString());
    assertThat(Programs.run(bySettings)).contains("Deleted the old").doesNotContain("mistake");
    assertThat(files(backups, "unix:uid")).allMatch(line -> line.endsWith(" " + NOBODY));

    Path ofRoot = Files.createDirectory(directory.resolve("of-root"));
    Files.createSymbolicLink(backups.resolve("bait"), ofRoot);
    assertThat(asRoot("backup", "--to", "backups/bait").start().waitFor()).isOne();
    assertThat(ofRoot).isEmptyDirectory();
  }

  private static ProcessBuilder asRoot(String... words) {
    ProcessBuilder command = new ProcessBuilder(JAVA, "-XX:+UseSerialGC", "-jar", "parley.jar");
    command.command().addAll(List.of(words));
    return command.directory(directory.toFile());
  }

  /// All paths below a directory, each with one attribute.
  private static List<String> files(Path root, String attribute) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path one : files.sorted().toList()) {
        lines.add(one + " " + Files.getAttribute(one, attribute));
      }
    }
    return lines;
  }
}

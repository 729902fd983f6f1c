package dev.parley.node.backup;

import static dev.parley.node.backup.SampleNode.digestOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.CannotStartException;
import dev.parley.node.config.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Scanner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Another process backs up or restores, hangs in the middle, and is killed.
@Tag("slow")
class KilledBackupTest {

  @TempDir private Path directory;

  private SampleNode node;
  private BackupJob job;
  private Backup first;
  private Process process;

  public static void main(String[] arguments) {
    Path data = Path.of(arguments[1]);
    Path target = Path.of(arguments[2]);
    BackupProgress hang =
        (done, total) -> {
          if (done > total / 3) {
            System.out.println("hanging");
            new Scanner(System.in, UTF_8).hasNext();
          }
        };
    if (arguments[0].equals("backup")) {
      SampleNode.job(data, target).run(1, hang);
    } else {
      Restore.run(new BackupDirectory(target).backups().getFirst(), null, data, hang);
    }
  }

  @BeforeEach
  void backUp() throws IOException {
    node = new SampleNode(directory.resolve("data"));
    node.writeTable(100);
    job = SampleNode.job(node.data, directory.resolve("backups"));
    job.createTarget();
    first = job.run(1, BackupProgress.NONE).backup();
  }

  @AfterEach
  void stop() {
    if (process != null) {
      process.destroyForcibly();
    }
    node.close();
  }

  private void startHanging(String command, Path data) throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                KilledBackupTest.class.getName(),
                command,
                data.toString(),
                job.target().path().toString())
            .redirectErrorStream(true)
            .start();
    assertThat(process.inputReader().lines().anyMatch("hanging"::equals)).isTrue();
  }

  @Test
  void a_killed_backup_harms_nothing_and_the_next_one_cleans_up() throws Exception {
    node.writeTable(300);
    long before = new RecoveryNotes(node.data).read(Instant.now()).backupMs();
    startHanging("backup", node.data);
    assertThatThrownBy(() -> job.run(1, BackupProgress.NONE))
        .isInstanceOf(BackupException.Busy.class);
    node.writeTable(10);

    process.destroyForcibly().waitFor();

    assertThat(job.target().unfinished()).isNotEmptyDirectory();
    assertThat(job.target().backups()).containsExactly(first);
    assertThat(new BackupCheck().problems(first, BackupProgress.NONE)).isEmpty();
    assertThat(new RecoveryNotes(node.data).read(Instant.now()).backupMs()).isEqualTo(before);
    assertThat(Directories.list(node.data))
        .extracting(path -> path.getFileName().toString())
        .containsExactly("db", RecoveryNotes.LAST_BACKUP, "node.key");

    Restore.run(
        job.run(1, BackupProgress.NONE).backup(),
        null,
        directory.resolve("new"),
        BackupProgress.NONE);
    assertThat(digestOf(directory.resolve("new"))).isEqualTo(node.digest());
    assertThat(job.target().unfinished()).doesNotExist();
  }

  @Test
  void no_node_starts_after_a_killed_restore_until_it_is_repeated() throws Exception {
    Path restored = Files.createDirectory(directory.resolve("new"));
    startHanging("restore", restored);
    assertThatThrownBy(() -> Restore.run(first, null, restored, BackupProgress.NONE))
        .hasMessageContaining("another restore");

    process.destroyForcibly().waitFor();

    assertThatThrownBy(() -> NodeFiles.requireDirectory(restored))
        .isInstanceOf(CannotStartException.class)
        .hasMessageContaining("parley restore");
    Restore.run(first, null, restored, BackupProgress.NONE);
    NodeFiles.requireDirectory(restored);
    assertThat(digestOf(restored)).isEqualTo(node.digest());
  }
}

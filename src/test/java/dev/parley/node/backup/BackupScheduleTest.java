package dev.parley.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Warning;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.db.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupScheduleTest {

  @TempDir private Path directory;

  private final Warnings warnings = new Warnings();
  private Instant now = Instant.parse("2026-03-01T02:00:00Z");
  private SampleNode node;
  private Path target;
  private NodeOptions options;

  @BeforeEach
  void start() throws IOException {
    node = new SampleNode(directory.resolve("data"));
    node.writeTable(10);
    target = Files.createDirectory(directory.resolve("backups"));
    options =
        withMinFree(NodeOptions.at(node.data), 0)
            .withBackup(new BackupOptions(target, Duration.ofHours(24), 2))
            .withClock(() -> now);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static NodeOptions withMinFree(NodeOptions options, long bytes) {
    return options.withStore(OptionsEditor.with(options.store(), "minFreeDiskBytes", bytes));
  }

  private List<Integer> numbers() {
    return new BackupDirectory(target).backups().stream().map(Backup::number).toList();
  }

  private List<String> warned() {
    return warnings.with(node.store.database.damage()).stream().map(Warning::detail).toList();
  }

  private void restartAfter(Duration time) {
    now = now.plus(time);
    new BackupSchedule(options, warnings, () -> false).check();
  }

  @Test
  void restarts_neither_skip_nor_repeat_a_backup() {
    restartAfter(Duration.ZERO);
    restartAfter(Duration.ofHours(23));
    assertThat(numbers()).containsExactly(1);

    restartAfter(Duration.ofHours(1));
    restartAfter(Duration.ofDays(5));
    assertThat(numbers()).containsExactly(2, 3);
    assertThat(new RecoveryNotes(node.data).read(now).backupMs()).isEqualTo(now.toEpochMilli());
  }

  @Test
  void changes_of_the_roster_are_backed_up_and_push_out_no_regular_backup() {
    restartAfter(Duration.ZERO);
    restartAfter(Duration.ofDays(1));
    BackupSchedule schedule = new BackupSchedule(options, warnings, () -> false);
    for (int hour = 0; hour < 3; hour++) {
      now = now.plus(Duration.ofHours(1));
      schedule.rosterChanged();
      schedule.check();
      schedule.check();
    }
    assertThat(numbers()).containsExactly(1, 2, 5);

    restartAfter(Duration.ofHours(21));
    assertThat(numbers()).containsExactly(2, 6);
  }

  @Test
  void a_change_of_the_roster_stays_due_after_a_failure() throws IOException {
    BackupSchedule schedule = new BackupSchedule(options, warnings, () -> false);
    schedule.check();
    Path key = options.keyFile();
    Path away = Files.move(key, directory.resolve("away"));
    schedule.rosterChanged();
    schedule.check();
    assertThat(warned()).hasSize(1);

    Files.move(away, key);
    now = now.plus(Duration.ofMinutes(15));
    schedule.check();
    assertThat(numbers()).containsExactly(1, 2);
    assertThat(warned()).isEmpty();
  }

  @Test
  void a_deleted_backup_is_not_reported_and_is_made_again() throws IOException {
    BackupSchedule schedule = new BackupSchedule(options, warnings, () -> false);
    RecoveryNotes notes = new RecoveryNotes(node.data);
    schedule.check();
    Directories.delete(new BackupDirectory(target).backups().getFirst().folder());
    assertThat(notes.read(now).backupMs()).isZero();

    now = now.plus(Duration.ofMinutes(1));
    schedule.check();
    assertThat(notes.read(now).backupMs()).isEqualTo(now.toEpochMilli());
    assertThat(notes.read(now).copyMs()).isZero();
  }

  @Test
  void a_node_that_waits_for_its_records_makes_no_backup() {
    new BackupSchedule(options, warnings, () -> true).check();
    assertThat(numbers()).isEmpty();
  }

  @Test
  void a_backup_from_the_future_does_not_stop_the_schedule() {
    restartAfter(Duration.ofDays(1_000));
    restartAfter(Duration.ofDays(-1_000));
    restartAfter(Duration.ofHours(1));

    assertThat(numbers()).containsExactly(1, 2);
  }

  @Test
  void a_missing_disk_is_a_warning_until_a_later_attempt_succeeds() throws IOException {
    Files.delete(target);
    BackupSchedule schedule = new BackupSchedule(options, warnings, () -> false);
    schedule.check();
    assertThat(warned()).singleElement().asString().contains("there is no directory " + target);

    Files.createDirectory(target);
    schedule.check();
    assertThat(numbers()).isEmpty();

    now = now.plus(Duration.ofMinutes(15));
    schedule.check();
    assertThat(numbers()).containsExactly(1);
    assertThat(warned()).isEmpty();
  }

  @Test
  void a_backup_does_not_take_the_space_that_the_node_needs() {
    restartAfter(Duration.ZERO);
    options = withMinFree(options, 1L << 58);
    restartAfter(Duration.ofDays(1));

    assertThat(warned()).singleElement().asString().contains("not enough space", "the node needs");
    assertThat(numbers()).containsExactly(1);
    assertThat(new BackupDirectory(target).unfinished()).doesNotExist();
  }
}

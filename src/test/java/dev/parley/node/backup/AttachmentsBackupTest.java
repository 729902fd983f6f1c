package dev.parley.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.backup.BackupJob.Result;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.files.FakeLiveness;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FileStore;
import dev.parley.node.files.SampleFile;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The files of users in backups.
class AttachmentsBackupTest {

  private final FakeLiveness records = new FakeLiveness();
  private final SampleFile small = records.add(SampleFile.of(RecordFactory.user(1), 1_000, 1));
  private final SampleFile large =
      records.add(SampleFile.of(RecordFactory.user(1), SampleFile.THREE_PIECES, 2));

  @TempDir private Path directory;
  private SampleNode node;
  private FileStore files;
  private BackupJob job;

  @BeforeEach
  void start() throws IOException {
    node = new SampleNode(directory.resolve("data"));
    files = records.storeIn(FileDirectory.in(node.data));
    small.putInto(files, 0);
    large.putInto(files, 2);
    job = SampleNode.job(node.data, directory.resolve("backups"));
    job.createTarget();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Result backUp() {
    return job.run(BackupOptions.KEEP_AS_BEFORE, BackupProgress.NONE);
  }

  private static FileDirectory filesOf(Result result) {
    return FileDirectory.in(Backup.data(result.backup().folder()));
  }

  private static List<String> problems(Result result) {
    return new BackupCheck().problems(result.backup(), BackupProgress.NONE);
  }

  private FileStore restore(Result result) {
    Restore.run(result.backup(), null, directory.resolve("restored"), BackupProgress.NONE);
    return records.storeIn(FileDirectory.in(directory.resolve("restored")));
  }

  @Test
  void a_restore_has_all_pieces_and_an_upload_can_go_on() throws IOException {
    FileStore restored = restore(backUp());

    assertThat(restored.read(small.live(), 0)).isEqualTo(small.piece(0));
    assertThat(restored.state(large.live()).missing().stream()).containsExactly(0, 1);
    large.putInto(restored, 0, 1);
    assertThat(restored.read(large.live(), 2)).isEqualTo(large.piece(2));
  }

  @Test
  void the_next_backup_copies_only_files_that_have_grown() throws IOException {
    Result first = backUp();
    large.putInto(files, 0);

    Result second = backUp();

    assertThat(
            Files.isSameFile(filesOf(first).file(small.ref()), filesOf(second).file(small.ref())))
        .isTrue();
    assertThat(second.manifest().attachments().bytes()).isEqualTo(Pieces.PIECE_BYTES + 2_000);
    assertThat(problems(first)).isEmpty();
    assertThat(problems(second)).isEmpty();
  }

  @Test
  void damage_in_a_backup_is_found_and_neither_restored_nor_shared() throws IOException {
    Result first = backUp();
    small.damage(filesOf(first), 0);
    Files.delete(filesOf(first).file(large.ref()));

    assertThat(problems(first))
        .hasSize(2)
        .anyMatch(problem -> problem.endsWith("piece 0 is damaged"))
        .anyMatch(problem -> problem.endsWith("is missing"));
    assertThatThrownBy(() -> restore(first)).isInstanceOf(BackupException.Damaged.class);
    assertThat(directory.resolve("restored")).isEmptyDirectory();
    assertThat(problems(backUp())).isEmpty();
  }

  @Test
  void a_damaged_piece_of_the_node_is_left_out_with_a_note() throws IOException {
    files.sync();
    small.damage(FileDirectory.in(node.data), 0);

    Result result = backUp();

    assertThat(result.notes()).anyMatch(note -> note.contains("damaged parts of 1 files"));
    assertThat(restore(result).state(small.live()).complete()).isFalse();
  }

  @Test
  void a_purged_file_is_left_out() throws IOException {
    Path file = FileDirectory.in(node.data).file(small.ref());
    Files.move(file, Path.of(file + ".held"));

    assertThat(SampleFile.allIn(filesOf(backUp()))).hasSize(1);
  }
}

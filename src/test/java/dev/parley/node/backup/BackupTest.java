package dev.parley.node.backup;

import static dev.parley.Wait.await;
import static dev.parley.node.backup.SampleNode.damage;
import static dev.parley.node.backup.SampleNode.digestOf;
import static dev.parley.node.backup.SampleNode.filesIn;
import static dev.parley.node.backup.SampleNode.largestTable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.Programs;
import dev.parley.node.backup.BackupJob.Result;
import dev.parley.node.backup.Manifest.Entry;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.protocol.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupTest {

  @TempDir private Path directory;

  private SampleNode node;
  private Path target;
  private BackupJob job;
  private int restores;

  @BeforeEach
  void start() throws IOException {
    node = new SampleNode(directory.resolve("data"));
    node.writeTable(100);
    node.write();
    target = directory.resolve("backups");
    job = SampleNode.job(node.data, target);
    job.createTarget();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Result backUp() {
    return job.run(BackupOptions.KEEP_AS_BEFORE, BackupProgress.NONE);
  }

  private Path restore(Backup backup) {
    Path restored = directory.resolve("restored-" + restores++);
    Restore.run(backup, null, restored, BackupProgress.NONE);
    return restored;
  }

  private static List<String> problems(Backup backup) {
    return new BackupCheck().problems(backup, BackupProgress.NONE);
  }

  private void create(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(node.data.resolve(name).getParent());
      Files.writeString(node.data.resolve(name), name);
    }
  }

  @Test
  void a_backup_during_writes_flushes_and_compactions_has_a_digest_that_the_store_had() {
    List<Bytes> digests = Collections.synchronizedList(new ArrayList<>(List.of(node.digest())));
    AtomicBoolean isRunning = new AtomicBoolean(true);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 1; isRunning.get(); i++) {
                node.write();
                digests.add(node.digest());
                if (i % 150 == 0) {
                  node.flush();
                }
              }
            },
            task -> new Thread(task).start());
    List<Backup> backups = new ArrayList<>();
    List<Integer> acknowledged = new ArrayList<>();
    try {
      await().until(() -> digests.size() > 200);
      for (int i = 0; i < 5; i++) {
        acknowledged.add(digests.size() - 1);
        backups.add(backUp().backup());
      }
    } finally {
      isRunning.set(false);
      writer.join();
    }

    for (int i = 0; i < backups.size(); i++) {
      Path restored = restore(backups.get(i));
      assertThat(digests.indexOf(digestOf(restored))).isGreaterThanOrEqualTo(acknowledged.get(i));
      Verifier.Summary verified =
          Verifier.verify(NodeOptions.storeIn(restored), _ -> true, (_, _) -> {});
      assertThat(verified.disagreements()).isZero();
    }
  }

  @Test
  void tables_that_are_compacted_away_while_they_are_copied_are_not_missed() {
    node.writeTable(100);
    AtomicBoolean isFirst = new AtomicBoolean(true);
    BackupProgress compactOnce =
        (_, _) -> {
          if (isFirst.getAndSet(false)) {
            node.writeTable(10);
            node.store.database.compact();
          }
        };

    assertThat(digestOf(restore(job.run(1, compactOnce).backup()))).isEqualTo(node.digest());
  }

  @Test
  void an_unfinished_table_and_an_unfinished_write_are_left_out() throws IOException {
    Bytes digest = node.digest();
    node.store.database.kill();
    create("db/999999.sst");
    Path log =
        filesIn(node.data).stream()
            .filter(file -> file.toString().endsWith(".log"))
            .findAny()
            .get();
    Files.write(log, new byte[] {1, 2, 3, 4, 99, 0, 1, 7}, StandardOpenOption.APPEND);

    Result result = backUp();

    assertThat(result.manifest().files()).extracting(Entry::path).doesNotContain("db/999999.sst");
    assertThat(digestOf(restore(result.backup()))).isEqualTo(digest);
    node = new SampleNode(node.data);
  }

  @Test
  void a_second_backup_shares_the_tables_and_survives_the_first() throws IOException {
    Result first = backUp();
    node.write();
    Result second = job.run(1, BackupProgress.NONE);

    assertThat(first.newBytes()).isEqualTo(first.manifest().bytes());
    assertThat(second.newBytes()).isLessThan(Files.size(largestTable(node.data)));
    assertThat(second.deleted()).containsExactly(first.backup().name());
    assertThat(digestOf(restore(second.backup()))).isEqualTo(node.digest());
  }

  @Test
  void the_number_to_keep_is_remembered_and_other_files_stay() throws IOException {
    Files.writeString(target.resolve("notes.txt"), "mine");
    job.run(2, BackupProgress.NONE);
    backUp();
    backUp();

    assertThat(job.target().backups()).extracting(Backup::number).containsExactly(2, 3);
    assertThat(target.resolve("notes.txt")).exists();
  }

  @Test
  void the_newest_backup_is_kept_when_the_clock_was_set_back() {
    backUp();
    InstantSource past = InstantSource.fixed(Instant.parse("2001-01-01T00:00:00Z"));
    Result late =
        new BackupJob(node.data, job.keyFile(), job.target(), 0, past).run(1, BackupProgress.NONE);

    assertThat(job.target().backups()).containsExactly(late.backup());
  }

  @Test
  void unknown_files_are_taken_and_needless_ones_are_not() throws IOException {
    create("root.key", "https/account.pem", "new/feature.bin", "db/NETWORK");
    create("purged/1", "url", "db.damaged-1/x", "db.before-upgrade-1/x", "db.upgrading/x");
    create(".cache/x", ".push.new", "https/.key.new", "some.lock");

    assertThat(backUp().manifest().files())
        .extracting(Entry::path)
        .contains("db/NETWORK")
        .doesNotContain("db/LOCK", "db/LOG")
        .filteredOn(path -> !path.startsWith("db/"))
        .containsExactlyInAnyOrder("node.key", "root.key", "https/account.pem", "new/feature.bin");
  }

  @Test
  void a_second_database_and_a_key_that_lies_elsewhere_are_taken() throws IOException {
    try (SampleNode other = new SampleNode(node.data.resolve("more"))) {
      other.write();
      Path key = Files.move(job.keyFile(), directory.resolve("elsewhere.key"));
      BackupJob withKey = new BackupJob(node.data, key, job.target(), 0, job.clock());

      Path restored = restore(withKey.run(1, BackupProgress.NONE).backup());

      assertThat(digestOf(restored.resolve("more"))).isEqualTo(other.digest());
      assertThat(restored.resolve("node.key")).hasSameBinaryContentAs(key);
    }
  }

  @Test
  void a_database_of_another_format_is_backed_up_and_restored() throws Exception {
    node.store.database.metadata(
        "format".getBytes(StandardCharsets.US_ASCII), new byte[] {0, 0, 0, 3});

    Path restored = restore(backUp().backup());

    assertThatThrownBy(() -> digestOf(restored)).hasMessageContaining("format 3");
  }

  @Test
  void only_the_owner_can_read_a_backup_or_what_is_restored() throws IOException {
    Path restored = restore(backUp().backup());

    try (Stream<Path> all = Stream.concat(Files.walk(target), Files.walk(restored))) {
      for (Path path : all.toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .endsWith("------");
      }
    }
  }

  private UserPrincipal otherUser() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
    return directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("12345");
  }

  @Test
  void root_restores_all_files_for_the_node_and_follows_no_link_to_its_own() throws IOException {
    UserPrincipal user = otherUser();
    Files.setOwner(node.data, user);
    Path secret = Files.writeString(directory.resolve("shadow"), "secret");
    Files.createSymbolicLink(node.data.resolve("bait"), secret);

    Result result = backUp();
    Path restored = restore(result.backup());

    assertThat(result.notes()).singleElement().asString().contains("bait", "another user");
    assertThat(restored.resolve("bait")).doesNotExist();
    assertThat(Files.getOwner(node.data.resolve(RecoveryNotes.LAST_BACKUP))).isEqualTo(user);
    try (Stream<Path> all = Files.walk(restored)) {
      assertThat(all).allSatisfy(path -> assertThat(Files.getOwner(path)).isEqualTo(user));
    }
  }

  @Test
  void the_owner_of_the_directory_cannot_redirect_a_restore_by_root() throws IOException {
    UserPrincipal user = otherUser();
    Backup backup = backUp().backup();
    Path data = Files.setOwner(Files.createDirectory(directory.resolve("theirs")), user);
    Path bait = Files.setOwner(Files.createDirectory(data.resolve("restoring")), user);
    assertThatThrownBy(() -> Restore.run(backup, null, data, BackupProgress.NONE))
        .hasMessageContaining("belongs to another user");
    Files.delete(bait);

    Restore.run(
        backup,
        null,
        data,
        (_, _) ->
            assertThat(data).satisfies(it -> assertThat(Files.getOwner(it)).isNotEqualTo(user)));

    assertThat(Files.getOwner(data)).isEqualTo(user);
    assertThat(Files.getOwner(data.resolve("db/CURRENT"))).isEqualTo(user);
  }

  @Test
  void a_named_pipe_in_a_backup_is_not_waited_for() throws Exception {
    Backup backup = backUp().backup();
    Path key = Backup.data(backup.folder()).resolve("node.key");
    Files.delete(key);
    Programs.assumeInstalled("mkfifo");
    Programs.run(new ProcessBuilder("mkfifo", key.toString()));

    assertThatThrownBy(() -> restore(backup)).hasMessageContaining("node.key: not a regular file");
  }

  @Test
  void a_folder_without_a_manifest_does_not_displace_a_sound_backup() throws IOException {
    backUp();
    backUp();
    Files.delete(Manifest.in(backUp().backup().folder()));

    job.run(2, BackupProgress.NONE);

    assertThat(job.target().backups()).extracting(Backup::number).containsExactly(2, 3, 4);
  }

  @Test
  void each_damaged_file_is_named_and_nothing_is_restored() throws IOException {
    Backup backup = backUp().backup();
    Path empty = Files.createDirectory(directory.resolve("empty"));

    for (Path file : filesIn(backup.folder())) {
      byte[] sound = Files.readAllBytes(file);
      for (int kind = 0; kind < 3; kind++) {
        switch (kind) {
          case 0 -> damage(file);
          case 1 -> Files.write(file, new byte[1]);
          default -> Files.delete(file);
        }
        String name = file.getFileName().toString();
        assertThat(problems(backup)).singleElement().asString().contains(backup.name(), name);
        assertThatThrownBy(() -> Restore.run(backup, null, empty, BackupProgress.NONE))
            .isInstanceOf(BackupException.Damaged.class)
            .hasMessageContaining(name);
        assertThat(empty).isEmptyDirectory();
      }
      Files.write(file, sound);
    }
    assertThat(problems(backup)).isEmpty();
  }

  @Test
  void damage_in_an_old_backup_is_not_passed_on() throws IOException {
    Backup first = backUp().backup();
    damage(largestTable(first.folder()));

    Result second = backUp();

    assertThat(second.notes()).singleElement().asString().contains(first.name(), "is damaged");
    assertThat(problems(second.backup())).isEmpty();
  }

  @Test
  void a_damaged_database_does_not_replace_sound_backups() throws IOException {
    Backup first = backUp().backup();
    damage(largestTable(node.data));

    assertThatThrownBy(() -> job.run(1, BackupProgress.NONE)).hasMessageContaining("parley repair");
    assertThat(job.target().backups()).containsExactly(first);
    assertThat(problems(first)).isEmpty();
    assertThat(job.target().unfinished()).doesNotExist();
  }

  @Test
  void a_database_that_lacks_a_table_or_acknowledged_writes_is_refused() throws IOException {
    Path table = largestTable(node.data);
    Files.move(table, directory.resolve("away"));
    assertThatThrownBy(this::backUp).hasMessageContaining(table.getFileName().toString());
    Files.move(directory.resolve("away"), table);

    for (Path file : filesIn(node.data)) {
      if (file.toString().endsWith(".log")) {
        Files.delete(file);
      }
    }
    assertThatThrownBy(this::backUp).hasMessageContaining("lacks writes");
  }

  @Test
  void a_manifest_cannot_make_a_restore_write_outside_of_the_data_directory() throws IOException {
    for (String path : List.of("../../evil", "/tmp/evil", "db/../../evil", "..\\evil")) {
      Backup forged = Backup.in(target, 9, Instant.EPOCH);
      Directories.delete(forged.folder());
      new Manifest(
              "node",
              Instant.EPOCH,
              "1",
              "",
              1,
              false,
              List.of(new Entry(path, 0, "", 0)),
              Attachments.NONE)
          .write(forged.folder());

      assertThatThrownBy(() -> restore(forged)).hasMessageContaining("outside of the data");
    }
  }

  @Test
  void a_target_of_another_node_or_inside_of_the_data_is_refused() throws IOException {
    backUp();
    try (SampleNode other = new SampleNode(directory.resolve("other"))) {
      assertThatThrownBy(() -> SampleNode.job(other.data, target).run(1, BackupProgress.NONE))
          .hasMessageContaining("backups of another node");
    }
    assertThatThrownBy(SampleNode.job(node.data, node.data.resolve("inside"))::createTarget)
        .hasMessageContaining("inside of the data directory");
    assertThat(job.target().backups()).hasSize(1);
  }

  @Test
  void a_restore_takes_an_empty_mount_point_and_refuses_any_other_directory() throws IOException {
    Backup backup = backUp().backup();
    Path mounted = Files.createDirectories(directory.resolve("disk/lost+found")).getParent();
    Restore.run(backup, null, mounted, BackupProgress.NONE);
    assertThat(digestOf(mounted)).isEqualTo(node.digest());

    List<Path> before = filesIn(node.data);
    assertThatThrownBy(() -> Restore.run(backup, null, node.data, BackupProgress.NONE))
        .hasMessageContaining("is not empty");
    assertThat(filesIn(node.data)).isEqualTo(before);
  }
}

package dev.parley.node.store.db;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.OwnJvm;
import dev.parley.node.store.db.DatabaseLayout.Family;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/// Upgrades of a small made-up database. Its migrations go wrong if they run twice.
@OwnJvm("it damages a database, and an error in RocksDB ends the JVM")
class UpgradeTest {

  private record Named(String name, int ordinal, int prefixLength) implements Family {}

  private static final Family FRUIT = new Named("fruit", 0, 0);
  private static final Family RETIRED = new Named("retired", 1, 0);
  private static final Family BY_COLOUR = new Named("by_colour", 1, 2);

  private static final Migration SHOUT =
      new Migration(
          1,
          "add an exclamation mark",
          rows ->
              rows.forEach("fruit", (key, old) -> rows.put("fruit", key, bytes(text(old) + "!"))));

  private static final Migration INDEX =
      new Migration(
          2,
          "index by colour",
          rows -> rows.forEach("fruit", (key, colour) -> rows.put("by_colour", colour, key)));

  private static final DatabaseLayout FIRST = new DatabaseLayout(1, List.of(FRUIT, RETIRED));
  private static final DatabaseLayout NEWEST = newest(INDEX.step());

  @TempDir Path data;

  private Path directory;

  private static DatabaseLayout newest(Migration.Step last) {
    return new DatabaseLayout(
        3, List.of(FRUIT, BY_COLOUR), List.of(SHOUT, new Migration(2, INDEX.purpose(), last)));
  }

  @BeforeEach
  void createInFirstFormat() throws RocksDBException {
    directory = data.resolve("db");
    try (Database database = open(FIRST)) {
      put(database, FRUIT, "apple", "red");
      put(database, RETIRED, "junk", "");
    }
  }

  @Test
  void an_old_database_goes_through_each_migration_once() {
    assertUpgraded();
    assertUpgraded();
    assertThat(names()).containsExactly("db", "db.before-upgrade-1");
  }

  @Test
  void a_format_in_between_needs_only_the_later_migrations() {
    open(new DatabaseLayout(2, List.of(FRUIT), List.of(SHOUT))).close();
    assertUpgraded();
  }

  @Test
  void the_previous_version_can_use_the_kept_database_and_refuses_the_new_one() {
    assertUpgraded();
    assertThatThrownBy(() -> open(FIRST)).hasMessageContaining("A newer version wrote it");
    directory = data.resolve("db.before-upgrade-1");
    assertUnchanged();
  }

  @Test
  void the_kept_database_is_deleted_after_a_week() {
    assertUpgraded();
    Upgrade.deleteOldDatabases(directory, Instant.now().plus(Duration.ofDays(6)));
    assertThat(names()).hasSize(2);
    Upgrade.deleteOldDatabases(directory, Instant.now().plus(Duration.ofDays(8)));
    assertThat(names()).containsExactly("db");
    assertUpgraded();
  }

  @Test
  void writes_that_are_only_in_the_log_are_migrated() throws RocksDBException {
    Database killed = open(FIRST);
    put(killed, FRUIT, "lime", "green");
    killed.kill();
    try (Database database = open(NEWEST)) {
      assertThat(rows(database, BY_COLOUR)).containsEntry("green!", "lime");
      assertThat(database.damage().isComplete()).isTrue();
    }
  }

  @Test
  void writes_that_the_log_has_lost_are_still_reported() throws Exception {
    Database killed = open(FIRST);
    put(killed, FRUIT, "lime", "green");
    killed.kill();
    for (Path log : DatabaseFiles.of(directory, DatabaseFiles.LOG)) {
      Files.write(log, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
    }
    try (Database database = open(NEWEST)) {
      assertThat(database.damage().isComplete()).isFalse();
    }
  }

  @Test
  void a_migration_that_fails_leaves_nothing_behind() {
    DatabaseLayout failing =
        newest(_ -> {
          throw new RocksDBException("No space left on device");
        });
    assertThatThrownBy(() -> open(failing))
        .hasMessageContaining("from format 1: No space left on device. It is unchanged");
    assertThat(names()).containsExactly("db");
    assertUnchanged();
    assertUpgraded();
  }

  @Test
  void a_process_that_is_killed_in_a_migration_harms_nothing() throws Exception {
    Process process = startHangingUpgrade();
    try (BufferedReader out = process.inputReader()) {
      assertThat(out.lines().anyMatch("hanging"::equals)).isTrue();
      assertThatThrownBy(() -> open(NEWEST)).hasMessageContaining("another process uses");
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThat(names()).contains("db.upgrading");
    assertUnchanged();
    assertUpgraded();
    assertThat(names()).doesNotContain("db.upgrading");
  }

  private Process startHangingUpgrade() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            UpgradeTest.class.getName(),
            directory.toString())
        .redirectErrorStream(true)
        .start();
  }

  /// Upgrades a database, and hangs in the second migration until the test ends.
  public static void main(String[] arguments) {
    Migration.Step hang =
        rows -> {
          // More than the write buffers hold, so that the first migration's rows reach the disk.
          for (int i = 0; i < 40; i++) {
            rows.put("fruit", bytes("junk " + i), new byte[1 << 20]);
          }
          System.out.println("hanging");
          new Scanner(System.in, UTF_8).hasNext();
          Runtime.getRuntime().halt(1);
        };
    Database.open(StoreOptions.at(Path.of(arguments[0])), newest(hang));
  }

  @Test
  void a_kill_between_the_two_renames_is_finished_at_the_next_start() throws IOException {
    assertUpgraded();
    Files.move(directory, data.resolve("db.upgraded"));
    assertThat(Repair.isPossible(directory)).isTrue();
    assertUpgraded();
  }

  @Test
  void so_it_is_when_the_database_is_behind_a_link() throws IOException {
    Path disk = Files.createDirectory(data.resolve("disk"));
    Files.createSymbolicLink(directory, Files.move(directory, disk.resolve("rocks")));
    assertUpgraded();
    Files.move(disk.resolve("rocks"), disk.resolve("rocks.upgraded"));
    assertUpgraded();
    assertThat(directory).isSymbolicLink();
  }

  @Test
  void what_the_previous_version_wrote_after_an_interrupted_upgrade_is_not_lost() throws Exception {
    assertUpgraded();
    Files.move(directory, data.resolve("db.upgraded"));
    Files.move(data.resolve("db.before-upgrade-1"), directory);
    try (Database database = open(FIRST)) {
      put(database, FRUIT, "lime", "green");
    }
    try (Database database = open(NEWEST)) {
      assertThat(rows(database, FRUIT)).containsEntry("lime", "green!");
    }
  }

  @Test
  void a_database_with_a_missing_table_is_not_upgraded() throws IOException {
    Files.delete(DatabaseFiles.of(directory, DatabaseFiles.TABLE).get(1));
    assertThatThrownBy(() -> open(NEWEST)).hasMessageContaining("is missing");
    assertThat(names()).containsExactly("db");
  }

  @Test
  void a_repair_does_not_misread_an_old_format() throws IOException {
    Files.delete(directory.resolve("CURRENT"));
    assertThatThrownBy(
            () -> Repair.database(StoreOptions.at(directory), NEWEST, null, false, _ -> {}))
        .hasMessageContaining("has format 1, and this version repairs only format 3");
  }

  @Test
  void a_reader_upgrades_nothing_and_says_what_to_do() {
    assertThatThrownBy(() -> Database.openReadOnly(StoreOptions.at(directory), NEWEST))
        .hasMessageContaining("Start the node with this version first");
    assertUnchanged();
  }

  @Test
  void a_gap_in_the_migrations_is_refused() {
    assertThatThrownBy(() -> new DatabaseLayout(3, List.of(FRUIT), List.of(SHOUT)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private void assertUpgraded() {
    try (Database database = open(NEWEST)) {
      assertThat(rows(database, FRUIT)).isEqualTo(Map.of("apple", "red!"));
      assertThat(rows(database, BY_COLOUR)).isEqualTo(Map.of("red!", "apple"));
      assertThat(database.damage().isComplete()).isTrue();
    }
  }

  private void assertUnchanged() {
    try (Database database = open(FIRST)) {
      assertThat(rows(database, FRUIT)).isEqualTo(Map.of("apple", "red"));
      assertThat(rows(database, RETIRED)).containsOnlyKeys("junk");
    }
  }

  private Database open(DatabaseLayout layout) {
    return Database.open(StoreOptions.at(directory), layout);
  }

  /// The databases in the data directory.
  private List<String> names() {
    return Stream.of(data.toFile().list()).filter(name -> name.startsWith("db")).sorted().toList();
  }

  private static void put(Database database, Family family, String key, String value)
      throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(database.handle(family), bytes(key), bytes(value));
      database.write(batch, 0);
    }
  }

  private static Map<String, String> rows(Database database, Family family) {
    Map<String, String> found = new TreeMap<>();
    try (RocksIterator rows = database.scan(family)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        found.put(text(rows.key()), text(rows.value()));
      }
    }
    return found;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, UTF_8);
  }
}

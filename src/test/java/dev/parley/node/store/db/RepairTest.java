package dev.parley.node.store.db;

import static dev.parley.node.store.RecordFactory.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.OwnJvm;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.DamagedFiles;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.protocol.records.Domain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@OwnJvm("it damages a database, and an error in RocksDB ends the JVM")
@ExpectedErrors({"is damaged", "acknowledged records are missing"})
class RepairTest {

  private static final int RECORDS = 2_000;

  @TempDir Path data;

  private final List<String> told = new ArrayList<>();
  private Path directory;
  private List<Long> held;

  @BeforeEach
  void fill() {
    directory = data.resolve("db");
    try (InlineStore store = open().inline()) {
      store.apply(RecordFactory.random(5, RECORDS / 2), Source.REPLICA);
    }
    try (InlineStore store = open().inline()) {
      store.apply(RecordFactory.random(6, RECORDS / 2), Source.REPLICA);
    }
    held = held();
  }

  private Store open() {
    return Store.open(StoreOptions.at(directory), () -> Instant.ofEpochMilli(NOW + 10_000));
  }

  private List<Long> held() {
    try (Store store = open()) {
      return store.reads().stats().records();
    }
  }

  private boolean repair() {
    StoreOptions options = StoreOptions.at(directory);
    return Store.repair(options, false, told::add);
  }

  private List<String> verify() {
    List<String> problems = new ArrayList<>();
    Verifier.verify(
        StoreOptions.at(directory),
        _ -> true,
        (place, problem) -> problems.add(place + " " + problem));
    return problems;
  }

  @Test
  void an_intact_database_stays_unchanged() {
    assertThat(repair()).isFalse();
    assertThat(told).singleElement().asString().contains("no damage was found");
    assertThat(DamagedFiles.files(data, "db.*")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"CURRENT", "MANIFEST-.*", "CURRENT|MANIFEST-.*|OPTIONS-.*|IDENTITY|.*log"})
  void all_records_are_restored_when_files_are_missing(String files) {
    DamagedFiles.delete(directory, files);

    assertThat(repair()).isTrue();
    assertThat(verify()).isEmpty();
    assertThat(held()).isEqualTo(held);
    assertThat(data.resolve("db.damaged-1")).isDirectory();
  }

  @Test
  void a_damaged_block_costs_its_own_records_only() throws IOException {
    for (Path table : DamagedFiles.files(directory, ".*\\.sst")) {
      if (Files.size(table) > 20_000) {
        DamagedFiles.alter(table, (int) Files.size(table) / 2);
      }
    }

    assertThat(repair()).isTrue();
    assertThat(told).anyMatch(line -> line.matches("damaged: \\d+\\.sst: .*"));
    long messages = held().get(Domain.MESSAGES.ordinal());
    assertThat(messages).isBetween(held.getFirst() * 6 / 10, held.getFirst() - 1);
    assertThat(verify())
        .singleElement()
        .asString()
        .contains(held.stream().mapToLong(Long::longValue).sum() - sum() + " acknowledged");
  }

  private long sum() {
    return held().stream().mapToLong(Long::longValue).sum();
  }

  @Test
  void a_missing_table_costs_its_own_records_only() {
    Path table = DamagedFiles.files(directory, ".*\\.sst").getFirst();
    DamagedFiles.delete(directory, table.getFileName().toString());

    assertThatThrownBy(this::open).hasMessageContaining("parley repair");
    assertThat(repair()).isTrue();
    try (Store store = open()) {
      assertThat(store.reads().stats().records()).anyMatch(count -> count > 0);
    }
  }

  @Test
  void records_that_are_only_in_a_damaged_log_are_rescued() {
    try (InlineStore store = open().inline()) {
      for (int i = 0; i < 300; i++) {
        store.apply(
            List.of(
                RecordFactory.dialog(
                        RecordFactory.user(90), RecordFactory.user(91), "late " + i, NOW + i)
                    .withHlc(dev.parley.protocol.clock.Hlc.of(NOW + i, 0))),
            Source.REPLICA);
      }
      directory = DamagedFiles.killed(directory, data.resolve("killed").resolve("db"));
    }
    DamagedFiles.delete(directory, "CURRENT");
    Path log = DamagedFiles.files(directory, ".*\\.log").getFirst();
    DamagedFiles.alter(log, (int) log.toFile().length() / 2);

    assertThat(repair()).isTrue();
    assertThat(held().getFirst()).isEqualTo(held.getFirst() + 299);
    assertThat(verify()).singleElement().asString().contains("1 acknowledged");
  }

  @Test
  void an_interrupted_repair_starts_again_or_is_finished() throws IOException {
    DamagedFiles.delete(directory, "CURRENT");
    Files.createDirectories(data.resolve("db.repairing"));
    Files.writeString(data.resolve("db.repairing").resolve("CURRENT"), "half");
    assertThat(repair()).isTrue();
    assertThat(held()).isEqualTo(held);

    // As if it had been killed between the two renames.
    Files.move(directory, data.resolve("db.repaired"));
    assertThatThrownBy(this::open).hasMessageContaining("was interrupted");
    assertThat(repair()).isTrue();
    assertThat(held()).isEqualTo(held);
  }

  @Test
  void a_mount_point_cannot_be_replaced() {
    assertThatThrownBy(() -> Replacement.byRepair(Path.of("/dev")).requireSwap())
        .hasMessageContaining("is a mount point");
  }

  @Test
  void a_symlink_to_the_database_is_preserved() throws IOException {
    Path elsewhere = Files.createDirectory(data.resolve("elsewhere"));
    Files.move(directory, elsewhere.resolve("db"));
    Files.createSymbolicLink(directory, elsewhere.resolve("db"));
    DamagedFiles.delete(directory, "CURRENT");

    assertThat(repair()).isTrue();
    assertThat(directory).isSymbolicLink();
    assertThat(held()).isEqualTo(held);
  }

  @Test
  void too_little_space_is_reported_before_anything_is_written() {
    DamagedFiles.delete(directory, "CURRENT");
    StoreOptions defaults = StoreOptions.at(directory);
    StoreOptions greedy = OptionsEditor.with(defaults, "minFreeDiskBytes", 1L << 60);
    assertThatThrownBy(() -> Store.repair(greedy, false, told::add))
        .hasMessageContaining("MiB are free");
    assertThat(DamagedFiles.files(data, "db.*")).hasSize(1);
  }
}

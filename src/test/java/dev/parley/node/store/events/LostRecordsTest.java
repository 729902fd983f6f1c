package dev.parley.node.store.events;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OwnJvm;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.store.DamagedFiles;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.clock.Hlc;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A node that may have lost records knows none of its earlier cursors.
@Tag("slow")
@OwnJvm("it damages a database, and an error in RocksDB ends the JVM")
@ExpectedErrors({"is damaged", "acknowledged records are missing"})
class LostRecordsTest {

  private static final int MESSAGES = 20;

  enum Accident {
    RESTORED_COPY,
    REPAIR,
    LOST_LOG,
    DAMAGE_IN_THE_MIDDLE_OF_THE_LOG
  }

  @TempDir Path data;

  @ParameterizedTest
  @EnumSource
  void every_earlier_cursor_gets_a_resync_even_if_the_same_records_come_back(Accident accident) {
    Path directory = data.resolve("db");
    List<String> cursors = new ArrayList<>();
    TestStore before = new TestStore(directory);
    TestFeed feed = new TestFeed(before);
    for (int i = 0; i < MESSAGES; i++) {
      cursors.add(feed.open(user(2)).cursor);
      write(before, i);
    }
    before.writes.close();
    before.database.kill();

    Path survivor = survive(accident, directory);
    Store.open(StoreOptions.at(survivor), () -> Instant.ofEpochMilli(NOW)).close();

    String fresh;
    try (TestStore after = new TestStore(survivor)) {
      for (int i = 0; i <= MESSAGES; i++) {
        write(after, i);
      }
      TestFeed again = new TestFeed(after);
      assertThat(cursors)
          .allSatisfy(cursor ->
              assertThat(again.open(user(2), cursor).resyncs)
                  .containsExactly(Resync.UNKNOWN_CURSOR));
      fresh = again.open(user(2)).cursor;
    }
    try (TestStore restarted = new TestStore(survivor)) {
      assertThat(new TestFeed(restarted).open(user(2), fresh).resyncs).isEmpty();
    }
  }

  private Path survive(Accident accident, Path directory) {
    switch (accident) {
      case RESTORED_COPY -> {
        return DamagedFiles.killed(directory, data.resolve("copy"));
      }
      case REPAIR -> Store.repair(StoreOptions.at(directory), true, _ -> {});
      case LOST_LOG -> DamagedFiles.delete(directory, ".*\\.log");
      case DAMAGE_IN_THE_MIDDLE_OF_THE_LOG -> {
        Path log = DamagedFiles.files(directory, ".*\\.log").getFirst();
        DamagedFiles.alter(log, (int) (log.toFile().length() / 2));
      }
    }
    return directory;
  }

  private static void write(TestStore store, int number) {
    store.replica(
        RecordFactory.dialog(user(1), user(2), "m" + number, NOW).withHlc(Hlc.of(NOW, number)));
  }
}

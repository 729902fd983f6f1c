package dev.parley.store.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.bus.Submission.Source;
import dev.parley.protocol.GroupWorld;
import dev.parley.protocol.MemberOp;
import dev.parley.store.Records;
import dev.parley.store.TestStore;
import dev.parley.store.group.GroupReplay;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows that follow from a group's ops, one op after the other, beside a replay of all. */
@Tag("slow")
class GroupRowsTest {

  private static final int HISTORIES = Integer.getInteger("parley.histories", 300);

  @TempDir Path directory;

  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory, Records.NOW + 60_000);
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void ops_lead_to_the_same_rows_one_by_one_as_all_at_once() {
    int ops = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      GroupWorld world = new GroupWorld(seed, Records.NOW, 10 + seed % 60);
      List<MemberOp> arriving = seed % 3 == 0 ? world.shuffled() : world.ops();
      for (int i = 0; i < arriving.size(); i++) {
        store.replica(arriving.get(i));
        assertThat(GroupReplay.of(store.database, world.chat()))
            .as("rows that differ in history %d after op %d of %s", seed, i, arriving)
            .isEmpty();
      }
      ops += arriving.size();
    }
    // Most ops, also concurrent and hostile ones, need no replay.
    assertThat(store.replays).isLessThan(ops / 4);
  }

  @Test
  void a_batch_of_ops_leads_to_the_same_rows() {
    for (int seed = 0; seed < 50; seed++) {
      GroupWorld world = new GroupWorld(seed, Records.NOW, 60);
      store.apply(world.shuffled(), Source.REPLICA);
      assertThat(GroupReplay.of(store.database, world.chat())).isEmpty();
    }
  }
}

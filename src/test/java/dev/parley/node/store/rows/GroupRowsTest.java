package dev.parley.node.store.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.group.GroupReplay;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.GroupWorld;
import dev.parley.protocol.records.MemberOp;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The rows that follow from a group's ops, one op after the other, beside a replay of all.
@Tag("slow")
class GroupRowsTest {

  private static final int HISTORIES = Integer.getInteger("parley.histories", 300);

  @TempDir Path directory;

  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory, RecordFactory.NOW + 60_000);
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @ParameterizedTest(name = "with links: {0}")
  @ValueSource(booleans = {false, true})
  void ops_lead_to_the_same_rows_one_by_one_as_all_at_once(boolean hasLinks) {
    int ops = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      GroupWorld world = world(hasLinks, seed, 10 + seed % 60);
      List<MemberOp> arriving = seed % 3 == 0 ? world.shuffled() : world.ops();
      for (int i = 0; i < arriving.size(); i++) {
        store.replica(arriving.get(i));
        assertThat(differences(world))
            .as("rows that differ in history %d after op %d", seed, i)
            .isEmpty();
      }
      assertListsEnough(world);
      ops += arriving.size();
    }
    // Most ops, also concurrent and hostile ones, need no replay.
    assertThat(store.replays).isLessThan(ops / 4);
  }

  @Test
  void a_batch_of_ops_leads_to_the_same_rows() {
    for (int seed = 0; seed < 50; seed++) {
      GroupWorld world = world(seed % 2 == 0, seed, 60);
      store.apply(world.shuffled(), Source.REPLICA);
      assertThat(differences(world)).isEmpty();
      assertListsEnough(world);
    }
  }

  private static GroupWorld world(boolean hasLinks, int seed, int steps) {
    return hasLinks
        ? GroupWorld.withLinks(seed, RecordFactory.NOW, steps)
        : new GroupWorld(seed, RecordFactory.NOW, steps);
  }

  private List<String> differences(GroupWorld world) {
    return GroupReplay.of(store.database, world.chat()).stream()
        .filter(row -> !row.isAboutWaiting())
        .map(row -> Bytes.of(row.key()).toHex())
        .toList();
  }

  /// The ops that clients get lead to the same state as all ops do.
  private void assertListsEnough(GroupWorld world) {
    GroupRows rows = new GroupRows(store.database);
    List<MemberOp> listed =
        world.ops().stream().filter(op -> rows.opPosition(world.chat(), op.key()) != null).toList();
    assertThat(GroupState.of(listed)).isEqualTo(GroupState.of(world.ops()));
  }
}

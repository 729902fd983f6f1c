package dev.parley.node.store.group;

import static dev.parley.Wait.await;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.protocol.Role.MEMBER;
import static dev.parley.protocol.records.Terms.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.Warning;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.db.Warnings;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class GroupReplayQueueTest {

  private static final int MAX_OPS = 5;

  private final Address root = user(1);
  private final Vertx vertx = Vertx.vertx();
  private final Warnings warnings = new Warnings();
  private TestStore store;
  private ScriptedGroup roster;

  @BeforeEach
  void open(@TempDir Path directory) {
    MemberOp create = RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", NOW);
    StoreOptions options = StoreOptions.at(directory).withNetwork(create.chat());
    store = new TestStore(OptionsEditor.with(options, "maxReplayBytes", MAX_OPS * 1_800), NOW);
    roster = new ScriptedGroup(store, create);
  }

  @AfterEach
  void close() {
    await(vertx.close());
    store.close();
  }

  @Test
  @ExpectedErrors("cannot freeze group")
  void replays_continue_after_a_failure_to_freeze_a_group() {
    for (int i = 0; i < 2 * MAX_OPS; i++) {
      roster.accepted(roster.add(root, user(100 + i), MEMBER, NONE));
    }
    MemberWrites groups = store.writes.groups();
    GroupReplayQueue queue =
        new GroupReplayQueue(vertx, "writer", store.database, groups, warnings, () -> {});
    groups.repeatReplay(roster.id);

    FutureTask<Void> turn =
        new FutureTask<>(() -> {
          queue.schedulePending();
          storeRemovalByUnreadableAuthor();
          return null;
        });
    vertx.runOnContext(_ -> turn.run());
    await(turn);

    await()
        .untilAsserted(() ->
            assertThat(warnings.with(store.database.damage()))
                .extracting(Warning::code)
                .contains(Warning.Code.GROUP_FROZEN));
  }

  /// A group is frozen only after a look at the authors of the removals during its replay.
  private void storeRemovalByUnreadableAuthor() throws RocksDBException {
    store.writes.apply(roster.remove(root, user(100), MEMBER, List.of()), Source.REPLICA);
    store.writes.write();
    store.damage(Column.MEMBERS, GroupKeys.member(roster.id, root), new byte[1]);
  }
}

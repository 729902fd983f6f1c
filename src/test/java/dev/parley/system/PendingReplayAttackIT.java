package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.system.fixtures.JarNode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node starts with the wish to replay a group whose pictures are larger than its heap.
@Tag("slow")
class PendingReplayAttackIT {

  private static final int HEAP_MB = 48;
  private static final int OPS = 10_000;

  @Test
  void the_node_starts_and_its_log_names_the_group_and_the_author(@TempDir Path directory)
      throws Exception {
    Path data = directory.resolve("data");
    Address mallory = RecordFactory.user(1);
    Hash group = storeFloodedGroup(data, mallory);

    try (JarNode node = JarNode.withHeap(HEAP_MB, data, Map.of(), "127.0.0.1:0")) {
      await().until(() -> !node.process().isAlive() || node.log().contains("group_frozen"));

      assertThat(node.output() + node.log()).contains(group.toString(), mallory.toString());
      assertThat(node.terminate()).isZero();
    }
  }

  private static Hash storeFloodedGroup(Path data, Address author) {
    Terms picture = Terms.NONE.with(Term.PICTURE, Bytes.of(new byte[5_100]));
    try (TestStore store =
        new TestStore(NodeOptions.database(data), System.currentTimeMillis() - OPS)) {
      ScriptedGroup group =
          new ScriptedGroup(
              store, RecordFactory.create(author, 1, ChatKind.GROUP, "", store.nowMs));
      for (int i = 0; i < OPS; i++) {
        group.replica(
            group.op(author, OpType.SET_TITLE, author, Role.MEMBER, picture, group.heads()));
      }
      store.damage(Column.REPLAYS, group.id.view(), new byte[0]);
      return group.id;
    }
  }
}

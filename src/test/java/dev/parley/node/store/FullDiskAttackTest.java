package dev.parley.node.store;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.protocol.records.Terms.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A hostile node has filled the disk, so that the admins cannot remove it any more.
@ExpectedErrors("the disk is nearly full")
class FullDiskAttackTest {

  @TempDir Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final Address root = user(1);
  private final Address hostile = user(2);
  private TestStore store;
  private ScriptedGroup roster;
  private MemberOp nodeAdd;
  private RunningStore running;

  @BeforeEach
  void fillDisk() {
    MemberOp create = RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), NOW);
    roster = new ScriptedGroup(store, create);
    nodeAdd = roster.accepted(roster.add(root, hostile, Role.NODE, NONE));
    running =
        new RunningStore(
            vertx, store, OptionsEditor.with(store.options, "minFreeDiskBytes", 1L << 60), 1);
  }

  @AfterEach
  void close() {
    await(vertx.close());
    store.close();
  }

  @Test
  void the_removal_and_the_purge_of_an_admin_are_stored_but_nothing_beside_them() {
    MemberOp removal = roster.remove(root, hostile, Role.NODE, List.of());
    Terms strangers = NONE.with(Term.STRANGERS);
    MemberOp purge =
        roster.op(root, OpType.PURGE, root, Role.MEMBER, strangers, List.of(removal.key()));
    Message text = RecordFactory.dialog(root, hostile, "hello", NOW);

    assertThat(await(running.local(removal, text, purge)).outcomes())
        .extracting(Outcome::refusal)
        .containsExactly(null, Refusal.DISK_FULL, null);
    assertThat(Refusal.of(failure(running.local(text)))).isEqualTo(Refusal.DISK_FULL);
  }

  @Test
  void a_removal_from_a_peer_is_stored_and_then_what_it_names_but_no_flood_in_the_roster() {
    MemberOp named = roster.join(nodeAdd, user(3), Role.INVITATION, NONE);
    MemberOp junk = roster.join(nodeAdd, user(4), Role.INVITATION, NONE);
    MemberOp removal = roster.remove(root, hostile, Role.NODE, List.of(named.key()));

    for (int session = 0; session < 2; session++) {
      Throwable refused = failure(running.submit(Source.REPLICA, false, named, junk, removal));
      assertThat(refused).hasMessage("the disk is nearly full");
    }

    GroupRows rows = new GroupRows(store.database);
    assertThat(rows.op(roster.id, removal.key())).isNotNull();
    assertThat(rows.op(roster.id, named.key())).isNotNull();
    assertThat(rows.op(roster.id, junk.key())).isNull();
  }
}

package dev.parley.node.store;

import static dev.parley.Wait.await;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A group whose admins are many, act at the same time and are then removed, so that it is slow.
@ExtendWith(VertxExtension.class)
class SlowGroupAttackTest {

  private static final int ADMINS = 400;

  @TempDir Path directory;

  private final Address mallory = user(66);
  private final Hash group = RecordFactory.group(mallory, 1);
  private final Address root = user(7);
  private final MemberOp founding =
      RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", NOW + 60_000);
  private Vertx vertx;
  private TestStore store;

  @BeforeEach
  void open(Vertx vertx) {
    this.vertx = vertx;
    StoreOptions options = StoreOptions.at(directory.resolve("store"));
    store = new TestStore(options.withNetwork(founding.chat()), NOW + 60_000);
  }

  @AfterEach
  void close() {
    await(vertx.close());
    store.database.close();
  }

  @Test
  void other_writes_continue_during_a_slow_replay_and_the_result_is_correct() {
    MemberOp create = RecordFactory.create(mallory, 1, ChatKind.GROUP, "slow", NOW);
    List<MemberOp> ops = new ArrayList<>(List.of(create));
    List<MemberOp> removals = new ArrayList<>();
    for (int i = 0; i < ADMINS; i++) {
      MemberOp admin = op(mallory, OpType.ADD, user(100 + i), Role.ADMIN, create);
      ops.add(admin);
      ops.add(op(user(100 + i), OpType.ADD, user(1_000 + i), Role.MEMBER, admin));
      removals.add(op(mallory, OpType.REMOVE, user(100 + i), Role.MEMBER, admin));
    }
    ops.addAll(removals);
    RunningStore running = new RunningStore(vertx, store, store.options, 0);
    for (int from = 0; from < ops.size(); from += 100) {
      MemberOp[] some =
          ops.subList(from, Math.min(ops.size(), from + 100)).stream()
              .map(op -> op.withHlc(Hlc.of(NOW, 0)))
              .toArray(MemberOp[]::new);
      running.submit(Source.REPLICA, false, some);
      assertThat(
              await(
                      running.local(
                          RecordFactory.dialog(user(1), user(2), "hi " + from, store.nowMs)))
                  .outcomes())
          .singleElement()
          .returns(Status.STORED, outcome -> outcome.status());
    }
    Query.Members query = new Query.Members(mallory, group, 500, null);
    // What the admins did before they were removed is void, as the removals had not seen it.
    await().until(() -> await(running.<MembersPage>ask(query)).members().size() == 1);
  }

  @Test
  void the_roster_is_replayed_while_the_replay_of_a_group_does_not_end() throws Exception {
    ScriptedGroup roster = new ScriptedGroup(store, founding);
    MemberOp appointment = roster.replica(roster.add(root, mallory, Role.ADMIN, Terms.NONE));
    roster.replica(roster.add(mallory, user(67), Role.MEMBER, Terms.NONE));
    MemberOp undo =
        roster.op(
            root, OpType.REMOVE, mallory, Role.MEMBER, Terms.NONE, List.of(appointment.key()));
    RunningStore running = new RunningStore(vertx, store, store.options, 0);
    CountDownLatch release = running.holdGroupReplays();
    try {
      await(running.submit(Source.REPLICA, false, undo));
      await().until(() -> roster.role(user(67)) == null);
    } finally {
      release.countDown();
    }
  }

  private MemberOp op(Address author, OpType type, Address target, Role role, MemberOp prev) {
    return RecordFactory.op(author, group, type, target, role, ChatKind.GROUP, NOW, prev.key());
  }
}

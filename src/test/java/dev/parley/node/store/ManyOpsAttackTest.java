package dev.parley.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody in a private network writes ops without end.
@Tag("slow")
class ManyOpsAttackTest {

  private static final Terms PICTURE = Terms.NONE.with(Term.PICTURE, Bytes.of(new byte[5_100]));

  @TempDir Path directory;

  private final Address root = RecordFactory.user(1);
  private final Address mallory = RecordFactory.user(2);
  private final Address ben = RecordFactory.user(3);
  private TestStore store;
  private ScriptedGroup roster;

  @BeforeEach
  void open() {
    MemberOp create = RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", RecordFactory.NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), RecordFactory.NOW);
    roster = new ScriptedGroup(store, create);
    roster.accepted(roster.add(root, mallory, Role.MEMBER, Terms.NONE));
    roster.accepted(roster.add(root, ben, Role.ADMIN, Terms.NONE));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void a_member_writes_five_megabytes_of_ops_a_day_in_all_groups_together() {
    int stored = flood(group(mallory, 1));

    assertThat(stored).isBetween(850, 900);
    assertThat(
            store
                .local(RecordFactory.create(mallory, 2, ChatKind.GROUP, "", store.nowMs))
                .refusal())
        .isEqualTo(Refusal.TOO_MANY_OPS);
    assertThat(store.local(RecordFactory.dialog(mallory, ben, "hi", store.nowMs)).refusal())
        .isNull();
    Address cleo = RecordFactory.user(4);
    roster.accepted(roster.add(root, cleo, Role.MEMBER, Terms.NONE));
    assertThat(flood(group(cleo, 1))).isEqualTo(stored);

    store.nowMs += Hlc.DAY_MS;
    assertThat(flood(group(mallory, 3))).isBetween(850, 900);
  }

  @Test
  void an_admin_of_the_network_has_no_daily_allowance() {
    ScriptedGroup group = group(ben, 1);

    for (int i = 0; i < 1_000; i++) {
      group.accepted(group.op(ben, OpType.SET_TITLE, ben, Role.MEMBER, PICTURE, group.heads()));
    }
  }

  @Test
  void removals_revocations_and_leaves_are_still_taken() {
    ScriptedGroup group = group(mallory, 1);
    Address link = RecordFactory.user(9);
    group.accepted(group.add(mallory, ben, Role.MEMBER, Terms.NONE));
    group.accepted(group.add(mallory, link, Role.INVITATION, Terms.NONE));
    flood(group);

    group.accepted(group.remove(mallory, ben, Role.MEMBER, List.of()));
    group.accepted(group.remove(mallory, link, Role.INVITATION, List.of()));
    group.accepted(group.remove(mallory, mallory, Role.MEMBER, List.of()));
  }

  @Test
  void removals_end_too_also_if_they_are_refused() {
    ScriptedGroup group = group(mallory, 1);

    int refused = refusedRemovals(() -> group.remove(mallory, ben, Role.MEMBER, List.of()));

    assertThat(refused).isBetween(9_000, 10_000);
    roster.accepted(roster.remove(mallory, mallory, Role.MEMBER, List.of()));
  }

  @Test
  void ops_that_make_the_writer_scan_many_rows_end_soon() {
    ScriptedGroup group = group(mallory, 1);
    Address link = RecordFactory.user(9);
    List<Hash> beforeLast = null;
    for (int i = 0; i < 1_000; i++) {
      beforeLast = group.heads();
      group.accepted(group.add(mallory, link, Role.INVITATION, Terms.NONE));
    }
    List<Hash> prev = beforeLast;

    int refused =
        refusedRemovals(
            () -> group.op(mallory, OpType.REMOVE, link, Role.INVITATION, Terms.NONE, prev));

    assertThat(refused).isLessThan(500);
  }

  /// How many are refused for another reason, before the allowance is used up.
  private int refusedRemovals(Supplier<MemberOp> removals) {
    int refused = 0;
    while (refused <= 10_000 && store.local(removals.get()).refusal() != Refusal.TOO_MANY_OPS) {
      refused++;
    }
    return refused;
  }

  @Test
  void an_admin_adds_a_thousand_people_to_the_network_and_to_five_groups_in_a_day() {
    Stream<ScriptedGroup> groups = IntStream.range(0, 5).mapToObj(number -> group(ben, number));

    for (ScriptedGroup chat : Stream.concat(Stream.of(roster), groups).toList()) {
      for (int i = 0; i < 1_000; i++) {
        chat.accepted(chat.add(ben, RecordFactory.user(100 + i), Role.MEMBER, Terms.NONE));
      }
    }

    assertThat(store.roster.current().people()).isEqualTo(1_002);
  }

  @Test
  void the_nodes_that_one_link_adds_neither_fill_the_memory_nor_displace_others() {
    Terms forNodes = Terms.NONE.with(Term.FOR_NODES);
    MemberOp link =
        roster.accepted(roster.add(root, RecordFactory.user(9), Role.INVITATION, forNodes));
    Address honest = RecordFactory.user(5_000);
    roster.accepted(roster.add(root, honest, Role.NODE, Terms.NONE));

    store.apply(
        IntStream.range(0, 500)
            .mapToObj(i -> roster.join(link, RecordFactory.user(100 + i), Role.NODE, Terms.NONE))
            .toList(),
        Submission.Source.REPLICA);

    assertThat(store.roster.current().nodes()).hasSize(256 + 1);
    assertThat(store.roster.current().node(honest)).isNotNull();
  }

  @Test
  void only_the_newest_purges_are_kept_in_memory() {
    Terms most = Terms.NONE.with(Term.RECORDS, Bytes.of(new byte[18 * Hash.LENGTH]));
    MemberOp last = null;
    for (int i = 0; i < 3_000; i++) {
      last = roster.op(ben, OpType.PURGE, ben, Role.MEMBER, most, roster.heads());
      roster.replica(last);
    }

    assertThat(new RosterRows(store.database).purges()).hasSizeBetween(2_000, 2_900).endsWith(last);
  }

  @Test
  void while_too_many_groups_wait_for_a_replay_only_the_roster_changes() {
    List<MemberOp> ops = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      MemberOp create =
          RecordFactory.create(RecordFactory.user(100 + i), 1, ChatKind.GROUP, "", store.nowMs);
      // An earlier stamp causes a replay.
      ops.add(create.withHlc(Hlc.of(store.nowMs, 1)));
      ops.add(create.withHlc(Hlc.of(store.nowMs, 0)));
    }
    MemberOp further = RecordFactory.create(ben, 1, ChatKind.GROUP, "", store.nowMs);
    ops.add(further.withHlc(Hlc.of(store.nowMs, 0)));
    ops.add(roster.remove(ben, mallory, Role.MEMBER, List.of()));

    List<Outcome> outcomes = store.apply(ops, Submission.Source.REPLICA);

    assertThat(outcomes.subList(20_000, 20_002))
        .extracting(Outcome::refusal)
        .containsExactly(Refusal.OVERLOADED, null);
    assertThat(store.local(further).refusal()).isNull();
  }

  private ScriptedGroup group(Address creator, int number) {
    return new ScriptedGroup(
        store, RecordFactory.create(creator, number, ChatKind.GROUP, "", store.nowMs));
  }

  /// The creator sends pictures, and then small ops, until both are refused. Counts the pictures.
  private int flood(ScriptedGroup group) {
    int pictures = sendUntilRefused(group, PICTURE);
    sendUntilRefused(group, Terms.NONE);
    return pictures;
  }

  private int sendUntilRefused(ScriptedGroup group, Terms terms) {
    Address author = group.create.author();
    for (int stored = 0; stored < 1_000; stored++) {
      MemberOp op = group.op(author, OpType.SET_TITLE, author, Role.MEMBER, terms, group.heads());
      Refusal refusal = store.local(op).refusal();
      if (refusal != null) {
        assertThat(refusal).isEqualTo(Refusal.TOO_MANY_OPS);
        return stored;
      }
    }
    throw new AssertionError("no op was refused");
  }
}

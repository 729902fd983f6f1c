package dev.parley.node.store.group;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.protocol.Role.ADMIN;
import static dev.parley.protocol.Role.INVITATION;
import static dev.parley.protocol.Role.MEMBER;
import static dev.parley.protocol.records.Terms.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A peer pushes more ops into a group than fit in memory. They must neither freeze the group nor
/// reach its clients, also in an open network.
@Tag("slow")
class VoidOpsAttackTest {

  private static final int MAX_OPS = 100;
  private static final int FLOOD = 5 * MAX_OPS;

  @TempDir Path directory;

  private final Address ada = user(1);
  private final Address ben = user(2);
  private final Address mallory = user(3);
  private TestStore store;
  private ScriptedGroup group;

  @BeforeEach
  void open() {
    store =
        new TestStore(
            OptionsEditor.with(StoreOptions.at(directory), "maxReplayBytes", MAX_OPS * 1_800), NOW);
    group = new ScriptedGroup(store, RecordFactory.create(ada, 1, ChatKind.GROUP, "Crew", NOW));
    group.accepted(group.add(ada, ben, MEMBER, NONE));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void a_stranger_neither_causes_a_replay_nor_makes_one_fail() {
    MemberOp awaited = group.add(mallory, mallory, ADMIN, NONE);
    push(chain(mallory, awaited.key()));
    push(
        flood(i ->
            group.op(
                user(100 + i),
                OpType.REMOVE,
                user(100 + i),
                MEMBER,
                NONE,
                List.of(awaited.key()))));
    group.replica(awaited);

    assertThat(store.replays).isZero();
    assertWorksAndLists(2);
  }

  @Test
  void a_backdated_leave_does_not_drag_unauthorized_ops_into_the_list() {
    MemberOp added = group.accepted(group.add(ada, mallory, MEMBER, NONE));
    MemberOp early = group.remove(mallory, mallory, MEMBER, List.of());
    List<MemberOp> chain = chain(mallory, added.key());
    group.accepted(group.remove(ada, mallory, MEMBER, List.of()));
    push(chain);
    List<Hash> prev = Stream.of(added, chain.get(FLOOD - 1)).map(MemberOp::key).sorted().toList();
    MemberOp leave =
        group.replica(
            MemberOp.of(
                group.id,
                mallory,
                OpType.REMOVE,
                MEMBER,
                ChatKind.GROUP,
                Bytes.EMPTY,
                "",
                prev,
                early.signed()));

    assertThat(group.listed()).contains(leave);
    assertWorksAndLists(5);
  }

  @Test
  void of_many_leaves_only_the_first_is_listed() {
    group.accepted(group.add(ada, mallory, MEMBER, NONE));
    List<MemberOp> leaves = flood(_ -> group.remove(mallory, mallory, MEMBER, List.of()));
    MemberOp first = leaves.getFirst();
    Collections.reverse(leaves);
    leaves.subList(0, 20).forEach(group::replica);
    push(leaves);

    assertThat(group.listed()).contains(first);
    assertWorksAndLists(4);
  }

  @Test
  void the_ops_of_a_removed_admin_are_not_loaded() {
    group.accepted(group.add(ada, ben, ADMIN, NONE));
    MemberOp added = group.accepted(group.add(ada, mallory, ADMIN, NONE));
    group.accepted(group.remove(ben, mallory, MEMBER, List.of()));
    push(chain(mallory, added.key()));

    assertWorksAndLists(5);
  }

  @Test
  void a_group_that_a_link_has_frozen_thaws_when_the_link_is_undone() {
    MemberOp link = group.accepted(group.add(ada, mallory, INVITATION, NONE));
    push(flood(i -> group.join(link, user(100 + i))));
    group.replica(link.withHlc(link.hlc() - 1)); // An earlier stamp needs a replay.
    assertThat(store.local(group.add(ada, user(9), MEMBER, NONE)).refusal())
        .isEqualTo(Refusal.GROUP_FROZEN);

    assertThat(group.undo(group.remove(ada, mallory, INVITATION, List.of())).status())
        .isEqualTo(Status.STORED);
    assertThat(store.members(ada, group.id)).containsOnlyKeys(ada, ben);
    assertWorksAndLists(4);
  }

  @Test
  void an_undo_deletes_more_rows_than_fit_in_memory_in_several_replays() {
    MemberOp link = group.accepted(group.add(ada, mallory, INVITATION, NONE));
    push(flood(i -> group.join(link, user(100 + i))));

    assertThat(group.undo(group.remove(ada, mallory, INVITATION, List.of())).status())
        .isEqualTo(Status.STORED);

    assertThat(store.replays).isGreaterThan(1);
    assertThat(store.members(ada, group.id)).containsOnlyKeys(ada, ben);
    assertWorksAndLists(4);
  }

  @Test
  void pictures_take_no_memory_in_a_replay() {
    Terms picture = NONE.with(Term.PICTURE, Bytes.of(new byte[5_100]));
    for (int i = 0; i < MAX_OPS * 9 / 10; i++) {
      group.accepted(group.op(ada, OpType.SET_TITLE, ada, MEMBER, picture, group.heads()));
    }

    assertWorksAndLists(2 + MAX_OPS * 9 / 10);
  }

  @Test
  void other_terms_count_with_their_bytes() {
    Terms padding = NONE.with(Term.PICTURE, Bytes.of(new byte[590]));
    for (int i = 0; i < MAX_OPS * 9 / 10; i++) {
      group.accepted(group.add(ada, user(100 + i), MEMBER, padding));
    }

    assertThatExceptionOfType(GroupTooLargeException.class)
        .isThrownBy(() -> GroupReplay.of(store.database, group.id))
        .satisfies(tooLarge -> assertThat(tooLarge.mainAuthor).isEqualTo(ada));
  }

  private void assertWorksAndLists(int ops) {
    assertThat(GroupReplay.of(store.database, group.id)).isEmpty();
    assertThat(group.listed()).hasSize(ops);
    group.accepted(group.remove(ada, ben, MEMBER, List.of()));
    assertThat(store.members(ada, group.id)).containsOnlyKeys(ada);
  }

  private List<MemberOp> chain(Address author, Hash first) {
    List<MemberOp> ops = new ArrayList<>();
    for (Hash last = first; ops.size() < FLOOD; last = ops.getLast().key()) {
      ops.add(group.op(author, OpType.ADD, user(100 + ops.size()), ADMIN, NONE, List.of(last)));
    }
    return ops;
  }

  private static List<MemberOp> flood(IntFunction<MemberOp> op) {
    return IntStream.range(0, FLOOD).mapToObj(op).collect(Collectors.toCollection(ArrayList::new));
  }

  private void push(List<MemberOp> ops) {
    assertThat(store.apply(ops, Source.REPLICA))
        .noneMatch(outcome -> outcome.status() == Status.REFUSED);
  }
}

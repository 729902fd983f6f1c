package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.GroupOpsPage;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// People with nodes of their own, who sign whatever they like, want to rule a group.
@Tag("slow")
class GroupTakeoverAttackTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private final Address mallory = user(66);
  private final Hash group = RecordFactory.group(alice, 1);
  private TestStore store;
  private MemberOp create;
  private MemberOp admin;
  private MemberOp last;
  private long ts = NOW;

  @BeforeEach
  void found() {
    store = new TestStore(directory.resolve("store"), NOW + 10_000);
    create = stored(RecordFactory.create(alice, 1, ChatKind.GROUP, "tea", ts));
    admin = stored(add(alice, bob, Role.ADMIN, create));
    last = stored(add(alice, carol, Role.ADMIN, admin));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void of_two_admins_who_remove_each_other_the_senior_stays() {
    stored(remove(carol, bob, last));
    stored(remove(bob, carol, last));
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob);
  }

  @Test
  void of_three_admins_who_remove_each_other_in_a_circle_the_most_senior_stay() {
    MemberOp dave = stored(add(alice, user(4), Role.ADMIN, last));
    stored(remove(carol, user(4), dave));
    stored(remove(user(4), bob, dave));
    stored(remove(bob, carol, dave));
    // What Carol did was void when Bob removed her, and Dave is junior to Bob.
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, user(4));
  }

  @Test
  void a_junior_admin_cannot_remove_a_senior_even_with_all_heads() {
    stored(remove(carol, alice, stored(remove(carol, bob, last))));
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol);
  }

  @Test
  void an_admin_who_left_and_is_added_again_as_a_member_has_no_power() {
    MemberOp left = stored(remove(bob, bob, last));
    MemberOp back = stored(add(carol, bob, Role.MEMBER, left));
    stored(add(bob, mallory, Role.ADMIN, back));
    assertThat(store.members(alice, group)).containsEntry(bob, Role.MEMBER).hasSize(3);
  }

  @Test
  void one_op_undoes_a_mass_removal_by_an_admin() {
    MemberOp dave = stored(add(alice, user(4), Role.MEMBER, last));
    MemberOp gone = stored(remove(carol, user(4), dave));
    stored(add(carol, mallory, Role.ADMIN, gone));
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol, mallory);
    assertThat(store.apply(List.of(remove(alice, carol, dave)), Source.UNDO).getFirst().refusal())
        .isNull();
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, user(4));
  }

  @Test
  void only_an_admin_can_skip_many_ops_by_declaring_an_undo() {
    MemberOp joined = stored(add(alice, mallory, Role.MEMBER, last));
    MemberOp head = joined;
    for (int i = 0; i < 300; i++) {
      head = stored(add(alice, user(10 + i), Role.MEMBER, head));
    }

    Outcome leave = store.apply(List.of(remove(mallory, mallory, joined)), Source.UNDO).getFirst();

    assertThat(leave.refusal()).isEqualTo(Refusal.STALE_PREV);
  }

  @Test
  void ops_of_strangers_are_stored_but_cause_no_events() {
    MemberOp strange = last;
    for (int i = 0; i < 50; i++) {
      strange = stored(add(mallory, mallory, Role.ADMIN, strange));
    }
    assertThat(store.members(alice, group)).doesNotContainKey(mallory);
    assertThat(ops().ops()).containsExactly(create, admin, last);
    assertThat(ops().heads()).containsExactly(last.key());
    assertThat(store.replays).isZero();
  }

  @Test
  void an_op_with_a_missing_predecessor_waits_and_blocks_nothing() {
    stored(remove(bob, carol, add(alice, mallory, Role.MEMBER, last)));
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol);
    assertThat(ops().heads()).containsExactly(last.key());
  }

  @Test
  void a_thousand_concurrent_ops_become_unauthorized_when_their_author_is_removed() {
    List<MemberOp> flood = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      flood.add(add(carol, user(1_000 + i), Role.MEMBER, last).withHlc(Hlc.of(ts, 0)));
    }
    Collections.shuffle(flood, new Random(1));
    store.apply(flood, Source.REPLICA);
    assertThat(ops().heads()).hasSize(Limits.PREV_OPS);
    assertThat(store.local(remove(alice, carol)).refusal()).isNull();
    assertThat(store.members(alice, group)).containsKeys(alice, bob).hasSizeLessThan(20);
  }

  @Test
  void a_second_create_changes_nothing_but_the_first_title() {
    for (int i = 1; i < 20; i++) {
      stored(RecordFactory.create(alice, 1, ChatKind.GROUP, "coffee " + i, NOW + i));
    }
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol);
    stored(title(bob, "milk", last));
    assertThat(store.inbox(alice)).singleElement().returns("milk", row -> row.title());
  }

  @Test
  void an_admin_cannot_raise_their_own_seniority() {
    // Bob, who pretends to have seen only the Create, appoints Mallory: she is junior to him.
    MemberOp early = stored(add(bob, mallory, Role.ADMIN, admin));
    stored(remove(mallory, bob, early));
    assertThat(store.members(alice, group)).containsKeys(bob, mallory);
    stored(remove(bob, mallory, early));
    assertThat(store.members(alice, group)).doesNotContainKey(mallory);
  }

  private GroupOpsPage ops() {
    return store.reads.answer(new Query.GroupOps(alice, group, 500, null));
  }

  private MemberOp stored(MemberOp op) {
    MemberOp stamped = op.withHlc(Hlc.of(op.signed().originTs(), 0));
    store.replica(stamped);
    return stamped;
  }

  private MemberOp add(Address author, Address target, Role role, MemberOp... prev) {
    return op(author, OpType.ADD, target, role, prev);
  }

  private MemberOp remove(Address author, Address target, MemberOp... prev) {
    return op(author, OpType.REMOVE, target, Role.MEMBER, prev);
  }

  private MemberOp title(Address author, String title, MemberOp prev) {
    return MemberOp.of(
        group,
        author,
        OpType.SET_TITLE,
        Role.MEMBER,
        ChatKind.GROUP,
        Bytes.EMPTY,
        title,
        List.of(prev.key()),
        RecordFactory.signed(author, ++ts));
  }

  private MemberOp op(Address author, OpType type, Address target, Role role, MemberOp... prev) {
    Hash[] named =
        prev.length == 0
            ? new Hash[] {RecordFactory.HEADS}
            : Stream.of(prev).map(MemberOp::key).toArray(Hash[]::new);
    return RecordFactory.op(author, group, type, target, role, ChatKind.GROUP, ++ts, named);
  }
}

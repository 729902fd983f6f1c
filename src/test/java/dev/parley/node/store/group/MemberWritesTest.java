package dev.parley.node.store.group;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.OptionalReply;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MemberWritesTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private final Hash group = RecordFactory.group(alice, 1);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void the_creator_of_a_group_is_its_admin_and_finds_it_in_the_inbox() {
    store.local(create("title"));
    assertThat(store.members(alice, group)).isEqualTo(Map.of(alice, Role.ADMIN));
    assertThat(store.inbox(alice))
        .singleElement()
        .returns("title", row -> row.title())
        .returns(ChatKind.GROUP, row -> row.kind());
  }

  @Test
  void the_kind_of_a_group_is_known_once_it_exists() {
    assertThat(store.reads.answer(new Query.KindOf(group))).isEqualTo(new OptionalReply.Kind(null));
    store.local(create("title"));
    assertThat(store.reads.answer(new Query.KindOf(group)))
        .isEqualTo(new OptionalReply.Kind(ChatKind.GROUP));
  }

  @Test
  void a_repeated_op_is_known_with_the_timestamp_it_got_first() {
    Outcome first = store.local(create("title"));
    store.nowMs += 1_000;
    assertThat(store.local(create("title"))).isEqualTo(Outcome.known(first.key(), first.hlc()));
  }

  @Test
  void an_op_that_is_twice_in_a_batch_is_stored_once() {
    assertThat(store.apply(List.of(create("title"), create("title")), Source.LOCAL))
        .extracting(Outcome::status)
        .containsExactly(Status.STORED, Status.KNOWN);
  }

  @Test
  void a_group_cannot_be_made_twice() {
    store.local(create("title"));
    assertThat(store.local(create("other")).refusal()).isEqualTo(Refusal.EXISTS);
    assertThat(store.counts.of(Domain.MEMBERS)).isEqualTo(1);
  }

  @Test
  void ops_on_a_group_that_does_not_exist_are_refused_like_those_of_a_stranger() {
    assertThat(store.local(add(alice, bob)).refusal()).isEqualTo(Refusal.NOT_MEMBER);
    assertThat(store.local(remove(bob, bob)).refusal()).isEqualTo(Refusal.NOT_MEMBER);
    assertThat(store.dump()).isEmpty();
  }

  @Test
  void a_stranger_cannot_add_itself() {
    store.local(create("title"));
    assertThat(store.local(add(bob, bob)).refusal()).isEqualTo(Refusal.NOT_MEMBER);
  }

  @Test
  void a_member_without_the_role_cannot_add_remove_or_name() {
    store.apply(List.of(create("title"), add(alice, bob)), Source.LOCAL);
    assertThat(store.local(add(bob, carol)).refusal()).isEqualTo(Refusal.NOT_ADMIN);
    assertThat(store.local(remove(bob, alice)).refusal()).isEqualTo(Refusal.NOT_ADMIN);
    assertThat(store.local(title(bob, "mine")).refusal()).isEqualTo(Refusal.NOT_ADMIN);
  }

  @Test
  void somebody_who_is_not_there_cannot_be_removed() {
    store.local(create("title"));
    assertThat(store.local(remove(alice, bob)).refusal()).isEqualTo(Refusal.NOT_FOUND);
  }

  @Test
  void a_member_may_leave_and_a_stranger_may_not() {
    store.apply(List.of(create("title"), add(alice, bob)), Source.LOCAL);
    assertThat(store.local(remove(bob, bob)).status()).isEqualTo(Status.STORED);
    assertThat(store.members(alice, group)).containsOnlyKeys(alice);
    assertThat(store.inbox(bob)).isEmpty();
    assertThat(store.local(remove(carol, carol)).refusal()).isEqualTo(Refusal.NOT_MEMBER);
  }

  @Test
  void adding_an_existing_member_changes_the_role_but_not_the_inbox_position() {
    store.apply(List.of(create("title"), add(alice, bob)), Source.LOCAL);
    store.nowMs += 10_000;
    MemberOp promotion =
        RecordFactory.op(alice, group, OpType.ADD, bob, Role.ADMIN, ChatKind.GROUP, store.nowMs);
    store.local(promotion);
    assertThat(store.members(alice, group)).containsEntry(bob, Role.ADMIN);
    assertThat(store.inbox(bob)).hasSize(1);
  }

  @Test
  void of_two_concurrent_titles_the_one_with_the_longer_history_wins() {
    MemberOp create = stored(create("one"));
    MemberOp deeper = title(alice, "two", stored(add(alice, bob, create)));
    store.replica(deeper.withHlc(Hlc.of(NOW, 0)));
    store.replica(title(alice, "late", create).withHlc(Hlc.of(NOW + 1_000, 0)));
    assertThat(store.inbox(alice)).singleElement().returns("two", row -> row.title());
  }

  @Test
  void an_op_without_authority_is_stored_by_replicas_and_has_no_effect() {
    MemberOp create = stored(create("title"));
    assertThat(store.replica(add(bob, bob, create).withHlc(Hlc.of(NOW + 1, 0))).status())
        .isEqualTo(Status.STORED);
    assertThat(store.counts.of(Domain.MEMBERS)).isEqualTo(2);
    assertThat(store.members(alice, group)).containsOnlyKeys(alice);
    assertThat(store.inbox(bob)).isEmpty();
  }

  @Test
  void an_op_takes_effect_when_all_its_predecessors_have_arrived() {
    MemberOp create = create("title");
    MemberOp makeAdmin = admin(alice, bob, create);
    MemberOp add = add(bob, carol, makeAdmin);
    stored(add);
    stored(create);
    assertThat(store.members(alice, group)).containsOnlyKeys(alice);
    stored(makeAdmin);
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol);
  }

  @Test
  void a_remove_that_did_not_see_the_add_loses() {
    MemberOp create = stored(create("title"));
    MemberOp first = stored(add(alice, bob, create));
    MemberOp again = stored(admin(alice, bob, first));
    store.replica(remove(alice, bob, first).withHlc(Hlc.of(NOW + 9, 0)));
    assertThat(store.members(alice, group)).containsKey(bob);
    store.replica(remove(alice, bob, again).withHlc(Hlc.of(NOW + 9, 0)));
    assertThat(store.members(alice, group)).doesNotContainKey(bob);
  }

  @Test
  void ops_of_a_removed_admin_that_the_remover_had_not_seen_are_unauthorized() {
    MemberOp admin = stored(admin(alice, bob, stored(create("title"))));
    stored(add(bob, carol, admin));
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol);
    stored(remove(alice, bob, admin));
    assertThat(store.members(alice, group)).containsOnlyKeys(alice);
    assertThat(store.inbox(carol)).isEmpty();
  }

  @Test
  void late_ops_of_several_groups_in_one_batch_all_take_effect() {
    MemberOp other = RecordFactory.create(bob, 2, ChatKind.CHANNEL, "other", NOW);
    MemberOp create = create("title");
    MemberOp add = add(alice, bob, create);
    store.apply(
        List.of(
            add.withHlc(Hlc.of(NOW + 5, 0)),
            other.withHlc(Hlc.of(NOW + 1, 0)),
            create.withHlc(Hlc.of(NOW, 0)),
            title(alice, "newer", add).withHlc(Hlc.of(NOW + 6, 0))),
        Source.REPLICA);
    assertThat(store.members(bob, group)).containsOnlyKeys(alice, bob);
    assertThat(store.inbox(bob)).extracting(row -> row.title()).containsOnly("newer", "other");
  }

  @Test
  void an_op_with_an_unknown_predecessor_is_refused_to_a_client() {
    MemberOp create = stored(create("title"));
    assertThat(store.local(add(alice, carol, add(alice, bob, create))).refusal())
        .isEqualTo(Refusal.STALE_PREV);
  }

  @Test
  void a_client_changes_admin_roles_only_if_it_names_all_heads() {
    MemberOp create = stored(create("title"));
    MemberOp member = stored(add(alice, carol, create));
    assertThat(store.local(admin(alice, bob, create)).refusal()).isEqualTo(Refusal.STALE_PREV);
    MemberOp admin = stored(admin(alice, bob, member));
    stored(title(alice, "other", admin));
    assertThat(store.local(remove(alice, bob, admin)).refusal()).isEqualTo(Refusal.STALE_PREV);
    assertThat(store.apply(List.of(remove(alice, bob, admin)), Source.UNDO).getFirst().status())
        .isEqualTo(Status.STORED);
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, carol);
  }

  @Test
  void a_client_may_add_members_with_stale_heads() {
    MemberOp create = stored(create("title"));
    stored(add(alice, bob, create));
    assertThat(store.local(add(alice, carol, create)).status()).isEqualTo(Status.STORED);
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob, carol);
    assertThat(new GroupRows(store.database).row(group).heads()).hasSize(2);
  }

  @Test
  void a_junior_admin_cannot_remove_a_senior_one() {
    store.local(create("title"));
    store.local(admin(alice, bob));
    store.local(admin(alice, carol));
    assertThat(store.local(remove(carol, bob)).refusal()).isEqualTo(Refusal.NOT_ADMIN);
    assertThat(store.local(remove(bob, carol)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void a_copy_with_a_lower_timestamp_replaces_the_stored_one_in_every_index() {
    MemberOp create = create("title").withHlc(Hlc.of(NOW - 1_000, 0));
    store.replica(create);
    MemberOp add = add(alice, bob, create);
    store.replica(add.withHlc(Hlc.of(NOW + 5, 0)));
    MemberOp lower = add.withHlc(Hlc.of(NOW + 2, 0));
    assertThat(store.replica(lower).status()).isEqualTo(Status.STORED);
    assertHoldsWhatAFreshStoreWouldHold(create, lower);
  }

  @Test
  void a_copy_with_a_higher_timestamp_is_known_with_the_stored_timestamp() {
    MemberOp create = create("title").withHlc(Hlc.of(NOW, 0));
    store.replica(create);
    assertThat(store.replica(create.withHlc(Hlc.of(NOW, 1))))
        .isEqualTo(Outcome.known(create.key(), create.hlc()));
  }

  @Test
  void ops_do_not_expire_but_future_ones_are_refused() {
    long aged = NOW - 2 * Limits.RETENTION.toMillis();
    MemberOp create = RecordFactory.create(alice, 1, ChatKind.GROUP, "title", aged);
    assertThat(store.replica(create.withHlc(Hlc.of(NOW, 0))).refusal()).isEqualTo(Refusal.INVALID);
    assertThat(store.replica(create("t").withHlc(Hlc.of(NOW + 10_001, 0))).refusal())
        .isEqualTo(Refusal.INVALID);
    assertThat(store.replica(create.withHlc(Hlc.of(aged, 0))).status()).isEqualTo(Status.STORED);
  }

  @Test
  void a_former_member_who_is_added_again_gets_a_new_join_time() {
    store.apply(List.of(create("title"), add(alice, bob), remove(alice, bob)), Source.LOCAL);
    store.nowMs += 10_000;
    MemberOp again =
        RecordFactory.op(alice, group, OpType.ADD, bob, Role.MEMBER, ChatKind.GROUP, store.nowMs);
    store.local(again);
    assertThat(store.members(alice, group)).containsOnlyKeys(alice, bob);
    assertThat(store.inbox(bob)).hasSize(1);
  }

  private void assertHoldsWhatAFreshStoreWouldHold(MemberOp... ops) {
    try (TestStore fresh = new TestStore(directory.resolve("fresh"))) {
      for (MemberOp op : ops) {
        fresh.replica(op);
      }
      assertThat(store.dump()).isEqualTo(fresh.dump());
      assertThat(store.roots()).isEqualTo(fresh.roots());
    }
  }

  private MemberOp create(String title) {
    return RecordFactory.create(alice, 1, ChatKind.GROUP, title, NOW);
  }

  /// An op that is in the store, as a replica has it.
  private MemberOp stored(MemberOp op) {
    MemberOp stamped = op.withHlc(Hlc.of(op.signed().originTs(), 0));
    assertThat(store.replica(stamped).status()).isEqualTo(Status.STORED);
    return stamped;
  }

  private MemberOp add(Address author, Address target, MemberOp... prev) {
    return op(author, OpType.ADD, target, Role.MEMBER, 1, prev);
  }

  private MemberOp admin(Address author, Address target, MemberOp... prev) {
    return op(author, OpType.ADD, target, Role.ADMIN, 1, prev);
  }

  private MemberOp remove(Address author, Address target, MemberOp... prev) {
    return op(author, OpType.REMOVE, target, Role.MEMBER, 2, prev);
  }

  /// An op that names the heads of the group if it names nothing else.
  private MemberOp op(
      Address author, OpType type, Address target, Role role, int after, MemberOp... prev) {
    Hash[] named =
        prev.length == 0
            ? new Hash[] {RecordFactory.HEADS}
            : Stream.of(prev).map(MemberOp::key).toArray(Hash[]::new);
    return RecordFactory.op(author, group, type, target, role, ChatKind.GROUP, NOW + after, named);
  }

  private MemberOp title(Address author, String title, MemberOp... prev) {
    MemberOp op = op(author, OpType.SET_TITLE, author, Role.MEMBER, 3, prev);
    return MemberOp.of(
        group,
        author,
        OpType.SET_TITLE,
        Role.MEMBER,
        ChatKind.GROUP,
        Bytes.EMPTY,
        title,
        op.prev(),
        op.signed());
  }
}

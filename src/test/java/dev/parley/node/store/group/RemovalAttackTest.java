package dev.parley.node.store.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Refusal;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A removed user tries to return by links, and with chosen timestamps.
class RemovalAttackTest {

  private final Address ada = RecordFactory.user(1);
  private final Address dora = RecordFactory.user(2);
  private TestStore store;
  private ScriptedGroup group;
  private MemberOp link;
  private MemberOp join;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new TestStore(directory);
    group =
        new ScriptedGroup(
            store, RecordFactory.create(ada, 1, ChatKind.GROUP, "Crew", RecordFactory.NOW));
    link = group.accepted(newLink(3));
    join = group.accepted(group.join(link, dora));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  private MemberOp newLink(int key) {
    return group.add(ada, RecordFactory.user(key), Role.INVITATION, Terms.NONE);
  }

  private MemberOp removal() {
    return group.remove(ada, dora, Role.MEMBER, List.of(join.key()));
  }

  @Test
  void only_a_link_made_after_the_removal_lets_her_back_in() {
    group.accepted(removal());
    assertThat(store.local(group.join(link, dora)).refusal()).isEqualTo(Refusal.NEWCOMER_REMOVED);
    group.replica(group.join(link, dora));
    assertThat(group.role(dora)).isNull();

    group.accepted(group.join(group.accepted(newLink(4)), dora));
    assertThat(group.role(dora)).isEqualTo(Role.MEMBER);
  }

  @Test
  void a_concurrent_link_refuses_her_although_it_is_later_and_deeper() {
    MemberOp removal = removal();
    group.accepted(newLink(4));
    group.accepted(newLink(5));
    MemberOp concurrent = group.accepted(newLink(6));
    group.replica(removal);

    assertThat(store.local(group.join(concurrent, dora)).refusal())
        .isEqualTo(Refusal.NEWCOMER_REMOVED);
    MemberOp again = group.join(concurrent, dora);
    assertThat(store.local(again).refusal()).isEqualTo(Refusal.NEWCOMER_REMOVED);
    assertThat(group.listed()).extracting(MemberOp::key).doesNotContain(again.key());
    assertThat(group.role(dora)).isNull();
  }

  @Test
  void the_largest_timestamp_does_not_make_a_join_irrevocable() {
    GroupState state =
        GroupState.of(List.of(group.create, link, join.withHlc(Long.MAX_VALUE), removal()));

    assertThat(state.membership(dora).isMember()).isFalse();
  }

  @Test
  void an_op_does_not_inherit_the_future_timestamp_of_an_ancestor() {
    MemberOp removal = removal();
    MemberOp future = link.withHlc(Hlc.of(RecordFactory.NOW + 730 * Hlc.DAY_MS, 0));

    GroupState state = GroupState.of(List.of(group.create, future, join, removal));

    assertThat(state.membership(dora).roleChanges())
        .extracting(Membership.RoleChange::from)
        .containsExactly(join.hlc(), removal.hlc());
  }
}

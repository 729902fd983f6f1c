package dev.parley.node.store.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A key of the roster is a person, a link or a node, and never two of these.
class RoleConfusionAttackTest {

  private final Address ada = RecordFactory.user(1);
  private final Address mallory = RecordFactory.user(2);
  private final Address node = RecordFactory.user(3);
  private TestStore store;
  private ScriptedGroup roster;
  private MemberOp poster;

  @BeforeEach
  void open(@TempDir Path directory) {
    MemberOp create = RecordFactory.create(ada, 1, ChatKind.NETWORK, "Club", RecordFactory.NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), RecordFactory.NOW);
    roster = new ScriptedGroup(store, create);
    roster.accepted(roster.add(ada, mallory, Role.MEMBER, Terms.NONE));
    roster.accepted(roster.add(ada, node, Role.NODE, Terms.NONE));
    poster = link(4, Terms.NONE.with(Term.APPROVAL));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void neither_a_link_nor_an_admin_gives_a_key_a_second_role() {
    assertRefused(roster.join(poster, node));
    assertRefused(roster.join(link(5, Terms.NONE), poster.target()));
    assertRefused(
        roster.join(link(6, Terms.NONE.with(Term.FOR_NODES)), mallory, Role.NODE, Terms.NONE));
    assertRefused(roster.add(ada, node, Role.ADMIN, Terms.NONE));
    assertRefused(roster.add(ada, mallory, Role.INVITATION, Terms.NONE));
  }

  @Test
  void a_replicated_second_role_takes_nothing_from_a_node_or_a_person() {
    roster.replica(roster.join(poster, node));
    roster.replica(
        roster.join(link(6, Terms.NONE.with(Term.FOR_NODES)), mallory, Role.NODE, Terms.NONE));

    RosterRows rows = new RosterRows(store.database);
    assertThat(rows.statusOf(node)).isEqualTo(RosterStatus.NODE);
    assertThat(new WaitingList(rows).read()).isEmpty();
    assertThat(rows.statusOf(mallory)).isEqualTo(RosterStatus.MEMBER);
    roster.accepted(roster.add(ada, mallory, Role.ADMIN, Terms.NONE));
  }

  private MemberOp link(int key, Terms terms) {
    return roster.accepted(roster.add(ada, RecordFactory.user(key), Role.INVITATION, terms));
  }

  private void assertRefused(MemberOp op) {
    assertThat(store.local(op).refusal()).isEqualTo(Refusal.KEY_IN_USE);
  }
}

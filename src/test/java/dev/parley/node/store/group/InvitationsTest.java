package dev.parley.node.store.group;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.protocol.Role.ADMIN;
import static dev.parley.protocol.Role.INVITATION;
import static dev.parley.protocol.Role.MEMBER;
import static dev.parley.protocol.Role.NODE;
import static dev.parley.protocol.records.Terms.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.groups.GroupInfo;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Invitation.State;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/// What the store accepts from its own clients, and answers, about links and the roster.
@Tag("slow")
class InvitationsTest {

  @TempDir Path directory;

  private final Address root = user(1);
  private final Address ada = user(2);
  private final Address ben = user(3);
  private final Address cem = user(4);
  private final Address link = user(5);
  private final Address node = user(6);
  private TestStore store;
  private ScriptedGroup roster;
  private ScriptedGroup group;

  @BeforeEach
  void open() {
    MemberOp create = RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), NOW);
    roster = new ScriptedGroup(store, create);
    group = new ScriptedGroup(store, RecordFactory.create(ada, 1, ChatKind.GROUP, "Crew", NOW));
    roster.accepted(roster.add(root, ada, ADMIN, NONE));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void a_link_lets_people_in_until_it_is_used_up() {
    MemberOp add = link(group, NONE.with(Term.USES, 1));
    List<Hash> heads = group.heads();
    group.accepted(group.join(add, ben));

    assertThat(group.role(ben)).isEqualTo(MEMBER);
    assertThat(group.role(link)).isNull();
    assertThat(group.heads()).isEqualTo(heads);
    assertThat(store.local(group.join(add, cem)).refusal()).isEqualTo(Refusal.INVITATION_USED_UP);
    assertThat(store.local(group.join(add, ben)).status()).isEqualTo(Status.KNOWN);
    assertThat(group.invitations(ada))
        .singleElement()
        .returns(List.of(ben), Invitation::joined)
        .returns(State.USED_UP, Invitation::state);
    assertThat(store.replays).isZero();
  }

  @Test
  void expiry_and_uses_do_not_apply_to_joins_from_other_nodes() {
    MemberOp add = link(group, NONE.with(Term.EXPIRES, NOW + 100).with(Term.USES, 1));
    store.nowMs += 1_000;
    assertThat(store.local(group.join(add, ben)).refusal()).isEqualTo(Refusal.INVITATION_EXPIRED);

    group.replica(group.join(add, ben));
    group.replica(group.join(add, cem));
    assertThat(store.members(ada, group.id)).containsOnlyKeys(ada, ben, cem);
  }

  @Test
  void a_link_cannot_make_an_admin_a_node_or_another_link() {
    MemberOp add = link(roster, NONE);
    for (Role role : List.of(ADMIN, NODE, INVITATION)) {
      assertThat(store.local(roster.join(add, ben, role, NONE)).refusal())
          .isEqualTo(Refusal.NOT_INVITED);
    }
  }

  @Test
  void a_revocation_must_name_the_joins_and_then_keeps_them() {
    MemberOp add = link(group, NONE);
    MemberOp join = group.accepted(group.join(add, ben));
    Outcome refused = store.local(group.remove(ada, link, INVITATION, List.of()));
    assertThat(refused.refusal()).isEqualTo(Refusal.STALE_PREV);
    assertThat(refused.unseen()).containsExactly(join.key());

    group.accepted(group.remove(ada, link, INVITATION, refused.unseen()));
    assertThat(store.local(group.join(add, cem)).refusal()).isEqualTo(Refusal.INVITATION_REVOKED);
    group.replica(group.join(add, cem));
    assertThat(store.members(ada, group.id)).containsOnlyKeys(ada, ben);
    assertThat(group.invitations(ada)).isEmpty();
    assertThat(store.replays).isZero();
  }

  @Test
  void a_revocation_with_undo_throws_out_who_came_by_the_link() {
    MemberOp add = link(group, NONE);
    MemberOp join = group.accepted(group.join(add, ben));

    assertThat(group.undo(group.remove(ada, link, INVITATION, List.of())).status())
        .isEqualTo(Status.STORED);
    assertThat(group.role(ben)).isNull();
    assertThat(store.inbox(ben)).isEmpty();
    assertThat(store.local(join).refusal()).isEqualTo(Refusal.INVITATION_REVOKED);
  }

  @Test
  void a_link_can_remove_itself_and_its_joins_stay() {
    MemberOp add = link(group, NONE);
    group.accepted(group.join(add, ben));
    group.accepted(group.op(link, OpType.REMOVE, link, INVITATION, NONE, List.of(add.key())));

    assertThat(store.local(group.join(add, cem)).refusal()).isEqualTo(Refusal.INVITATION_REVOKED);
    assertThat(store.members(ada, group.id)).containsOnlyKeys(ada, ben);
  }

  @Test
  void who_was_removed_cannot_come_back_by_an_older_link_but_who_left_can() {
    MemberOp add = link(group, NONE);
    MemberOp bens = group.accepted(group.join(add, ben));
    MemberOp cems = group.accepted(group.join(add, cem));
    assertThat(store.local(group.remove(cem, cem, MEMBER, List.of())).unseen())
        .containsExactly(cems.key());
    group.accepted(group.remove(cem, cem, MEMBER, List.of(cems.key())));
    group.accepted(group.remove(ada, ben, MEMBER, List.of(bens.key())));

    assertThat(store.local(group.join(add, ben)).refusal()).isEqualTo(Refusal.NEWCOMER_REMOVED);
    group.accepted(group.join(add, cem));
  }

  @Test
  void the_1001st_gets_neither_into_the_group_nor_into_the_network() {
    MemberOp inGroup = link(group, NONE);
    MemberOp inRoster = link(roster, NONE.with(Term.GROUP, group.id));
    IntStream.range(1, 1_000).forEach(i -> group.accepted(group.join(inGroup, user(1_000 + i))));

    assertThat(store.local(group.join(inGroup, ben)).refusal()).isEqualTo(Refusal.GROUP_FULL);
    assertThat(store.local(roster.join(inRoster, ben)).refusal()).isEqualTo(Refusal.GROUP_FULL);
  }

  @Test
  void a_link_that_is_revoked_in_its_group_lets_nobody_into_the_network() {
    link(group, NONE);
    MemberOp inRoster = link(roster, NONE.with(Term.GROUP, group.id));
    Invitation.Offer offer =
        store.reads.answer(
            new Query.InvitationOf(link, Bytes.of(Arrays.copyOf(group.id.view(), 16))));
    assertThat(offer.network())
        .returns("Club", Invitation.Destination::title)
        .returns(1, Invitation.Destination::members);
    assertThat(offer.group()).returns(group.id, Invitation.Destination::chat);

    group.accepted(group.remove(ada, link, INVITATION, List.of()));
    assertThat(store.local(roster.join(inRoster, ben)).refusal())
        .isEqualTo(Refusal.INVITATION_REVOKED);
  }

  @Test
  void a_nodes_key_admits_nobody() {
    MemberOp add = roster.join(addNodeAndBen(), link, INVITATION, NONE.with(Term.INVITER, ben));
    assertThat(store.local(add).refusal()).isNotNull();

    roster.replica(add);
    assertThat(store.local(roster.join(add, cem)).refusal()).isNotNull();
    roster.replica(roster.join(add, cem));

    assertThat(rosterStatuses(cem)).containsExactly(RosterStatus.STRANGER);
    assertThat(roster.invitations(ben)).isEmpty();
  }

  @Test
  void the_cost_of_a_join_does_not_grow_with_past_applicants() {
    MemberOp poster = link(roster, NONE.with(Term.APPROVAL));
    List<Long> reads = new ArrayList<>();

    for (int i = 100; i < 400; i++) {
      MemberOp join = roster.join(poster, user(i));
      reads.add(rowsRead(() -> roster.accepted(join)));
      roster.accepted(roster.remove(ada, user(i), MEMBER, List.of(join.key())));
    }

    assertThat(reads.getLast()).isPositive().isLessThan(2 * reads.get(10));
  }

  private long rowsRead(Runnable work) {
    RocksDB rocks = store.database.rocks();
    rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
    try {
      PerfContext counts = rocks.getPerfContext();
      counts.reset();
      work.run();
      return counts.getFromMemtableCount() + counts.getSeekOnMemtableCount();
    } finally {
      rocks.setPerfLevel(PerfLevel.DISABLE);
    }
  }

  @Test
  void no_link_brings_a_removed_key_back_but_an_admins_add_does() {
    roster.accepted(roster.add(ada, ben, MEMBER, NONE));
    roster.accepted(roster.remove(ada, ben, MEMBER, List.of()));
    store.nowMs += 1_000;
    MemberOp newer = link(roster, NONE);

    assertThat(store.local(roster.join(newer, ben)).refusal()).isEqualTo(Refusal.NEWCOMER_REMOVED);

    roster.accepted(roster.add(ada, ben, MEMBER, NONE));
    assertThat(rosterStatuses(ben)).containsExactly(RosterStatus.MEMBER);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_hostile_node_does_not_bring_a_removed_key_back(boolean backdatesLeave) {
    addNodeAndBen();
    MemberOp leave = roster.remove(ben, ben, MEMBER, List.of());
    store.nowMs += 1_000;
    roster.accepted(roster.remove(ada, ben, MEMBER, List.of()));
    MemberOp add = roster.add(ada, link, INVITATION, NONE);

    if (backdatesLeave) {
      roster.replica(leave);
    }
    roster.replica(add);
    roster.replica(roster.join(add, ben));

    assertThat(roster.role(ben)).isEqualTo(MEMBER);
    assertThat(rosterStatuses(ben)).containsExactly(RosterStatus.FORMER);
    assertThat(store.members(ada, roster.id)).doesNotContainKey(ben);
  }

  @Test
  void more_joins_than_a_row_holds_neither_bring_a_removed_key_back_nor_lock_a_member_out() {
    MemberOp add = link(roster, NONE);
    roster.accepted(roster.join(add, cem));
    roster.accepted(roster.add(ada, ben, MEMBER, NONE));
    roster.accepted(roster.remove(ada, ben, MEMBER, List.of()));

    for (int i = 0; i < 65; i++) {
      roster.replica(roster.join(add, ben));
      roster.replica(roster.join(add, cem));
    }

    assertThat(rosterStatuses(ben, cem)).containsExactly(RosterStatus.FORMER, RosterStatus.MEMBER);
  }

  @Test
  void leaving_first_does_not_escape_a_removal() {
    MemberOp add = link(roster, NONE);
    MemberOp join = roster.accepted(roster.join(add, ben));
    roster.accepted(roster.remove(ben, ben, MEMBER, List.of(join.key())));

    assertThat(store.local(roster.join(add, ben)).refusal()).isEqualTo(Refusal.NEWCOMER_REMOVED);
  }

  @Test
  void an_admin_who_steps_down_or_is_demoted_stays_in() {
    MemberOp add = link(roster, NONE);
    for (Address by : List.of(ben, root)) {
      Address user = by.equals(ben) ? ben : cem;
      roster.accepted(roster.join(add, user));
      roster.accepted(roster.add(root, user, ADMIN, NONE));

      roster.accepted(roster.add(by, user, MEMBER, NONE));

      assertThat(rosterStatuses(user)).containsExactly(RosterStatus.MEMBER);
    }
  }

  @Test
  void another_admin_of_a_group_cannot_revive_a_link_into_the_network() {
    link(group, NONE);
    MemberOp add = link(roster, NONE.with(Term.GROUP, group.id));
    roster.accepted(roster.add(ada, ben, MEMBER, NONE));
    group.accepted(group.add(ada, ben, ADMIN, NONE));
    group.accepted(group.remove(ben, link, INVITATION, List.of()));

    group.accepted(group.add(ben, link, INVITATION, NONE));

    assertThat(store.local(roster.join(add, cem)).refusal()).isEqualTo(Refusal.INVITATION_REVOKED);
  }

  @Test
  void a_removal_from_the_network_ends_the_links_to_groups() {
    MemberOp add = link(group, NONE);

    roster.accepted(roster.remove(root, ada, MEMBER, List.of()));

    assertThat(store.local(group.join(add, ben)).refusal()).isEqualTo(Refusal.INVITER_LEFT);
  }

  @Test
  void a_link_for_an_admin_appoints_nobody_once_it_has_a_second_join() {
    MemberOp add = roster.accepted(roster.add(root, link, INVITATION, NONE.with(Term.ADMIN)));
    MemberOp join = roster.accepted(roster.join(add, ben));
    assertThat(joinsOfNewAdmins()).containsExactly(join.key());

    MemberOp second = roster.replica(roster.join(add, cem));
    assertThat(joinsOfNewAdmins()).isEmpty();

    roster.replica(roster.remove(ada, link, INVITATION, List.of(second.key())));
    assertThat(rosterStatuses(ben)).containsExactly(RosterStatus.STRANGER);
    assertThat(joinsOfNewAdmins()).isEmpty();
  }

  @Test
  void only_the_root_keys_own_link_makes_it_appoint_an_admin() {
    Terms terms = NONE.with(Term.ADMIN).with(Term.INVITER, root);
    MemberOp ofNode = roster.join(addNodeAndBen(), user(7), INVITATION, terms);
    roster.replica(ofNode);
    roster.replica(roster.join(ofNode, user(8)));
    roster.accepted(roster.join(link(roster, terms), cem));

    assertThat(joinsOfNewAdmins()).isEmpty();
  }

  private List<Hash> joinsOfNewAdmins() {
    return store.reads.answer(new RosterQuery.JoinsOfNewAdmins()).ids();
  }

  @Test
  void joining_and_leaving_again_and_again_at_a_hostile_node_does_not_prevent_a_removal() {
    MemberOp add = link(roster, NONE);
    for (int i = 0; i < 64; i++) {
      MemberOp join = roster.replica(roster.join(add, ben));
      roster.replica(roster.remove(ben, ben, MEMBER, List.of(join.key())));
    }
    MemberOp last = roster.replica(roster.join(add, ben));

    assertThat(store.local(roster.remove(ada, ben, MEMBER, List.of())).unseen())
        .contains(last.key());
    for (List<Hash> unseen;
        (unseen = store.local(roster.remove(ada, ben, MEMBER, List.of())).unseen()).size() > 0; ) {
      List<Hash> prev = Stream.concat(roster.heads().stream(), unseen.stream().limit(15)).toList();
      roster.accepted(roster.op(ada, OpType.CONFIGURE, ada, MEMBER, NONE, prev));
    }
    assertThat(roster.role(ben)).isNull();
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD", "REMOVE"})
  void a_senior_can_undo_the_purge_of_an_admin_who_has_stepped_down_or_left(OpType givingUp) {
    List<Hash> before = roster.heads();
    roster.accepted(
        roster.op(ada, OpType.PURGE, ada, MEMBER, NONE.with(Term.AUTHORS, ben), before));
    roster.accepted(roster.op(ada, givingUp, ada, MEMBER, NONE, roster.heads()));

    assertThat(roster.undo(roster.op(root, OpType.REMOVE, ada, MEMBER, NONE, before)).status())
        .isEqualTo(Status.STORED);
    assertThat(new RosterRows(store.database).purges()).isEmpty();
    assertThat(roster.role(ada)).isNull();
  }

  @Test
  void a_link_whose_group_is_the_roster_lets_nobody_in() {
    MemberOp add = link(roster, NONE.with(Term.GROUP, roster.id));
    assertThat(store.local(roster.join(add, ben)).refusal()).isEqualTo(Refusal.INVITATION_REVOKED);
  }

  @Test
  void invitations_come_in_pages() {
    IntStream.range(0, 5)
        .forEach(i -> group.accepted(group.add(ada, user(100 + i), INVITATION, NONE)));
    Invitation.Page first = group.page(ada, 3, null);
    Invitation.Page second = group.page(ada, 3, first.next());

    assertThat(first.ownAdds()).containsExactly(group.create.key());
    assertThat(second.next()).isNull();
    assertThat(Stream.concat(first.invitations().stream(), second.invitations().stream()))
        .containsExactlyElementsOf(group.invitations(ada))
        .hasSize(5);
  }

  @Test
  void the_roster_is_published_with_its_settings_and_nodes_and_is_in_no_inbox() {
    List<RosterSummary> published = new ArrayList<>();
    store.roster.onChange(published::add);
    MemberOp nodeAdd = addNodeAndBen();
    roster.accepted(configure(NONE.with(Term.QUOTA, 5).with(Term.MESSAGE_DAYS, 7)));
    roster.accepted(configure(NONE.with(Term.QUOTA, 6)));

    RosterSummary now = store.roster.current();
    assertThat(published).hasSize(4).last().isEqualTo(now);
    assertThat(now.nodes()).containsExactly(new RosterSummary.Node(node, nodeAdd.key()));
    assertThat(now.settings())
        .returns(6L, NetworkSettings::quota)
        .returns(7L, NetworkSettings::messageDays);
    assertThat(now).returns(2, RosterSummary::people).returns(root, RosterSummary::root);
    assertThat(now.lastRemoval()).isLessThan(published.getFirst().version());
    assertThat(store.inbox(ben)).isEmpty();
    assertThat(rosterStatuses(ada, ben, node, cem))
        .containsExactly(
            RosterStatus.ADMIN, RosterStatus.MEMBER, RosterStatus.NODE, RosterStatus.STRANGER);

    roster.accepted(roster.remove(ada, node, NODE, List.of()));
    assertThat(store.roster.current().nodes()).isEmpty();
    assertThat(store.roster.current().lastRemoval()).isGreaterThan(now.version());
    assertThat(rosterStatuses(node)).containsExactly(RosterStatus.FORMER);
  }

  @Test
  void a_group_takes_no_node_no_setting_and_no_purge() {
    Terms terms = NONE.with(Term.QUOTA, 1);
    for (MemberOp op :
        List.of(
            group.add(ada, node, NODE, NONE),
            group.op(ada, OpType.CONFIGURE, ada, MEMBER, terms, group.heads()),
            group.op(ada, OpType.PURGE, ada, MEMBER, terms, group.heads()))) {
      assertThat(store.local(op).refusal()).isEqualTo(Refusal.INVALID);
    }
  }

  @Test
  void a_group_takes_a_description_and_pins_from_an_admin_and_with_no_other_term() {
    Terms described = GroupInfo.termsOf("Rowing");
    Terms pinned = GroupInfo.termsOf(List.of(new GroupInfo.Pin(group.heads().getFirst(), 1)));
    group.accepted(group.add(ada, ben, MEMBER, NONE));
    group.accepted(group.op(ada, OpType.CONFIGURE, ada, MEMBER, described, group.heads()));
    group.accepted(group.op(ada, OpType.CONFIGURE, ada, MEMBER, pinned, group.heads()));

    MemberOp ofMember = group.op(ben, OpType.CONFIGURE, ben, MEMBER, pinned, group.heads());
    MemberOp mixed =
        group.op(ada, OpType.CONFIGURE, ada, MEMBER, described.with(Term.QUOTA, 1), group.heads());
    assertThat(store.local(ofMember).refusal()).isEqualTo(Refusal.NOT_ADMIN);
    assertThat(store.local(mixed).refusal()).isEqualTo(Refusal.INVALID);
  }

  private MemberOp link(ScriptedGroup in, Terms terms) {
    return in.accepted(in.add(ada, link, INVITATION, terms));
  }

  private MemberOp addNodeAndBen() {
    roster.accepted(roster.add(ada, ben, MEMBER, NONE));
    return roster.accepted(roster.add(root, node, NODE, NONE));
  }

  private MemberOp configure(Terms terms) {
    return roster.op(ada, OpType.CONFIGURE, ada, MEMBER, terms, roster.heads());
  }

  private List<RosterStatus> rosterStatuses(Address... keys) {
    return store.reads.answer(new Query.RosterStatusesOf(List.of(keys))).rosterStatuses();
  }
}

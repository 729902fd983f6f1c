package dev.parley.store.group;

import static dev.parley.protocol.Role.ADMIN;
import static dev.parley.protocol.Role.INVITATION;
import static dev.parley.protocol.Role.MEMBER;
import static dev.parley.protocol.Role.NODE;
import static dev.parley.protocol.Terms.NONE;
import static dev.parley.store.Records.NOW;
import static dev.parley.store.Records.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.bus.Invitation;
import dev.parley.bus.Invitation.State;
import dev.parley.bus.MembersPage;
import dev.parley.bus.Outcome;
import dev.parley.bus.Outcome.Status;
import dev.parley.bus.Query;
import dev.parley.bus.Refusal;
import dev.parley.bus.Roster;
import dev.parley.bus.Standing;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.NetworkSettings;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.Term;
import dev.parley.protocol.Terms;
import dev.parley.store.Records;
import dev.parley.store.TestStore;
import dev.parley.store.db.StoreOptions;
import dev.parley.store.rows.RosterRows;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the store accepts from its own clients, and answers, about links and the roster. */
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
    MemberOp create = Records.create(root, 1, ChatKind.NETWORK, "Club", NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), NOW);
    roster = new ScriptedGroup(store, create);
    group = new ScriptedGroup(store, Records.create(ada, 1, ChatKind.GROUP, "Crew", NOW));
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
  void the_257th_gets_neither_into_the_group_nor_into_the_network() {
    MemberOp inGroup = link(group, NONE);
    MemberOp inRoster = link(roster, NONE.with(Term.GROUP, group.id));
    IntStream.range(1, 256).forEach(i -> group.accepted(group.join(inGroup, user(1_000 + i))));

    assertThat(store.local(group.join(inGroup, ben)).refusal()).isEqualTo(Refusal.GROUP_FULL);
    assertThat(store.local(roster.join(inRoster, ben)).refusal()).isEqualTo(Refusal.GROUP_FULL);
  }

  @Test
  void a_link_that_is_revoked_in_its_group_lets_nobody_into_the_network() {
    link(group, NONE);
    MemberOp inRoster = link(roster, NONE.with(Term.GROUP, group.id));
    Invitation.Offer offer =
        (Invitation.Offer)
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
  void a_node_invites_for_a_member_until_the_member_leaves() {
    MemberOp add = roster.accepted(memberLink(addNodeAndBen(), link));
    roster.accepted(roster.join(add, cem));
    assertThat(roster.invitations(ben)).singleElement().returns(ben, Invitation::maker);
    assertThat(roster.invitations(cem)).isEmpty();
    MembersPage members =
        (MembersPage) store.reads.answer(new Query.Members(ada, roster.id, 10, null));
    assertThat(members.members())
        .filteredOn(member -> member.inviter() != null)
        .singleElement()
        .returns(cem, MembersPage.Member::address)
        .returns(ben, MembersPage.Member::inviter);

    roster.accepted(roster.remove(ben, ben, MEMBER, List.of()));
    assertThat(store.local(roster.join(add, user(9))).refusal()).isEqualTo(Refusal.INVITER_LEFT);
  }

  @Test
  void the_adds_of_several_nodes_for_one_link_share_its_uses() {
    List<MemberOp> adds = signedByTwoNodes();

    roster.accepted(roster.join(adds.get(0), cem));

    assertThat(store.local(roster.join(adds.get(1), user(9))).refusal())
        .isEqualTo(Invitation.State.USED_UP.refusal());
  }

  @Test
  void revoking_one_of_those_adds_revokes_the_link() {
    List<MemberOp> adds = signedByTwoNodes();
    List<Hash> first = List.of(adds.get(0).key());

    roster.accepted(roster.op(link, OpType.REMOVE, link, INVITATION, NONE, first));

    assertThat(store.local(roster.join(adds.get(1), cem)).refusal())
        .isEqualTo(Refusal.INVITATION_REVOKED);
  }

  /** Ben's request for a link with one use has reached two nodes at once. */
  private List<MemberOp> signedByTwoNodes() {
    Terms terms = NONE.with(Term.USES, 1).with(Term.INVITER, ben);
    List<MemberOp> adds = new ArrayList<>();
    for (MemberOp nodeAdd :
        List.of(addNodeAndBen(), roster.accepted(roster.add(root, user(7), NODE, NONE)))) {
      adds.add(roster.join(nodeAdd, link, INVITATION, terms));
    }
    adds.forEach(roster::replica);
    return adds;
  }

  @Test
  void a_member_gets_10_live_links_and_20_a_day() {
    MemberOp nodeAdd = addNodeAndBen();
    for (int round = 0; round < 2; round++) {
      List<MemberOp> links = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        links.add(roster.accepted(memberLink(nodeAdd, user(100 + 10 * round + i))));
      }
      assertThat(store.local(memberLink(nodeAdd, link)).refusal())
          .isEqualTo(Refusal.TOO_MANY_INVITATIONS);
      links.forEach(
          add ->
              roster.accepted(
                  roster.op(
                      add.target(),
                      OpType.REMOVE,
                      add.target(),
                      INVITATION,
                      NONE,
                      List.of(add.key()))));
    }
    assertThat(store.local(memberLink(nodeAdd, link)).refusal())
        .isEqualTo(Refusal.TOO_MANY_INVITATIONS);
    store.nowMs += Hlc.DAY_MS;
    roster.accepted(memberLink(nodeAdd, link));
  }

  @Test
  void members_get_no_links_if_the_settings_say_so() {
    MemberOp nodeAdd = addNodeAndBen();
    roster.accepted(configure(NONE.with(Term.MEMBERS_INVITE, 0)));
    assertThat(store.local(memberLink(nodeAdd, link)).refusal()).isEqualTo(Refusal.NOT_ADMIN);
  }

  @Test
  void the_links_of_members_end_when_members_may_no_longer_invite() {
    MemberOp add = roster.accepted(memberLink(addNodeAndBen(), link));
    roster.accepted(configure(NONE.with(Term.MEMBERS_INVITE, 0)));
    assertThat(store.local(roster.join(add, cem)).refusal()).isEqualTo(Refusal.INVITATION_REVOKED);
  }

  @Test
  void joining_and_leaving_again_and_again_does_not_prevent_a_removal() {
    MemberOp add = link(roster, NONE);
    for (int i = 0; i < 64; i++) {
      MemberOp join = roster.accepted(roster.join(add, ben));
      roster.accepted(roster.remove(ben, ben, MEMBER, List.of(join.key())));
    }
    MemberOp last = roster.accepted(roster.join(add, ben));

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
    List<Roster> published = new ArrayList<>();
    store.roster.onChange(published::add);
    MemberOp nodeAdd = addNodeAndBen();
    roster.accepted(configure(NONE.with(Term.QUOTA, 5).with(Term.MESSAGE_DAYS, 7)));
    roster.accepted(configure(NONE.with(Term.QUOTA, 6)));

    Roster now = store.roster.current();
    assertThat(published).hasSize(4).last().isEqualTo(now);
    assertThat(now.nodes()).containsExactly(new Roster.Node(node, nodeAdd.key()));
    assertThat(now.settings())
        .returns(6L, NetworkSettings::quota)
        .returns(7L, NetworkSettings::messageDays);
    assertThat(now).returns(2, Roster::people).returns(root, Roster::root);
    assertThat(now.lastRemoval()).isLessThan(published.get(0).version());
    assertThat(store.inbox(ben)).isEmpty();
    assertThat(standings(ada, ben, node, cem))
        .containsExactly(Standing.ADMIN, Standing.MEMBER, Standing.NODE, Standing.STRANGER);

    roster.accepted(roster.remove(ada, node, NODE, List.of()));
    assertThat(store.roster.current().nodes()).isEmpty();
    assertThat(store.roster.current().lastRemoval()).isGreaterThan(now.version());
    assertThat(standings(node)).containsExactly(Standing.FORMER);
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

  private MemberOp link(ScriptedGroup in, Terms terms) {
    return in.accepted(in.add(ada, link, INVITATION, terms));
  }

  private MemberOp addNodeAndBen() {
    roster.accepted(roster.add(ada, ben, MEMBER, NONE));
    return roster.accepted(roster.add(root, node, NODE, NONE));
  }

  private MemberOp memberLink(MemberOp nodeAdd, Address key) {
    return roster.join(nodeAdd, key, INVITATION, NONE.with(Term.INVITER, ben));
  }

  private MemberOp configure(Terms terms) {
    return roster.op(ada, OpType.CONFIGURE, ada, MEMBER, terms, roster.heads());
  }

  private List<Standing> standings(Address... keys) {
    return ((Standing.Page) store.reads.answer(new Query.StandingsOf(List.of(keys)))).standings();
  }
}

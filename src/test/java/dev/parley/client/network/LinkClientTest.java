package dev.parley.client.network;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.parley.client.ClientOptions;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.GroupUpdates;
import dev.parley.client.network.LinkRefusedException.Reason;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLinks;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LinkClientTest {

  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private Hash group;

  @BeforeEach
  void found(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    ada = club.person("Ada", Role.ADMIN);
    group = groupOf(ada);
  }

  @AfterEach
  void close() {
    club.close();
  }

  private static Hash groupOf(ChatClientImpl admin) {
    return await(admin.groups().create(ChatKind.GROUP, "Rowing")).chat();
  }

  private JoinLink groupLink(LinkOptions options) {
    return await(ada.links().forGroup(group, options)).link();
  }

  private static Link listed(ChatClientImpl user, Hash chat, JoinLink link) {
    return await(user.links().list(chat)).stream()
        .filter(one -> one.address().equals(link.key().address()))
        .findFirst()
        .orElse(null);
  }

  private List<Address> members() {
    return await(ada.encrypted().members(group)).members().stream().map(Member::address).toList();
  }

  private static LinkRefusedException refusal(ChatClientImpl user, JoinLink link) {
    return (LinkRefusedException) catchThrowable(() -> await(user.links().join(link))).getCause();
  }

  @Test
  void a_group_that_was_joined_by_the_link_of_a_colleague_is_no_request() {
    ChatClientImpl mara = club.stranger();
    await(mara.links().join(groupLink(LinkOptions.GROUP)));
    Recipient chat = new Recipient.Group(group);

    assertThat(await(mara.fromCoMembers(List.of(chat)))).containsOnly(chat);
  }

  @Test
  void a_join_whose_signature_has_become_stale_is_signed_again() {
    JoinLink link = groupLink(LinkOptions.GROUP);
    AtomicLong lagMs = new AtomicLong();
    SigningKey mara = SigningKey.random();
    ParleyClientImpl client =
        ParleyClientImpl.blocking(
            ClientOptions.of(link.node(), mara)
                .withClock(
                    () -> Instant.ofEpochMilli(ada.encrypted().plain().nowMs() - lagMs.get())));

    // The predicate runs between the preview and the signing.
    await(LinkClient.of(client).joinAgain(link, _ -> lagMs.addAndGet(60_000) > 0, null));

    assertThat(members()).contains(mara.address());
  }

  @Test
  void one_link_brings_a_newcomer_into_the_network_and_an_encrypted_group() {
    JoinLink link = JoinLink.parse(groupLink(LinkOptions.GROUP).url());
    ChatClientImpl mara = club.stranger();

    LinkPreview preview = await(mara.links().look(link));
    assertThat(preview.group().title()).isEqualTo("Rowing");
    assertThat(preview.inviter()).isEqualTo(new Inviter(ada.address(), "Ada"));
    assertThat(club.people()).doesNotContain(mara.address());

    await(mara.links().join(link));
    await(mara.encrypted().keys().check());
    Recipient chat = new Recipient.Group(group);
    assertThat(await(ada.send(chat, "welcome")).excluded()).isEmpty();
    assertThat(await(mara.messages(chat, MessageFilter.latest(5))).page().messages())
        .extracting(ChatMessage::text)
        .containsExactly("welcome");
    assertThat(members()).containsExactlyInAnyOrder(ada.address(), mara.address());
    assertThat(await(mara.conversations(InboxFilter.ALL, 5, null)).page().conversations())
        .singleElement()
        .matches(line -> line.accepted() && line.unread() == 1);
    Map<Address, String> names = Map.of(ada.address(), "Ada", mara.address(), "Mara");
    assertThat(GroupUpdates.seenBy(mara, group))
        .extracting(update -> update.describe(names::get))
        .containsExactly("Ada created the group.", "Mara joined with Ada's link.");
  }

  @Test
  void an_admin_invites_a_person_and_the_next_one_is_told_whom_to_ask() {
    ChatClientImpl ben = club.person("Ben", Role.ADMIN);
    JoinLink link = await(ben.links().forPerson(LinkOptions.PERSON)).link();
    ChatClientImpl mara = club.stranger();

    assertThat(await(mara.links().join(link)).inviter().address()).isEqualTo(ben.address());

    assertThat(refusal(club.stranger(), link))
        .hasMessage("This link has been used up. Ask Ben (" + ben.address() + ") for a new one.");
    assertThat(await(mara.network().colleagues()))
        .filteredOn(person -> person.address().equals(mara.address()))
        .extracting(NetworkMember::invitedBy)
        .containsExactly(ben.address());
  }

  @Test
  void only_its_maker_sees_a_link_again() {
    ChatClientImpl ben = club.person("Ben", Role.ADMIN);
    JoinLink link = await(ben.links().forPerson(LinkOptions.PERSON)).link();
    Link listed = listed(ben, club.network.id(), link);

    assertThat(await(ben.links().recover(List.of(listed))).get(listed.address()).url())
        .isEqualTo(link.url());
    assertThat(await(ada.links().recover(List.of(listed)))).isEmpty();
    await(ben.links().revoke(listed));

    assertThat(refusal(club.stranger(), link).reason()).isEqualTo(Reason.REVOKED);
  }

  @Test
  void a_link_says_that_it_is_unknown_expired_or_for_nodes() {
    JoinLink unknown =
        JoinLinks.random(URI.create("http://x"), JoinLink.Form.GROUP, group, new SecureRandom());
    JoinLink forNode = await(ada.links().forNode(LinkOptions.NODE)).link();
    JoinLink brief = groupLink(LinkOptions.GROUP.withLifetime(Duration.ofMinutes(1)));
    club.clock.advance(Duration.ofMinutes(2));
    ChatClientImpl mara = club.stranger();

    assertThat(refusal(mara, unknown).reason()).isEqualTo(Reason.UNKNOWN);
    assertThat(refusal(mara, forNode).reason()).isEqualTo(Reason.FOR_NODES);
    assertThat(refusal(mara, brief)).hasMessageStartingWith("This link has expired. Ask Ada");
  }

  @Test
  void a_member_invites_nobody_and_her_link_to_a_group_is_for_colleagues_only() {
    ChatClientImpl ben = club.person("Ben", Role.MEMBER);

    NewLink made = await(ben.links().forGroup(groupOf(ben), LinkOptions.GROUP));

    assertThatThrownBy(() -> await(ben.links().forPerson(LinkOptions.PERSON)))
        .hasMessageContaining("only an admin");
    assertThat(made.membersOnly()).isTrue();
    assertThat(refusal(club.stranger(), made.link()).reason()).isEqualTo(Reason.MEMBERS_ONLY);
    assertThat(await(ada.links().join(made.link())).network()).isNull();
  }

  @Test
  void revoking_keeps_more_joins_than_one_op_can_name_in_the_group_and_in_the_network() {
    JoinLink link = groupLink(LinkOptions.GROUP);
    List<Address> joined = club.join(link, 35);

    await(ada.links().revoke(listed(ada, group, link)));

    assertThat(members()).containsAll(joined);
    assertThat(club.people()).containsAll(joined);
    assertThat(listed(ada, group, link)).isNull();
    assertThat(listed(ada, club.network.id(), link)).isNull();
    assertThat(refusal(club.stranger(), link).reason()).isEqualTo(Reason.REVOKED);
  }

  @Test
  void throwing_out_removes_those_who_came_by_this_link_and_no_others() {
    JoinLink leaked = groupLink(LinkOptions.GROUP);
    Address stays = club.join(groupLink(LinkOptions.GROUP), 1).getFirst();
    club.join(leaked, 2);
    ChatClientImpl eve = club.stranger();
    await(eve.links().join(leaked));

    await(ada.links().removeInvitees(listed(ada, club.network.id(), leaked)));

    assertThat(refusal(eve, groupLink(LinkOptions.GROUP)).reason()).isEqualTo(Reason.REMOVED);
    assertThat(members()).containsExactlyInAnyOrder(ada.address(), stays);
    assertThat(club.people()).containsExactlyInAnyOrder(ada.address(), stays);
  }

  @Test
  void the_user_is_asked_before_more_than_200_joins_are_confirmed_in_a_day() {
    JoinLink link = groupLink(LinkOptions.GROUP.withUses(101));
    List<Address> joined = club.join(link, 101);

    assertThatThrownBy(() -> await(ada.links().revoke(listed(ada, group, link))))
        .hasCauseInstanceOf(ManyJoinsException.class);

    LinkClient allowed = LinkClient.of(ada.encrypted().plain().allowingManyJoins());
    await(allowed.revoke(listed(ada, club.network.id(), link)));
    assertThat(club.people()).containsAll(joined);
    assertThat(listed(ada, club.network.id(), link)).isNull();
  }

  @Test
  void those_who_came_by_a_link_can_leave_and_can_be_removed() {
    JoinLink link = groupLink(LinkOptions.GROUP);
    ChatClientImpl mara = club.stranger();
    await(mara.links().join(link));
    Address other = club.join(link, 1).getFirst();

    await(mara.groups().leave(group));
    await(ada.groups().remove(group, other));

    assertThat(members()).containsExactly(ada.address());
  }

  @Test
  void undoing_an_admin_throws_out_the_admins_guests_but_not_those_of_others() {
    JoinLink link = groupLink(LinkOptions.GROUP);
    List<Address> guests = club.join(link, 20);
    ChatClientImpl eve = club.stranger();
    await(eve.links().join(link));
    await(ada.groups().add(group, eve.address(), Role.ADMIN));
    await(ada.network().add(eve.address(), Role.ADMIN));
    club.join(await(eve.links().forGroup(group, LinkOptions.GROUP)).link(), 2);

    await(ada.groups().send(await(ada.groups().prepareUndo(group, eve.address()))));

    assertThat(members()).hasSize(21).contains(ada.address()).containsAll(guests);
  }

  @Test
  void a_link_is_revoked_an_hour_after_it_has_ended_and_its_joins_stay() {
    JoinLink live = groupLink(LinkOptions.GROUP);
    JoinLink usedUp = groupLink(LinkOptions.GROUP.withUses(1));
    Address joined = club.join(usedUp, 1).getFirst();

    club.clock.advance(Duration.ofMinutes(50));
    await(ada.links().runHousekeeping(group));
    assertThat(listed(ada, group, usedUp)).isNotNull();

    club.clock.advance(Duration.ofMinutes(11));
    ada.events().handler(_ -> {});
    await().until(() -> listed(ada, group, usedUp) == null);
    assertThat(listed(ada, club.network.id(), usedUp)).isNull();
    assertThat(listed(ada, group, live)).isNotNull();
    assertThat(members()).contains(joined);
  }
}

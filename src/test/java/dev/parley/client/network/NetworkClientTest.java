package dev.parley.client.network;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.parley.client.ApiException;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.http.Retries;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class NetworkClientTest {

  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private ChatClientImpl ben;
  private NetworkClient admin;

  @BeforeEach
  void found(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    ada = club.person("Ada", Role.ADMIN);
    ben = club.person("Ben", Role.MEMBER);
    admin = ada.network();
  }

  @AfterEach
  void close() {
    club.close();
  }

  private Address guestOfBen() {
    await(admin.add(ben.address(), Role.ADMIN));
    return club.join(await(ben.links().forPerson(LinkOptions.PERSON)).link(), 1).getFirst();
  }

  @Test
  void a_dialog_with_a_colleague_is_no_request() {
    Recipient colleague = new Recipient.Peer(ben.address());
    Recipient outsider = new Recipient.Peer(SigningKey.random().address());

    assertThat(await(ada.fromCoMembers(List.of(colleague, outsider)))).containsOnly(colleague);
    assertThat(await(ada.fromCoMembers(List.of(colleague)))).containsOnly(colleague);
    assertThat(await(ada.fromCoMembers(List.of(outsider)))).isEmpty();
  }

  @Test
  void a_group_of_a_former_colleague_is_no_request() {
    Hash team = await(ben.groups().create(ChatKind.GROUP, "Team")).chat();
    await(ben.groups().add(team, ada.address(), Role.MEMBER));

    await(admin.remove(ben.address()));

    Recipient chat = new Recipient.Group(team);
    assertThat(await(ada.fromCoMembers(List.of(chat)))).containsOnly(chat);
  }

  @Test
  void replacing_an_account_revokes_the_link_by_which_it_joined() {
    JoinLink link = await(ada.links().forPerson(LinkOptions.GROUP)).link();

    await(admin.replace(club.join(link, 1).getFirst()));

    assertThatThrownBy(() -> club.join(link, 1)).hasCauseInstanceOf(LinkRefusedException.class);
  }

  @Test
  void colleagues_have_names_and_roles_and_the_root_key_is_none() {
    await(admin.add(ben.address(), Role.ADMIN));

    assertThat(await(ben.network().colleagues()))
        .extracting(NetworkMember::name, NetworkMember::role, NetworkMember::invitedBy)
        .containsExactlyInAnyOrder(
            tuple("Ada", Role.ADMIN, null), tuple("Ben", Role.ADMIN, ada.address()));
  }

  @Test
  void a_removal_keeps_the_invitees_and_ends_the_stream_permanently() throws Exception {
    Address guest = guestOfBen();
    CompletableFuture<Void> ready = new CompletableFuture<>();
    CompletableFuture<Throwable> ended = new CompletableFuture<>();
    ben.events().exceptionHandler(ended::complete).handler(_ -> ready.complete(null));
    await(ready);

    await(admin.remove(ben.address()));

    assertThat(club.people()).containsExactlyInAnyOrder(ada.address(), guest);
    assertThat(await(admin.invitedBy(ben.address()))).containsExactly(guest);
    assertThat(await(ended))
        .hasMessageContaining("Ask one of its admins")
        .matches(failure -> !Retries.isTemporary(failure));
  }

  @Test
  void throwing_a_person_out_also_removes_joins_that_an_admin_has_confirmed() {
    guestOfBen();
    await(ada.links().revoke(await(ben.links().list(club.network.id())).getFirst()));
    guestOfBen();

    await(admin.removeInvitees(ben.address()));

    assertThat(club.people()).containsExactly(ada.address());
  }

  @Test
  void a_removal_ends_the_link_that_the_person_came_by_unless_it_is_kept() {
    JoinLink link = await(ada.links().forPerson(LinkOptions.GROUP)).link();
    List<Address> guests = club.join(link, 2);

    await(admin.removeAlone(guests.get(0)));
    Address later = club.join(link, 1).getFirst();
    await(admin.remove(guests.get(1)));

    assertThatThrownBy(() -> club.join(link, 1)).hasMessageContaining("turned off");
    assertThat(club.people()).containsExactlyInAnyOrder(ada.address(), ben.address(), later);
  }

  @Test
  void who_was_removed_with_a_link_does_not_return_by_another_one() {
    JoinLink leaked = await(ada.links().forPerson(LinkOptions.GROUP)).link();
    ChatClientImpl eve = club.stranger();
    await(eve.links().join(leaked));

    await(admin.removeInvitees(leaked.key().address()));

    JoinLink other = await(ada.links().forPerson(LinkOptions.GROUP)).link();
    assertThatThrownBy(() -> await(eve.links().join(other))).hasMessageContaining("were removed");
  }

  @Test
  void throwing_out_an_inviter_does_not_undo_the_removal_of_his_guest() {
    await(admin.add(ben.address(), Role.ADMIN));
    ChatClientImpl eve = club.stranger();
    await(eve.links().join(await(ben.links().forPerson(LinkOptions.PERSON)).link()));
    await(admin.remove(eve.address()));

    await(admin.removeInvitees(ben.address()));

    JoinLink other = await(ada.links().forPerson(LinkOptions.GROUP)).link();
    assertThatThrownBy(() -> await(eve.links().join(other))).hasMessageContaining("were removed");
  }

  @Test
  void a_new_key_neither_escapes_a_removal_of_invitees_nor_saves_the_link_of_the_old_one() {
    JoinLink link = await(ada.links().forPerson(LinkOptions.GROUP)).link();
    ChatClientImpl eve = club.stranger();
    await(eve.links().join(link));
    SigningKey next = SigningKey.random();
    club.succeed(eve, next);

    assertThat(await(admin.alsoRemoved(next.address()))).containsExactly(link.key().address());
    await(admin.removeInvitees(link.key().address()));

    assertThat(club.people()).containsExactlyInAnyOrder(ada.address(), ben.address());
  }

  @Test
  void a_removal_revokes_a_link_that_replaces_the_key() {
    JoinLink link = await(admin.replace(ben.address())).link();
    await(admin.add(ben.address(), Role.MEMBER));

    await(admin.remove(ben.address()));

    assertThatThrownBy(() -> club.joinAsSuccessor(link)).hasMessageContaining("turned off");
  }

  @Test
  void an_admin_who_keeps_a_successor_in_reserve_is_removed_under_both_keys() {
    await(admin.add(ben.address(), Role.ADMIN));
    club.replace(ben.encrypted().plain(), ben.address(), SigningKey.random());

    await(admin.remove(ben.address()));

    assertThat(club.people()).containsExactly(ada.address());
  }

  @Test
  void the_new_key_of_the_only_admin_is_an_admin_and_that_of_a_member_is_not() {
    NetworkClient root = NetworkClient.of(club.root());

    Address newAda = club.joinAsSuccessor(await(root.replace(ada.address())).link());
    Address newBen = club.joinAsSuccessor(await(root.replace(ben.address())).link());

    assertThat(await(root.colleagues()))
        .extracting(NetworkMember::address, NetworkMember::role)
        .containsExactlyInAnyOrder(tuple(newAda, Role.ADMIN), tuple(newBen, Role.MEMBER));
  }

  @Test
  void a_second_link_for_a_lost_key_revokes_the_first() {
    NetworkClient root = NetworkClient.of(club.root());
    JoinLink mislaid = await(root.replace(ada.address())).link();
    JoinLink forBen = await(root.replace(ben.address())).link();

    JoinLink link = await(root.replace(ada.address())).link();

    assertThatThrownBy(() -> club.joinAsSuccessor(mislaid))
        .hasCauseInstanceOf(LinkRefusedException.class);
    assertThatThrownBy(() -> club.join(link, 1)).hasMessageContaining("--replace");
    club.joinAsSuccessor(link);
    club.joinAsSuccessor(forBen);
    assertThat(club.people()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void removing_a_node_also_removes_the_nodes_that_came_by_its_link(boolean removeInvitees) {
    JoinLink link = await(ada.links().forNode(LinkOptions.NODE.withUses(3))).link();
    Address[] nodes = {joinAsNode(link), joinAsNode(link), joinAsNode(link)};
    Address other = joinAsNode(await(ada.links().forNode(LinkOptions.NODE)).link());
    await(admin.add(nodes[2], Role.NODE));
    await(ada.links().list(club.network.id())).forEach(one -> await(ada.links().revoke(one)));

    await(
        removeInvitees
            ? admin.removeInvitees(nodes[0]).mapEmpty()
            : admin.remove(nodes[0]).mapEmpty());

    assertThat(await(admin.get()).nodes())
        .extracting(NetworkNode::address)
        .hasSize(3)
        .contains(nodes[2], other);
  }

  private Address joinAsNode(JoinLink link) {
    SigningKey key = SigningKey.random();
    await(LinkClient.of(club.root().signedBy(key)).joinAsNode(link));
    return key.address();
  }

  @Test
  void adding_a_member_again_does_not_make_the_member_a_guest() {
    ChatClientImpl eve = club.person("Eve", Role.ADMIN);
    await(eve.network().add(ben.address(), Role.MEMBER));

    assertThat(await(admin.invitedBy(eve.address()))).isEmpty();
  }

  @Test
  void a_node_that_joined_by_a_link_is_removed_and_the_guests_of_another_stay() {
    Address guest = guestOfBen();
    Address node = Signatures.addressOf(club.network.addNode("second").peerId());

    await(admin.removeInvitees(node));

    assertThat(await(admin.get()).hasNode(node)).isFalse();
    assertThat(club.people()).contains(guest);
  }

  @Test
  void a_removed_node_cannot_use_its_link_again_because_that_is_revoked() {
    Address node = Signatures.addressOf(club.network.addNode("second").peerId());
    Hash roster = await(admin.get()).id();
    assertThat(await(ada.links().list(roster))).anyMatch(link -> link.joined().contains(node));

    await(admin.remove(node));

    assertThat(await(ada.links().list(roster))).noneMatch(link -> link.joined().contains(node));
  }

  @Test
  void only_an_admin_changes_the_name_and_the_settings() {
    NetworkSettings wanted = new NetworkSettings(0, 30, 5_000, 100L << 20);

    await(admin.rename("Riverside"));
    await(admin.configure(wanted));

    Network network = await(ben.network().get());
    assertThat(network.name()).isEqualTo("Riverside");
    assertThat(network.settings()).isEqualTo(wanted);
    assertThatThrownBy(() -> await(ben.network().configure(NetworkSettings.DEFAULTS)))
        .cause()
        .isInstanceOfSatisfying(
            ApiException.class, it -> assertThat(it.code()).isEqualTo("not_admin"));
  }

  @Test
  void above_the_quota_a_large_message_is_refused_permanently_and_a_short_one_is_sent() {
    Recipient toAda = new Recipient.Peer(ada.address());
    await(admin.configure(new NetworkSettings(365, 30, 1, 0)));

    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> await(ben.send(toAda, "x".repeat(30_000))))
                .cause()
                .hasMessageStartingWith("quota_exceeded: ")
                .matches(failure -> !Retries.isTemporary(failure)));
    assertThat(await(ben.send(toAda, "help")).isEncrypted()).isTrue();
  }

  @Test
  void a_long_purge_takes_several_ops() {
    List<Address> authors = Stream.generate(() -> SigningKey.random().address()).limit(60).toList();

    await(admin.purge(new Purge(List.of(), List.of(), authors, true)));

    List<MemberOp> purges =
        await(club.root().groups().ops(club.network.id())).stream()
            .filter(op -> op.type() == OpType.PURGE)
            .toList();
    assertThat(purges).hasSize(4).anyMatch(op -> op.terms().has(Term.STRANGERS));
    assertThat(purges.stream().flatMap(op -> op.terms().addresses(Term.AUTHORS).stream()))
        .containsExactlyInAnyOrderElementsOf(authors);
  }
}

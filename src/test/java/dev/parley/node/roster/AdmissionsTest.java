package dev.parley.node.roster;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ParleyClient;
import dev.parley.client.RefusedException;
import dev.parley.client.groups.Change;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.Consent;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLinks;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.MembersPage.Member;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class AdmissionsTest {

  @TempDir private Path directory;

  private final SigningKey ada = SigningKey.random();
  private TestNetwork network;
  private Parley node;

  @BeforeEach
  void found(Vertx vertx) {
    network = TestNetwork.found(vertx, directory);
    node = network.first();
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private List<Address> withRole(Role role) {
    return network.roster(node).members().stream()
        .filter(member -> member.role() == role)
        .map(Member::address)
        .toList();
  }

  @Test
  void an_admitted_user_is_served_at_once() {
    ParleyClient client = network.client(node, ada);
    assertThatThrownBy(() -> await(client.conversations(10, null)))
        .hasMessageContaining("not_invited");

    await(node.admit(ada.address()));

    assertThat(await(client.conversations(10, null))).isNotNull();
  }

  @Test
  void many_users_can_be_admitted_at_the_same_time() {
    List<Address> users = Stream.generate(() -> SigningKey.random().address()).limit(20).toList();

    await(Future.all(users.stream().map(node::admit).toList()));

    assertThat(withRole(Role.MEMBER)).containsExactlyInAnyOrderElementsOf(users);
  }

  @Test
  void an_admin_stays_an_admin() {
    Address admin = network.addPerson(Role.ADMIN).address();

    await(node.admit(admin));

    assertThat(withRole(Role.ADMIN)).contains(admin);
  }

  @Test
  void a_node_is_not_admitted_as_a_user() {
    assertThatThrownBy(() -> await(node.admit(Signatures.addressOf(node.peerId()))))
        .hasMessageContaining("is a node");
  }

  @Test
  void nobody_is_admitted_while_the_root_key_is_away() throws IOException {
    Path rootKey = RootKeyFile.in(network.data("first"));
    Files.move(rootKey, directory.resolve("safe"));
    assertThatThrownBy(() -> await(node.admit(ada.address())))
        .hasMessageContaining("without " + rootKey);

    Files.move(directory.resolve("safe"), rootKey);
    await(node.admit(ada.address()));
    assertThat(withRole(Role.MEMBER)).containsExactly(ada.address());
  }

  @Test
  void a_removed_user_is_refused_and_can_be_admitted_again() {
    ParleyClient client = network.client(node, ada);
    await(node.admit(ada.address()));

    await(Future.all(node.remove(ada.address()), node.remove(ada.address())));

    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> await(client.conversations(10, null)))
                .hasMessageContaining("not_invited"));
    await(node.admit(ada.address()));
    assertThat(withRole(Role.MEMBER)).containsExactly(ada.address());
  }

  @Test
  @Tag("slow")
  void a_removal_revokes_only_the_link_that_the_user_joined_by() {
    JoinLink used = network.link(Terms.NONE.with(Term.USES, 5));
    JoinLink other = network.link(Terms.NONE.with(Term.USES, 5));
    Address leaving = network.join(node, used).address();
    Address staying = network.join(node, used).address();

    await(node.remove(leaving));

    assertThatThrownBy(() -> network.join(node, used)).hasMessageContaining("turned off");
    Address newcomer = network.join(node, other).address();
    assertThat(withRole(Role.MEMBER)).containsExactlyInAnyOrder(staying, newcomer);
  }

  @Test
  void the_removal_of_an_unknown_user_fails_since_another_node_may_have_admitted_her() {
    assertThat(failure(node.remove(ada.address())))
        .isInstanceOfSatisfying(
            RefusedException.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(RefusedException.Reason.NOT_FOUND));
  }

  private void send(SigningKey author, Change change) {
    await(network.client(node, author).groups().sender().send(network.id(), change));
  }

  /// Lets an admin replace her own key, and returns the new one. The old one stays an admin.
  private SigningKey successorOf(SigningKey admin) {
    JoinLink link =
        JoinLinks.random(
            TestNetwork.url(node), JoinLink.Form.NETWORK, network.id(), new SecureRandom());
    Terms terms =
        Terms.NONE
            .with(Term.REPLACES, admin.address())
            .with(Term.USES, 1)
            .with(Term.EXPIRES, System.currentTimeMillis() + 3_600_000);
    send(admin, Change.invite(link.key().address(), terms));
    SigningKey next = SigningKey.random();
    await(LinkClient.of(network.client(node, next)).joinAsSuccessor(link));
    send(admin, Change.add(next.address(), Role.ADMIN));
    return next;
  }

  @Test
  @Tag("slow")
  void an_admin_does_not_survive_under_a_successor_that_she_has_kept_in_reserve() {
    SigningKey admin = network.addPerson(Role.ADMIN);
    SigningKey next = successorOf(admin);

    await(node.remove(admin.address()));

    assertThat(withRole(Role.ADMIN)).doesNotContain(admin.address(), next.address());
  }

  @Test
  @Tag("slow")
  void a_user_who_has_left_first_does_not_keep_her_link() {
    JoinLink link = network.link(Terms.NONE.with(Term.USES, 5));
    SigningKey user = network.join(node, link);
    send(user, Change.remove(user.address(), Role.MEMBER));

    await(node.remove(user.address()));

    assertThatThrownBy(() -> network.join(node, link)).hasMessageContaining("turned off");
  }

  @Test
  @Tag("slow")
  void a_removal_revokes_the_link_that_an_earlier_key_joined_by() {
    JoinLink link = network.link(Terms.NONE.with(Term.USES, 5));
    SigningKey old = network.join(node, link);
    network.byRoot(OpType.ADD, old.address(), Role.ADMIN, Terms.NONE);
    SigningKey next = successorOf(old);
    Terms lockOut = Consent.leaveTerms(network.id(), old.address(), next);
    send(old, Change.remove(old.address(), Role.MEMBER).withTerms(lockOut));

    await(node.remove(next.address()));

    assertThatThrownBy(() -> network.join(node, link)).hasMessageContaining("turned off");
  }

  @Test
  @Tag("slow")
  void the_removal_of_a_successor_in_reserve_revokes_the_link_that_the_old_key_joined_by() {
    JoinLink link = network.link(Terms.NONE.with(Term.USES, 5));
    SigningKey old = network.join(node, link);
    network.byRoot(OpType.ADD, old.address(), Role.ADMIN, Terms.NONE);

    await(node.remove(successorOf(old).address()));

    assertThatThrownBy(() -> network.join(node, link)).hasMessageContaining("turned off");
  }

  @Test
  @Tag("slow")
  void a_removal_revokes_a_link_that_replaces_the_key() {
    await(node.admit(ada.address()));
    NetworkClient admin = NetworkClient.of(network.client(node, network.addPerson(Role.ADMIN)));
    JoinLink link = await(admin.replace(ada.address())).link();

    await(node.remove(ada.address()));

    LinkClient next = LinkClient.of(network.client(node, SigningKey.random()));
    assertThat(failure(next.joinAsSuccessor(link))).hasMessageContaining("turned off");
  }

  @Test
  void neither_a_node_nor_the_root_key_is_removed() {
    assertThatThrownBy(() -> await(node.remove(Signatures.addressOf(node.peerId()))))
        .hasMessageContaining("is a node");
    assertThatThrownBy(() -> await(node.remove(network.root().address())))
        .hasMessageContaining("is the root key");
  }

  @Test
  @Tag("slow")
  void an_invited_node_changes_the_roster_once_it_has_the_root_key() throws IOException {
    await(node.admit(ada.address()));
    JoinLink link = await(node.inviteNode());
    Parley second = network.start("second", options -> options.withJoinLink(link));
    network.converged();
    assertThat(second.networkId()).isEqualTo(node.networkId());
    for (Future<?> change :
        List.of(second.admit(ada.address()), second.remove(ada.address()), second.inviteNode())) {
      assertThatThrownBy(() -> await(change)).hasMessageContaining("root.key");
    }

    Files.copy(RootKeyFile.in(network.data("first")), RootKeyFile.in(network.data("second")));
    await(second.remove(ada.address()));

    await().untilAsserted(() -> assertThat(withRole(Role.MEMBER)).isEmpty());
  }

  @Test
  void a_closed_node_admits_nobody() {
    network.stop("first");

    assertThatThrownBy(() -> await(node.admit(ada.address()))).hasMessageContaining("is closed");
  }

  @Test
  void the_id_of_the_network_is_no_group_to_invite_to() {
    LinkClient links = LinkClient.of(network.client(node, network.addPerson(Role.ADMIN)));

    assertThatThrownBy(() -> await(links.forGroup(network.id(), LinkOptions.PERSON)))
        .hasMessageContaining("the id of the network");
  }
}

package dev.parley.client.network;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.groups.Change;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an admin with a correct clock can do to links while the node's clock is fast.
@Tag("slow")
class WrongClockLinksTest {

  private PrivateNetworkUsers users;
  private ParleyClientImpl admin;
  private LinkClient links;
  private Address member;

  @BeforeEach
  void start(@TempDir Path directory) {
    users = new PrivateNetworkUsers(directory);
    SigningKey key = users.network.addPerson(Role.ADMIN);
    admin =
        ParleyClientImpl.blocking(ClientOptions.of(TestNetwork.url(users.network.first()), key));
    links = LinkClient.of(admin);
    member = users.join(await(links.forNetwork(LinkOptions.GROUP)).link(), 1).getFirst();
  }

  @AfterEach
  void stop() {
    users.close();
  }

  private Link link() {
    return await(links.list(users.network.id())).stream()
        .filter(one -> one.maker().equals(admin.address()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void a_link_can_be_turned_off_but_nobody_removed() {
    users.clock.advance(Duration.ofSeconds(45));
    Link link = link();
    NetworkClient network = NetworkClient.of(admin);
    for (var removal :
        List.of(network.remove(member), network.replace(member), links.removeInvitees(link))) {
      assertThat(failure(removal)).hasMessageContaining("clock");
    }
    assertThat(link().state()).isEqualTo(Link.State.LIVE);

    await(links.revoke(link));

    assertThat(await(links.list(users.network.id())))
        .noneMatch(one -> one.address().equals(link.address()));
    assertThat(users.people()).contains(member);
  }

  @Test
  void housekeeping_revokes_no_link() {
    await(links.forNetwork(LinkOptions.GROUP.withLifetime(Duration.ofMinutes(1))));
    users.clock.advance(Duration.ofMinutes(90));

    assertThat(failure(links.runHousekeeping(users.network.id()))).hasMessageContaining("clock");
  }

  @Test
  void the_node_cannot_date_a_link_that_retires_a_key() {
    users.clock.advance(Duration.ofHours(1));
    Terms terms = Terms.NONE.with(Term.USES, 1).with(Term.REPLACES, member);
    Change link = Change.invite(SigningKey.random().address(), terms);

    assertThat(failure(admin.groups().sender().send(users.network.id(), link)))
        .hasMessageContaining("clock");
  }
}

package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ParleyClient;
import dev.parley.http.HttpOptions;
import dev.parley.libp2p.Multiaddr;
import dev.parley.node.NetworkOptions;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes lose each other, and their users go on changing one group. */
@Tag("slow")
@ExtendWith(VertxExtension.class)
class SplitNetworkIT {

  private static final NetworkOptions ALONE =
      NetworkOptions.DEFAULT
          .withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")))
          .withRememberPeers(false);

  @TempDir private Path data;

  private Vertx vertx;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
  }

  private Parley node(String name, List<String> peers) {
    return await(
        Parley.create(
            vertx,
            ParleyOptions.at(data.resolve(name))
                .withHttp(HttpOptions.defaults().listenOn("127.0.0.1", 0).withInstances(1))
                .withNetwork(ALONE.withBootstrap(peers.stream().map(Multiaddr::parse).toList()))));
  }

  private static TestDevice at(Parley node, TestDevice device) {
    URI url = URI.create("http://127.0.0.1:" + node.httpPort());
    return TestDevice.of(url, InstantSource.system(), device.key(), device.store());
  }

  private static TestDevice person(Parley node) {
    URI url = URI.create("http://127.0.0.1:" + node.httpPort());
    TestDevice person = TestDevice.create(url, InstantSource.system());
    person.check();
    return person;
  }

  @Test
  void a_member_removed_and_added_in_different_partitions_reads_the_messages_sent_to_them() {
    Parley here = node("here", List.of());
    TestDevice alice = person(here);
    TestDevice bob = person(here);
    TestDevice carol = person(here);
    Map<Address, Role> members = Map.of(bob.address(), Role.ADMIN, carol.address(), Role.MEMBER);
    Hash group =
        await(alice.client().plain().groups().create(ChatKind.GROUP, "Tea", members)).chat();
    Parley there = node("there", here.peerAddresses());
    await().until(() -> knows(at(there, bob), group));
    // Identities are compared after the ops, and Bob needs the keys of the others.
    List<Address> others = List.of(alice.address(), carol.address());
    ParleyClient atThere = at(there, bob).client().plain();
    await().until(() -> await(atThere.identities(others)).size() == 2);
    await(there.close());

    Parley apart = node("there", List.of());
    TestDevice bobApart = at(apart, bob);
    await(alice.client().plain().groups().remove(group, carol.address()));
    alice.seesChange(group);
    alice.send(group, "without Carol");
    await(bobApart.client().plain().groups().add(group, carol.address(), Role.MEMBER));
    bobApart.send(group, "with Carol");
    await(apart.close());

    Parley again = node("there", here.peerAddresses());
    TestDevice carolAgain = at(here, carol);
    await().until(() -> knows(carolAgain, group) && carolAgain.texts(group).size() == 2);
    alice.seesChange(group);
    alice.send(group, "welcome back");

    assertThat(carolAgain.texts(group))
        .containsExactly(
            "[encrypted for a key that this device does not have]", "with Carol", "welcome back");
    await(again.close());
    await(here.close());
  }

  private static boolean knows(TestDevice member, Hash group) {
    try {
      return !await(member.client().plain().groups().ops(group)).isEmpty();
    } catch (RuntimeException e) {
      return false;
    }
  }
}

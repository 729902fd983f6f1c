package dev.parley.node.roster;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLink.Form;
import dev.parley.crypto.JoinLinks;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.roster.NetworkFile.Stage;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A node that joins a private network by a link.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class NodeJoinTest {

  private static final Terms FOR_A_NODE = Terms.NONE.with(Term.USES, 1).with(Term.FOR_NODES);

  @TempDir private Path directory;

  private Vertx vertx;
  private TestNetwork network;

  @BeforeEach
  void found(Vertx vertx) {
    this.vertx = vertx;
    network = TestNetwork.found(vertx, directory);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private Parley join(String name, JoinLink link) {
    return network.start(name, options -> options.withJoinLink(link));
  }

  private JoinLink madeUp(URI node, Form form, Bytes to) {
    return JoinLinks.random(node, form, to, new Random(1));
  }

  private void assertRefused(JoinLink link, String why) {
    String code = link.url().substring(link.url().indexOf('=') + 1);
    assertThatThrownBy(() -> join("refused", link))
        .hasMessageContainingAll("cannot join the network at http", why)
        .hasMessageNotContaining(code);
    assertThat(NetworkFile.in(network.data("refused"))).doesNotExist();
  }

  @Test
  void a_node_joins_and_remembers_the_network_and_its_introducer() {
    Parley second = network.addNode("second");

    ReaderClient first = new ReaderClient(vertx, Addresses.of(network.first().peerId()), 1);
    assertThat(await(first.roster()).node(Signatures.addressOf(second.peerId()))).isNotNull();
    assertThat(second.firstLink()).isNull();
    assertThat(NetworkFile.read(network.data("second")).membership().introducers())
        .map(Object::toString)
        .containsExactly(
            String.format(
                Locale.ROOT,
                "/ip4/127.0.0.1/tcp/%d/ws/p2p/%s",
                network.first().httpPort(),
                network.first().peerId()),
            network.first().peerAddresses().getFirst());
    network.stop("second");
    assertThat(network.start("second").networkId()).isEqualTo(network.id());
  }

  @Test
  void the_link_does_nothing_at_later_starts() {
    JoinLink link = network.link(FOR_A_NODE);
    join("second", link);
    network.stop("second");
    network.stop("first");

    assertThat(join("second", link).networkId()).isEqualTo(network.id());
  }

  @Test
  void a_node_that_was_killed_before_the_answer_starts_although_its_link_is_used_up() {
    JoinLink link = network.link(FOR_A_NODE);
    join("second", link);
    network.stop("second");
    Path data = network.data("second");
    NetworkFile.of(NetworkFile.read(data).membership(), Stage.JOINING).write(data);

    assertThat(join("second", link).networkId()).isEqualTo(network.id());
  }

  @Test
  void a_link_that_does_not_work_says_why_and_changes_nothing() {
    URI url = TestNetwork.url(network.first());
    JoinLink used = network.link(FOR_A_NODE);
    join("second", used);

    assertRefused(used, "used up");
    assertRefused(network.link(FOR_A_NODE.with(Term.EXPIRES, 1)), "expired");
    assertRefused(madeUp(url, Form.NETWORK, network.id()), "not known here");
    assertRefused(network.first().firstLink(), "--for-node");
    assertRefused(madeUp(url, Form.PERSON, network.root().address()), "--for-node");
  }

  @Test
  void a_node_that_cannot_be_reached_is_named() {
    URI nobody = URI.create("http://127.0.0.1:" + FreePort.next());

    assertRefused(madeUp(nobody, Form.NETWORK, network.id()), nobody.toString());
  }

  @Test
  void a_directory_in_which_a_user_has_written_cannot_join_and_keeps_the_link_unused() {
    Parley local = network.start("used");
    await(network.client(local, SigningKey.random()).putIdentity(Bytes.of(new byte[] {1}), 0));
    network.stop("used");
    JoinLink link = network.link(FOR_A_NODE);

    assertThatThrownBy(() -> join("used", link)).hasMessageContaining("use a new data directory");
    network.start("unused");
    network.stop("unused");
    assertThat(join("unused", link).networkId()).isEqualTo(network.id());
  }

  @Test
  void a_directory_of_another_network_cannot_join() {
    JoinLink other =
        madeUp(TestNetwork.url(network.first()), Form.NETWORK, Hash.of(new byte[Hash.LENGTH]));
    network.stop("first");

    assertThatThrownBy(() -> join("first", other)).hasMessageContaining("another private network");
  }
}

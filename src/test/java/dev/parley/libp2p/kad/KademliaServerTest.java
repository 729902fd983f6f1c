package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.sim.SimSwarm;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a node answers.
@Tag("slow")
class KademliaServerTest {

  private final SimSwarm cluster = new SimSwarm(11);
  private final KadNetwork network = new KadNetwork(cluster).start(6);
  private final SimSwarm.Node server = cluster.node(1);
  private final SimSwarm.Node asker = network.startStranger();

  @Test
  void many_requests_on_one_stream_are_answered_in_order() {
    RequestStream questions = RequestStream.open(cluster, asker, server);

    questions.ask(find(cluster.node(2).peerId())).ask(find(cluster.node(3).peerId()));
    questions.ask(new KademliaMessage(KademliaMessage.Type.PING, new byte[0], List.of()));
    cluster.run(1_000);

    assertThat(questions.answers)
        .extracting(KademliaMessage::type)
        .containsExactly(
            KademliaMessage.Type.FIND_NODE,
            KademliaMessage.Type.FIND_NODE,
            KademliaMessage.Type.PING);
    assertThat(questions.answers.get(0).closer().getFirst().id())
        .isEqualTo(cluster.node(2).peerId());
    assertThat(questions.answers.get(1).closer().getFirst().id())
        .isEqualTo(cluster.node(3).peerId());
  }

  @Test
  void a_stream_that_is_half_closed_is_answered_and_ended() {
    RequestStream questions = RequestStream.open(cluster, asker, server);

    questions.ask(find(cluster.node(2).peerId())).stream.end();
    cluster.run(1_000);

    assertThat(questions.answers).hasSize(1);
    assertThat(questions.closed).isTrue();
  }

  @ParameterizedTest
  @EnumSource(
      value = KademliaMessage.Type.class,
      names = {"GET_VALUE", "GET_PROVIDERS"})
  void a_request_for_a_value_that_is_not_stored_gets_closer_peers(KademliaMessage.Type type) {
    RequestStream questions = RequestStream.open(cluster, asker, server);

    questions.ask(new KademliaMessage(type, new byte[] {1, 2, 3}, List.of()));
    cluster.run(1_000);

    assertThat(questions.answers).extracting(KademliaMessage::type).containsExactly(type);
    assertThat(questions.answers.getFirst().closer()).hasSize(5);
  }

  @Test
  void add_provider_gets_no_answer_and_the_next_request_does() {
    RequestStream questions = RequestStream.open(cluster, asker, server);

    questions.ask(
        new KademliaMessage(KademliaMessage.Type.ADD_PROVIDER, new byte[] {1, 2, 3}, List.of()));
    questions.ask(find(cluster.node(2).peerId()));
    cluster.run(1_000);

    assertThat(questions.answers)
        .extracting(KademliaMessage::type)
        .containsExactly(KademliaMessage.Type.FIND_NODE);
  }

  @ParameterizedTest
  @EnumSource(
      value = KademliaMessage.Type.class,
      names = {"PUT_VALUE", "PING"})
  void a_request_that_needs_no_peers_gets_an_empty_answer(KademliaMessage.Type type) {
    RequestStream questions = RequestStream.open(cluster, asker, server);

    questions.ask(new KademliaMessage(type, new byte[] {1, 2, 3}, List.of()));
    cluster.run(1_000);

    assertThat(questions.answers).hasSize(1);
    assertThat(questions.answers.getFirst().type()).isEqualTo(type);
    assertThat(questions.answers.getFirst().closer()).isEmpty();
  }

  @Test
  void an_answer_lists_neither_the_requester_nor_the_node_itself() {
    RequestStream questions = RequestStream.open(cluster, cluster.node(4), server);

    questions.ask(KademliaMessage.findNode(network.anyName()));
    cluster.run(1_000);

    assertThat(told(questions))
        .hasSize(4)
        .doesNotContain(server.peerId(), cluster.node(4).peerId());
  }

  @Test
  void a_node_that_is_asked_for_itself_returns_its_addresses() {
    RequestStream questions = RequestStream.open(cluster, asker, server);

    questions.ask(find(server.peerId()));
    cluster.run(1_000);

    KademliaMessage.Peer first = questions.answers.getFirst().closer().getFirst();
    assertThat(first.id()).isEqualTo(server.peerId());
    assertThat(first.addresses()).containsExactly(server.address().withoutPeer());
  }

  @Test
  void a_connected_peer_is_returned_only_when_it_is_the_target() {
    SimSwarm.Node client = network.startStranger();
    cluster.await(client.host().connect(server.address()));
    cluster.run(1_000);
    RequestStream questions = RequestStream.open(cluster, asker, server);

    questions.ask(find(client.peerId())).ask(KademliaMessage.findNode(network.anyName()));
    cluster.run(1_000);

    assertThat(questions.answers.get(0).closer())
        .filteredOn(peer -> peer.id().equals(client.peerId()))
        .hasSize(1);
    assertThat(questions.answers.get(1).closer())
        .extracting(KademliaMessage.Peer::id)
        .doesNotContain(client.peerId());
  }

  @Test
  void an_idle_stream_is_reset_after_ten_seconds() {
    RequestStream questions = RequestStream.open(cluster, asker, server);
    questions.ask(find(server.peerId()));

    cluster.run(9_500);
    assertThat(questions.closed).isFalse();
    questions.ask(find(server.peerId()));
    cluster.run(9_500);
    assertThat(questions.closed).isFalse();
    cluster.run(1_500);
    assertThat(questions.closed).isTrue();
  }

  @Test
  void the_longest_answer_fits_the_limit_of_other_implementations() {
    KademliaOptions options = KademliaOptions.DEFAULT;
    String label = "a".repeat(60) + ".";
    Multiaddr longest =
        Multiaddr.parse("/dns4/" + label + label + label + "a".repeat(50) + "/tcp/4001");
    PeerId longId = cluster.node(0).peerId();
    RoutingTable table = new RoutingTable(KademliaKey.of(server.peerId()), 20, IpLimits.DEFAULT);
    for (int i = 0; i < 1_000; i++) {
      List<Multiaddr> many = Collections.nCopies(16, longest);
      table.add(new TableEntry(NumberedPeers.random(cluster.random()), null, many, 0), 0);
    }
    ReportedAddresses hearsay =
        new ReportedAddresses(server.peerId(), options, new KademliaCounters());
    Responder responder = new Responder(server.host(), table, hearsay);
    cluster.await(asker.host().connect(server.address()));
    cluster.run(200);

    KademliaMessage answer =
        responder.answer(
            KademliaMessage.findNode(longId.bytes()), server.host().connection(asker.peerId()));

    assertThat(answer.closer()).hasSize(20);
    assertThat(answer.encode().length).isBetween(8_000, KademliaMessage.MAX_WRITTEN);
  }

  private static List<PeerId> told(RequestStream questions) {
    return questions.answers.getFirst().closer().stream().map(KademliaMessage.Peer::id).toList();
  }

  private static KademliaMessage find(PeerId peer) {
    return KademliaMessage.findNode(peer.bytes());
  }
}

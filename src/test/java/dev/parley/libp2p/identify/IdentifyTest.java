package dev.parley.libp2p.identify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.sim.SimSwarm;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdentifyTest {

  private final TestPair pair = new TestPair();
  private final Host host = pair.host;
  private final Host other = pair.other;
  private final SimSwarm cluster = pair.cluster;

  @Test
  void both_sides_of_a_connection_identify_themselves() {
    pair.connect();
    cluster.run(1_000);

    assertIntroduced(host.connection(other.peerId()), other);
    assertIntroduced(other.connection(host.peerId()), host);
  }

  private static void assertIntroduced(Connection connection, Host peer) {
    PeerInfo info = connection.info();
    assertThat(info.peer()).isEqualTo(peer.peerId());
    assertThat(info.addresses()).isEqualTo(peer.addresses());
    assertThat(info.protocols()).isEqualTo(peer.protocols());
    assertThat(info.observedAddress()).isEqualTo(connection.localAddress());
    assertThat(info.agentVersion()).isEqualTo("parley");
    assertThat(info.protocolVersion()).isEqualTo("ipfs/0.1.0");
  }

  @Test
  void a_peer_that_dialled_can_be_dialled_later() {
    pair.connect();
    cluster.run(1_000);

    assertThat(other.addressBook().addresses(host.peerId())).isEqualTo(host.addresses());
  }

  @Test
  void addresses_of_a_connected_peer_do_not_expire() {
    pair.connect();
    cluster.run(5 * 3_600_000L);

    assertThat(other.addressBook().addresses(host.peerId())).isEqualTo(host.addresses());
  }

  @Test
  void several_protocol_changes_are_sent_in_one_push() {
    pair.connect();
    cluster.run(1_000);
    List<PeerInfo> news = new ArrayList<>();
    other.addListener(
        new PeerListener() {
          @Override
          public void identified(Connection connection, PeerInfo info) {
            news.add(info);
          }
        });

    host.handle("/one/1", StreamLimits.DEFAULT, _ -> {});
    cluster.run(500);
    host.handle("/two/1", StreamLimits.DEFAULT, _ -> {});
    cluster.run(5_000);

    assertThat(news).hasSize(1);
    assertThat(news.getFirst().protocols()).contains("/one/1", "/two/1");
  }

  @Test
  void a_rejected_push_is_repeated() {
    pair.connect();
    cluster.run(1_000);
    int[] pushes = {0};
    other.handle(
        Identify.PUSH_PROTOCOL,
        StreamLimits.DEFAULT,
        stream -> {
          if (++pushes[0] == 1) {
            stream.reset();
          } else {
            stream.handler(_ -> {}).endHandler(_ -> stream.end());
          }
        });
    host.handle("/one/1", StreamLimits.DEFAULT, _ -> {});
    cluster.run(30_000);

    assertThat(pushes[0]).isEqualTo(2);
  }

  @Test
  void retries_to_a_peer_that_rejects_every_push_are_limited() {
    pair.connect();
    cluster.run(1_000);
    int[] pushes = {0};
    other.handle(
        Identify.PUSH_PROTOCOL,
        StreamLimits.DEFAULT,
        stream -> {
          pushes[0]++;
          stream.reset();
        });
    host.handle("/one/1", StreamLimits.DEFAULT, _ -> {});
    cluster.run(600_000);

    assertThat(pushes[0]).isEqualTo(3);
  }

  @Test
  void a_peer_without_push_support_gets_no_pushes() {
    other.unhandle(Identify.PUSH_PROTOCOL);
    pair.connect();
    cluster.run(1_000);
    long refused = other.stats().refused().values().stream().mapToLong(Long::longValue).sum();

    host.handle("/one/1", StreamLimits.DEFAULT, _ -> {});
    cluster.run(5_000);
    assertThat(other.stats().refused().values().stream().mapToLong(Long::longValue).sum())
        .isEqualTo(refused);
  }

  @Test
  void a_message_in_several_frames_is_one_message() {
    IdentifyMessage first = pair.message();
    IdentifyMessage second = new IdentifyMessage();
    second.protocols.add("/more/1");
    second.agentVersion = "other/2";
    pair.answerWith(first.encoded(), second.encoded());

    PeerInfo info = pair.identified();
    assertThat(info.protocols()).containsExactly(Identify.PROTOCOL, "/test/1", "/more/1");
    assertThat(info.agentVersion()).isEqualTo("other/2");
    assertThat(info.addresses()).isEqualTo(first.listenAddresses);
  }

  @Test
  void the_message_of_a_peer_that_does_not_close_the_stream_is_still_used() {
    byte[] message = pair.message().encoded();
    pair.answerWith(stream ->
        stream.write(Buffer.buffer().appendByte((byte) message.length).appendBytes(message)));

    assertThat(message.length).isLessThan(128);
    assertThat(pair.identified().agentVersion()).isEqualTo("other/1");
  }

  @Test
  void signed_addresses_replace_the_others() {
    IdentifyMessage message = pair.message();
    message.signedPeerRecord = pair.record(1, TestPair.addresses(2, 3));
    pair.answerWith(message.encoded());

    assertThat(pair.identified().addresses()).isEqualTo(TestPair.addresses(2, 3));
    assertThat(host.addressBook().addresses(other.peerId())).containsAll(TestPair.addresses(2, 3));
  }

  @Test
  void a_peer_whose_clock_was_ahead_is_believed_after_the_correction() {
    long now = host.loop().wallClock();
    IdentifyMessage message = pair.message();
    message.signedPeerRecord = pair.record(now + 86_400_000, TestPair.addresses(2));
    pair.answerWith(message.encoded());
    assertThat(pair.identified().addresses()).isEqualTo(TestPair.addresses(2));

    IdentifyMessage moved = new IdentifyMessage();
    moved.signedPeerRecord = pair.record(now, TestPair.addresses(3));
    pair.push(moved.encoded());
    assertThat(pair.known().addresses()).isEqualTo(TestPair.addresses(3));

    IdentifyMessage older = new IdentifyMessage();
    older.signedPeerRecord = pair.record(now - 1, TestPair.addresses(4));
    pair.push(older.encoded());
    assertThat(pair.known().addresses()).isEqualTo(TestPair.addresses(3));
  }

  @Test
  void addresses_may_name_their_own_peer_and_nobody_else() {
    IdentifyMessage message = pair.message();
    message.listenAddresses.clear();
    message.listenAddresses.add(TestPair.addresses(1).getFirst().withPeer(other.peerId()));
    message.listenAddresses.add(TestPair.addresses(2).getFirst().withPeer(host.peerId()));
    message.observedAddress = TestPair.addresses(3).getFirst().withPeer(host.peerId());
    pair.answerWith(message.encoded());

    PeerInfo info = pair.identified();
    assertThat(info.addresses()).isEqualTo(TestPair.addresses(1));
    assertThat(info.observedAddress().withoutPeer()).isEqualTo(TestPair.addresses(3).getFirst());
  }

  @Test
  void an_unreadable_address_does_not_affect_the_others() {
    byte[] unheardOf = {0x12, 0x03, 0x7f, 0x01, 0x02};
    pair.answerWith(unheardOf, pair.message().encoded());

    assertThat(pair.identified().addresses()).isEqualTo(TestPair.addresses(1));
  }

  @Test
  void a_push_changes_only_the_fields_that_it_contains() {
    pair.answerWith(pair.message().encoded());
    pair.identified();
    IdentifyMessage push = new IdentifyMessage();
    push.protocols.add("/new/1");
    pair.push(push.encoded());

    assertThat(pair.known().protocols()).containsExactly("/new/1");
    assertThat(pair.known().addresses()).isEqualTo(TestPair.addresses(1));
    assertThat(pair.known().agentVersion()).isEqualTo("other/1");
  }

  @Test
  void a_peer_without_identify_stays_unidentified() {
    other.unhandle(Identify.PROTOCOL);
    Connection connection = pair.connect();
    cluster.run(60_000);

    assertThat(connection.info()).isNull();
    assertThat(connection.isClosed()).isFalse();
  }

  @Test
  void a_peer_that_is_slow_is_asked_again() {
    byte[] message = pair.message().encoded();
    int[] asked = {0};
    pair.answerWith(stream -> {
      if (++asked[0] == 2) {
        TestPair.write(stream, message);
      }
    });

    pair.identified();
    assertThat(asked[0]).isEqualTo(2);
  }

  @Test
  void an_oversized_own_message_is_trimmed_to_what_others_accept() {
    Multiaddr[] many =
        IntStream.range(1, 200)
            .mapToObj(i -> Multiaddr.parse("/dns4/" + "x".repeat(50) + i + ".org/tcp/4001"))
            .toArray(Multiaddr[]::new);
    TestPair talkative =
        new TestPair(
            new SimSwarm(1).withOptions(options -> options.withAnnounce(Arrays.asList(many))));
    for (int i = 0; i < 200; i++) {
      talkative.host.handle("/protocol/" + i, StreamLimits.DEFAULT, _ -> {});
    }

    byte[] said = new LocalPeerInfo(talkative.host, "parley").to(many[0]);
    IdentifyMessage read = IdentifyMessage.decode(said);
    assertThat(said).hasSizeLessThan(4_096);
    assertThat(read.listenAddresses).isNotEmpty();
    assertThat(read.protocols).contains(Identify.PROTOCOL, Ping.PROTOCOL);
    assertThat(PeerRecord.open(Envelope.decode(read.signedPeerRecord)).addresses())
        .isEqualTo(read.listenAddresses);
  }

  @Test
  void private_addresses_from_a_public_peer_are_ignored() {
    Multiaddr router = Multiaddr.parse("/ip4/192.168.0.1/tcp/80");
    IdentifyMessage message = pair.message();
    message.listenAddresses.add(router);
    message.listenAddresses.add(Multiaddr.parse("/ip4/127.0.0.1/tcp/22"));
    pair.answerWith(message.encoded());
    pair.identified();

    assertThat(host.addressBook().addresses(other.peerId()))
        .contains(TestPair.addresses(1).getFirst())
        .doesNotContain(router, Multiaddr.parse("/ip4/127.0.0.1/tcp/22"));
  }

  @Test
  void private_addresses_from_a_local_peer_are_accepted() {
    TestPair neighbours =
        new TestPair(new SimSwarm(1).withAddresses(index -> "192.168.0." + (1 + index)));
    neighbours.identified();

    assertThat(neighbours.host.addressBook().addresses(neighbours.other.peerId()))
        .isEqualTo(neighbours.other.addresses());
  }
}

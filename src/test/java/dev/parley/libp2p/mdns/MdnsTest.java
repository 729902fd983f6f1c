package dev.parley.libp2p.mdns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.peers.TestPeers;
import dev.parley.libp2p.sim.VirtualTime;
import io.netty.handler.codec.dns.DnsPtrRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MdnsTest {

  private static final String SERVICE = MdnsOptions.DEFAULT.service();

  private final VirtualTime time = new VirtualTime(1);
  private final Loop loop = time.loop();
  private final TestLan lan = new TestLan(loop);

  @Test
  void peers_on_one_network_find_each_other_and_not_themselves() {
    Node one = new Node(1, "/ip4/192.168.1.1/tcp/4001");
    Node other = new Node(2, "/ip4/192.168.1.2/tcp/4002");
    time.run(3_000);

    assertThat(one.found).containsExactly(other.announcement());
    assertThat(other.found).containsExactly(one.announcement());
  }

  @Test
  void a_peer_that_comes_later_finds_and_is_found_at_once() {
    Node one = new Node(1, "/ip4/192.168.1.1/tcp/4001");
    time.run(200_000);
    Node late = new Node(2, "/ip4/192.168.1.2/tcp/4001");
    time.run(1_500);

    assertThat(one.found).containsExactly(late.announcement());
    assertThat(late.found).containsExactly(one.announcement());
  }

  @Test
  void a_peer_that_stays_is_reported_again_about_once_a_minute() {
    Node one = new Node(1, "/ip4/192.168.1.1/tcp/4001");
    new Node(2, "/ip4/192.168.1.2/tcp/4001");
    time.run(10 * 60_000);

    assertThat(one.found).hasSizeBetween(5, 11);
  }

  @Test
  void queries_become_less_frequent() {
    new Node(1, "/ip4/192.168.1.1/tcp/4001");
    time.run(60 * 60_000);

    assertThat(lan.sent).hasSizeBetween(2 * 60, 2 * 70);
  }

  @Test
  void only_addresses_of_the_network_are_announced() {
    new Node(
        1,
        "/ip4/192.168.1.1/tcp/4001",
        "/ip4/127.0.0.1/tcp/4001",
        "/ip4/8.8.8.8/tcp/4001",
        "/ip4/192.168.1.1/udp/4001/quic-v1");
    Node other = new Node(2, "/ip4/192.168.1.2/tcp/4001");
    time.run(3_000);

    assertThat(other.found.get(0).addresses())
        .containsExactly(Multiaddr.parse("/ip4/192.168.1.1/tcp/4001"));
  }

  @Test
  void a_peer_that_listens_only_on_another_network_announces_nothing() {
    new Node(1, "/ip4/127.0.0.1/tcp/4001");
    time.run(3_000);

    assertThat(lan.sent).noneMatch(packet -> DnsPacket.decode(packet).isResponse());
  }

  @Test
  void a_peer_that_returns_after_a_goodbye_is_reported_again() {
    Node one = new Node(1, "/ip4/192.168.1.1/tcp/4001");
    Node other = new Node(2, "/ip4/192.168.1.2/tcp/4001");
    time.run(3_000);
    other.mdns.close();
    time.run(1_000);
    new Node(2, "/ip4/192.168.1.2/tcp/4001");
    time.run(1_000);

    assertThat(one.found).containsExactly(other.announcement(), other.announcement());
  }

  @Test
  void a_node_that_is_closed_is_silent() {
    Node one = new Node(1, "/ip4/192.168.1.1/tcp/4001");
    time.run(3_000);
    one.mdns.close();
    one.mdns.close();
    lan.sent.clear();
    time.run(1_000);
    lan.join("192.168.1.9").send(question(SERVICE));
    time.run(3_000);

    assertThat(lan.sent).hasSize(1);
  }

  @Test
  void a_network_of_another_name_is_not_answered() {
    MdnsOptions options = MdnsOptions.DEFAULT.withService("_mine._udp.local");
    Node one = new Node(options, 1, "/ip4/192.168.1.1/tcp/4001");
    new Node(2, "/ip4/192.168.1.2/tcp/4001");
    time.run(5_000);

    assertThat(one.found).isEmpty();
  }

  @Test
  void a_service_discovery_query_gets_this_service() {
    new Node(1, "/ip4/192.168.1.1/tcp/4001");
    time.run(5_000);
    lan.sent.clear();
    lan.join("192.168.1.9").send(question("_services._dns-sd._udp.local"));
    time.run(2_000);

    assertThat(lan.sent)
        .map(DnsPacket::decode)
        .flatExtracting(DnsPacket::records)
        .anyMatch(
            entry ->
                DnsPacket.is(entry, "_services._dns-sd._udp.local", DnsRecordType.PTR)
                    && ((DnsPtrRecord) entry).hostname().equals(SERVICE + "."));
  }

  @Test
  void the_announcement_is_encoded_as_in_other_implementations() {
    Node one = new Node(1, "/ip4/192.168.1.1/tcp/4001");
    time.run(500);
    DnsPacket packet =
        lan.sent.stream()
            .map(DnsPacket::decode)
            .filter(DnsPacket::isResponse)
            .findFirst()
            .orElseThrow();

    assertThat(packet.questions()).isEmpty();
    DnsRecord pointer = packet.records().get(0);
    assertThat(DnsPacket.nameOf(pointer)).isEqualTo(SERVICE);
    String name = ((DnsPtrRecord) pointer).hostname();
    assertThat(name).matches("[a-z0-9]{32,63}\\._p2p\\._udp\\.local\\.");
    assertThat(packet.records().stream().skip(1).map(DnsRecord::type))
        .containsExactly(DnsRecordType.SRV, DnsRecordType.TXT, DnsRecordType.A);
    DnsRecord texts = packet.records().get(2);
    assertThat(texts.name()).isEqualTo(name);
    assertThat(texts.timeToLive()).isEqualTo(120);
    assertThat(DnsPacket.textsOf(texts))
        .containsExactly("dnsaddr=/ip4/192.168.1.1/tcp/4001/p2p/" + one.peer);
  }

  private static byte[] question(String name) {
    return new DnsPacket(false, List.of(DnsPacket.question(name, DnsRecordType.PTR)), List.of())
        .encoded();
  }

  /** Somebody on the network, and whom he found. */
  private final class Node {

    final List<Announcement> found = new ArrayList<>();
    final PeerId peer;
    final List<Multiaddr> addresses;
    final Mdns mdns;

    Node(int number, String... addresses) {
      this(MdnsOptions.DEFAULT, number, addresses);
    }

    Node(MdnsOptions options, int number, String... addresses) {
      this.peer = TestPeers.peer(number);
      this.addresses = List.of(addresses).stream().map(Multiaddr::parse).toList();
      this.mdns =
          Mdns.start(
              loop,
              lan.join("192.168.1." + number),
              options,
              peer,
              () -> this.addresses,
              (other, where) -> found.add(new Announcement(other, where, 0)));
    }

    Announcement announcement() {
      return new Announcement(peer, addresses, 0);
    }
  }
}

package dev.parley.libp2p.mdns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.peers.TestPeers;
import dev.parley.libp2p.sim.VirtualTime;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody on the local network, or pretending to be, says and asks far too much. */
@Tag("slow")
class MdnsSpamAttackTest {

  private static final String SERVICE = MdnsOptions.DEFAULT.service();
  private static final Multiaddr NEXT_DOOR = Multiaddr.parse("/ip4/192.168.1.66/tcp/4001");

  private final VirtualTime time = new VirtualTime(1);
  private final Loop loop = time.loop();
  private final TestLan lan = new TestLan(loop);
  private final TestLan.Port mallory = lan.join("192.168.1.66");
  private final PeerId self = TestPeers.peer(0);
  private final Map<PeerId, List<Multiaddr>> found = new LinkedHashMap<>();
  private int told;

  @BeforeEach
  void start() {
    Mdns.start(
        loop,
        lan.join("192.168.1.1"),
        MdnsOptions.DEFAULT,
        self,
        () -> List.of(Multiaddr.parse("/ip4/192.168.1.1/tcp/4001")),
        (peer, addresses) -> {
          found.put(peer, addresses);
          told++;
        });
    time.run(40_000);
    lan.sent.clear();
  }

  @Test
  void one_machine_can_announce_only_a_few_peers() {
    for (int i = 1; i < 5_000; i++) {
      mallory.send(announcement(TestPeers.peer(i), NEXT_DOOR));
      time.run(100);
    }

    assertThat(found).hasSizeBetween(1, 8 * FoundPeers.MAX_PEERS_PER_SOURCE);
    assertThat(told).isLessThan(16 * 10);
  }

  @Test
  void many_forged_senders_fill_a_bounded_table() {
    for (int i = 1; i < 5_000; i++) {
      mallory.sendFrom(
          TestLan.ip("192.168.1." + i % 250), announcement(TestPeers.peer(i), NEXT_DOOR));
    }
    time.run(1_000);

    assertThat(found).hasSizeBetween(1, FoundPeers.MAX_PEERS);
  }

  @Test
  void a_sender_from_another_network_is_ignored() {
    mallory.sendFrom(TestLan.ip("8.8.8.8"), announcement(TestPeers.peer(1), NEXT_DOOR));
    time.run(1_000);

    assertThat(found).isEmpty();
  }

  @Test
  void addresses_outside_of_the_network_are_not_believed() {
    for (String elsewhere :
        List.of(
            "/ip4/8.8.8.8/tcp/22",
            "/ip4/127.0.0.1/tcp/22",
            "/ip4/10.0.0.1/tcp/22",
            "/dns4/example.org/tcp/22",
            "/ip6/fe80::1/tcp/22",
            "/ip4/192.168.1.5/tcp/0")) {
      mallory.send(announcement(TestPeers.peer(1), Multiaddr.parse(elsewhere)));
    }
    time.run(1_000);

    assertThat(found).isEmpty();
  }

  @Test
  void an_announcement_of_the_own_peer_id_is_ignored() {
    mallory.send(announcement(self, NEXT_DOOR));
    time.run(1_000);

    assertThat(found).isEmpty();
  }

  @Test
  void only_a_few_peers_and_addresses_of_a_full_packet_are_used() {
    List<DnsRecord> records = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      PeerId peer = TestPeers.peer(1 + i % 10);
      String address = "/ip4/192.168.1." + (1 + i) + "/tcp/4001/p2p/" + peer;
      records.add(DnsPacket.texts("x." + SERVICE, List.of("dnsaddr=" + address), 120));
    }
    mallory.send(new DnsPacket(true, List.of(), records).encoded());
    time.run(1_000);

    assertThat(found).hasSize(Announcement.MAX_PEERS);
    assertThat(found.values())
        .allSatisfy(
            addresses ->
                assertThat(addresses).hasSizeLessThanOrEqualTo(Announcement.MAX_ADDRESSES));
  }

  @Test
  void conflicting_announcements_of_a_peer_cause_a_bounded_number_of_events() {
    for (int i = 1; i < 200; i++) {
      mallory.sendFrom(
          TestLan.ip("192.168.1." + i),
          announcement(TestPeers.peer(1), Multiaddr.parse("/ip4/192.168.1." + i + "/tcp/4001")));
      time.run(50);
    }

    assertThat(told).isLessThanOrEqualTo(3);
  }

  @Test
  void a_flood_of_queries_is_answered_about_once_a_second() {
    DnsQuestion pointers = DnsPacket.question(SERVICE, DnsRecordType.PTR);
    byte[] question = new DnsPacket(false, Collections.nCopies(100, pointers), List.of()).encoded();
    for (int i = 0; i < 1_000; i++) {
      mallory.send(question);
      time.run(10);
    }
    long answers =
        lan.sent.stream().filter(packet -> DnsPacket.decode(packet).isResponse()).count();

    assertThat(answers).isBetween(1L, 12L);
  }

  private static byte[] announcement(PeerId peer, Multiaddr address) {
    return Announcement.packet(SERVICE, "anybody", peer, List.of(address), 120).encoded();
  }
}

package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.sim.SimSwarm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sixty long-lived peers of one network, which tell of each other only, surround a node.
@Tag("slow")
class EclipseAttackTest {

  private static final int HONEST = 30;
  private static final int SYBILS = 60;
  private static final IpLimits LIMITS = IpLimits.DEFAULT;

  private final SimSwarm cluster = new SimSwarm(17).withAddresses(EclipseAttackTest::address);
  private final KadNetwork network = new KadNetwork(cluster).start(HONEST);
  private final List<SimSwarm.Node> sybils = new ArrayList<>();

  private static String address(int index) {
    boolean sybil = index >= HONEST && index < HONEST + SYBILS;
    return sybil ? "198.51.100." + (index - HONEST + 1) : (20 + index) + ".7." + index + ".1";
  }

  EclipseAttackTest() {
    for (int i = 0; i < SYBILS; i++) {
      SimSwarm.Node sybil = network.startStranger();
      Liar.answering(sybil, _ -> Liar.telling(others(sybil)));
      sybils.add(sybil);
    }
  }

  private List<KademliaMessage.Peer> others(SimSwarm.Node self) {
    List<KademliaMessage.Peer> others = new ArrayList<>();
    for (int i = 1; i <= 20; i++) {
      SimSwarm.Node other = sybils.get((sybils.indexOf(self) + i) % sybils.size());
      others.add(Liar.peer(other.peerId(), other.address().withoutPeer()));
    }
    return others;
  }

  @Test
  void a_node_flooded_by_sybils_keeps_table_slots_for_others() {
    SimSwarm.Node victim = cluster.node(3);
    sybils.forEach(sybil -> cluster.await(sybil.host().connect(victim.address())));
    cluster.run(1_300_000);

    assertThat(sybilsIn(network.kad(victim))).isLessThanOrEqualTo(LIMITS.perTable());
    assertThat(network.kad(victim).peers()).hasSizeGreaterThanOrEqualTo(HONEST - 1);
    assertHonestAreFound(victim);
  }

  @Test
  void a_new_node_that_meets_sybils_first_recovers_through_one_honest_peer() {
    cluster.start(1);
    SimSwarm.Node victim = cluster.node(HONEST + SYBILS);
    List<Multiaddr> seeds = new ArrayList<>();
    sybils.subList(0, 20).forEach(sybil -> seeds.add(sybil.address()));
    seeds.add(network.seed());

    cluster.await(network.kad(victim).bootstrap(seeds));
    cluster.run(5_000);
    cluster.await(network.kad(victim).refresh());

    assertThat(sybilsIn(network.kad(victim))).isLessThanOrEqualTo(LIMITS.perTable());
    assertHonestAreFound(victim);
  }

  @Test
  void sybils_do_not_evict_contacts_that_answer() {
    SimSwarm.Node victim = cluster.node(5);
    List<PeerId> before = peers(network.kad(victim));
    for (int round = 0; round < 3; round++) {
      for (SimSwarm.Node sybil : sybils) {
        cluster.await(sybil.host().connect(victim.address()));
        cluster.run(200);
        sybil.host().disconnect(victim.peerId(), "again");
      }
    }

    assertThat(peers(network.kad(victim))).containsAll(before);
  }

  private void assertHonestAreFound(SimSwarm.Node victim) {
    for (int i = 0; i < 5; i++) {
      byte[] name = network.anyName();
      List<PeerId> honest = new ArrayList<>(network.find(victim, name));
      honest.removeAll(names());
      List<PeerId> truth = nearestHonest(victim, name);

      assertThat(honest).hasSizeGreaterThanOrEqualTo(KadNetwork.K - LIMITS.perLookup());
      assertThat(honest).isEqualTo(truth.subList(0, honest.size()));
    }
  }

  private List<PeerId> nearestHonest(SimSwarm.Node from, byte[] name) {
    KademliaKey target = KademliaKey.of(name);
    return cluster.up().stream()
        .filter(node -> node != from && !sybils.contains(node))
        .map(SimSwarm.Node::peerId)
        .sorted(Comparator.comparing(KademliaKey::of, target::compareDistances))
        .toList();
  }

  private long sybilsIn(Kademlia kademlia) {
    List<PeerId> inside = new ArrayList<>(peers(kademlia));
    inside.retainAll(names());
    return inside.size();
  }

  private List<PeerId> names() {
    return sybils.stream().map(SimSwarm.Node::peerId).toList();
  }

  private static List<PeerId> peers(Kademlia kademlia) {
    return kademlia.peers().stream().map(PeerAddresses::peer).toList();
  }
}

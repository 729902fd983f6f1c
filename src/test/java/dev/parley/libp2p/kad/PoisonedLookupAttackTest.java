package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Peers that answer with peers who are not there, not theirs, or all the same.
@Tag("slow")
class PoisonedLookupAttackTest {

  private static final int SHARED_BITS = TestSize.of(12, 14);

  private final Swarm swarm = new Swarm(21, 400);
  private final byte[] name = NumberedPeers.random(swarm.random).bytes();
  private final KademliaKey target = KademliaKey.of(name);

  @Test
  void peers_that_do_not_exist_cost_time_but_hide_nobody() {
    List<TableEntry> known = new ArrayList<>(known());
    for (int i = 0; i < 3; i++) {
      PeerId liar = NumberedPeers.near(target, 8, swarm.random);
      swarm.addLiar(liar, NumberedPeers.everywhere(5_000 + i), _ -> phantoms(20));
      known.add(swarm.contact(liar));
    }
    Lookup lookup = swarm.lookup(name);

    List<PeerId> found = swarm.run(lookup, known);

    assertThat(found).containsAll(swarm.nearest(name).subList(0, 17));
    assertThat(lookup.queries()).isLessThan(70);
    assertThat(swarm.time.now()).isLessThan(60_000);
  }

  @Test
  void a_liar_that_always_knows_a_closer_peer_cannot_prolong_a_lookup() {
    PeerId liar = NumberedPeers.near(target, 8, swarm.random);
    swarm.addLiar(liar, NumberedPeers.everywhere(5_000), _ -> phantoms(2_000));
    List<TableEntry> known = new ArrayList<>(known());
    known.add(swarm.contact(liar));
    Lookup lookup = swarm.lookup(name);

    swarm.run(lookup, known);

    assertThat(lookup.queries()).isLessThan(60);
    assertThat(lookup.size()).isLessThanOrEqualTo(8 * Swarm.K + 120);
  }

  @Test
  void responsive_sybils_of_one_network_get_five_of_the_twenty_slots() {
    List<PeerAddresses> sybils = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      PeerId sybil = NumberedPeers.near(target, SHARED_BITS, swarm.random);
      Multiaddr address = NumberedPeers.tcp("198.51.100." + i, 4001);
      swarm.addLiar(sybil, address, _ -> sybils.subList(0, 20));
      sybils.add(new PeerAddresses(sybil, List.of(address)));
    }
    List<TableEntry> known = new ArrayList<>(known());
    sybils.subList(0, 3).forEach(sybil -> known.add(swarm.contact(sybil.peer())));

    List<PeerId> found = swarm.run(swarm.lookup(name), known);

    List<PeerId> bad = sybils.stream().map(PeerAddresses::peer).toList();
    assertThat(found).filteredOn(bad::contains).hasSize(5);
    assertThat(found).containsAll(swarm.nearest(name).subList(0, 15));
  }

  @Test
  void sybils_are_counted_by_their_real_address_and_not_the_claimed_one() {
    List<PeerAddresses> sybils = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      PeerId sybil = NumberedPeers.near(target, SHARED_BITS, swarm.random);
      Multiaddr real = NumberedPeers.tcp("198.51.100." + i, 4001);
      swarm.addLiar(sybil, real, _ -> sybils.subList(0, 20));
      sybils.add(new PeerAddresses(sybil, List.of(NumberedPeers.everywhere(6_000 + i), real)));
    }
    List<TableEntry> known = new ArrayList<>(known());
    sybils.subList(0, 3).forEach(sybil -> known.add(swarm.contact(sybil.peer())));

    List<PeerId> found = swarm.run(swarm.lookup(name), known);

    List<PeerId> bad = sybils.stream().map(PeerAddresses::peer).toList();
    assertThat(found).filteredOn(bad::contains).hasSizeLessThanOrEqualTo(5);
    assertThat(found).containsAll(swarm.nearest(name).subList(0, 15));
  }

  @Test
  void wrong_addresses_that_arrive_first_do_not_hide_a_peer() {
    PeerId victim = swarm.nearest(name).getFirst();
    PeerId liar = NumberedPeers.near(target, 8, swarm.random);
    Multiaddr nowhere = NumberedPeers.tcp("203.0.113.5", 9);
    swarm.addLiar(
        liar,
        NumberedPeers.everywhere(5_000),
        _ -> List.of(new PeerAddresses(victim, List.of(nowhere))));
    List<TableEntry> known = new ArrayList<>();
    known.add(swarm.contact(liar));
    known.addAll(known().subList(18, 20));

    List<PeerId> found = swarm.run(swarm.lookup(name), known);

    assertThat(found).contains(victim);
  }

  private List<TableEntry> known() {
    List<TableEntry> known =
        swarm.table(swarm.peers.getFirst()).closest(target, Swarm.K, _ -> true);
    return known.subList(0, Math.min(20, known.size()));
  }

  /// Peers near the target that nobody can reach.
  private List<PeerAddresses> phantoms(int count) {
    List<PeerAddresses> phantoms = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      PeerId peer = NumberedPeers.near(target, 9, swarm.random);
      phantoms.add(new PeerAddresses(peer, List.of(NumberedPeers.everywhere(7_000 + i % 1_000))));
    }
    return phantoms;
  }
}

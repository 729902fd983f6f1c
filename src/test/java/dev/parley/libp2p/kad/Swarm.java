package dev.parley.libp2p.kad;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.sim.VirtualTime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/// Peers without a network: each has a table and answers out of it, some time later.
final class Swarm {

  static final int K = Kademlia.K;
  private static final SubnetCounts NEIGHBOURHOODS = new SubnetCounts(IpLimits.DEFAULT);

  final VirtualTime time;
  final Loop loop;
  final Random random;
  final List<PeerId> peers = new ArrayList<>();
  final Set<PeerId> dead = new LinkedHashSet<>();
  final List<PeerId> asked = new ArrayList<>();
  private final Map<PeerId, Multiaddr> addresses = new LinkedHashMap<>();
  private final Map<PeerId, List<TableEntry>> met = new LinkedHashMap<>();
  private final Map<PeerId, RoutingTable> tables = new LinkedHashMap<>();
  private final Map<PeerId, Function<byte[], List<PeerAddresses>>> liars = new LinkedHashMap<>();

  Swarm(long seed, int size) {
    time = new VirtualTime(seed);
    loop = time.loop();
    random = new Random(seed);
    for (int i = 0; i < size; i++) {
      add(NumberedPeers.random(random), NumberedPeers.everywhere(i));
    }
    List<TableEntry> everyone = new ArrayList<>(contacts(peers));
    for (PeerId peer : peers) {
      Collections.shuffle(everyone, random);
      met.put(peer, List.copyOf(everyone));
    }
  }

  private void add(PeerId peer, Multiaddr address) {
    peers.add(peer);
    addresses.put(peer, address);
  }

  /// A peer that answers whatever it likes.
  PeerId addLiar(PeerId liar, Multiaddr address, Function<byte[], List<PeerAddresses>> says) {
    addresses.put(liar, address);
    liars.put(liar, says);
    return liar;
  }

  TableEntry contact(PeerId peer) {
    Multiaddr address = addresses.get(peer);
    return new TableEntry(peer, NEIGHBOURHOODS.of(address), List.of(address), 0);
  }

  List<TableEntry> contacts(List<PeerId> some) {
    return some.stream().map(this::contact).toList();
  }

  RoutingTable table(PeerId peer) {
    return tables.computeIfAbsent(peer, this::newTable);
  }

  /// A peer knows its neighbours, and of those far away as many as have a place.
  private RoutingTable newTable(PeerId peer) {
    RoutingTable table = new RoutingTable(KademliaKey.of(peer), K, IpLimits.DEFAULT);
    met.get(peer).forEach(contact -> table.add(contact, 0));
    return table;
  }

  /// The truth: who is nearest among all that live.
  List<PeerId> nearest(byte[] name) {
    List<PeerId> alive = new ArrayList<>(peers);
    alive.removeAll(dead);
    return nearest(KademliaKey.of(name), alive).subList(0, Math.min(K, alive.size()));
  }

  private static List<PeerId> nearest(KademliaKey target, List<PeerId> some) {
    Map<PeerId, KademliaKey> keys = new LinkedHashMap<>();
    some.forEach(peer -> keys.put(peer, KademliaKey.of(peer)));
    List<PeerId> sorted = new ArrayList<>(some);
    sorted.sort((left, right) -> target.compareDistances(keys.get(left), keys.get(right)));
    return sorted;
  }

  Lookup lookup(byte[] name) {
    return lookup(name, KademliaOptions.DEFAULT);
  }

  Lookup lookup(byte[] name, KademliaOptions options) {
    return new Lookup(loop, options, NEIGHBOURHOODS, this::ask, name, () -> false);
  }

  /// Runs a lookup until it ends.
  List<PeerId> run(Lookup lookup, List<TableEntry> known) {
    AtomicReference<List<Candidate>> found = new AtomicReference<>();
    lookup.run(known).onSuccess(found::set);
    while (found.get() == null && time.step()) {}
    return found.get().stream().map(candidate -> candidate.peer).toList();
  }

  private Future<PeerQuery.Answer> ask(PeerAddresses peer, byte[] name) {
    asked.add(peer.peer());
    Promise<PeerQuery.Answer> answer = Promise.promise();
    boolean there =
        addresses.containsKey(peer.peer())
            && !dead.contains(peer.peer())
            && peer.addresses().contains(addresses.get(peer.peer()));
    if (!there) {
      loop.schedule(
          KademliaClient.QUERY_TIMEOUT_MILLIS,
          () -> answer.fail(new Libp2pException(Reason.UNREACHABLE, "nobody there")));
      return answer.future();
    }
    Multiaddr from = addresses.get(peer.peer());
    loop.schedule(
        20 + random.nextInt(200),
        () -> answer.complete(new PeerQuery.Answer(from, true, closer(peer.peer(), name))));
    return answer.future();
  }

  private List<PeerAddresses> closer(PeerId peer, byte[] name) {
    if (liars.containsKey(peer)) {
      return liars.get(peer).apply(name);
    }
    return table(peer).closest(KademliaKey.of(name), K, _ -> true).stream()
        .map(contact -> new PeerAddresses(contact.peer, contact.addresses()))
        .toList();
  }
}

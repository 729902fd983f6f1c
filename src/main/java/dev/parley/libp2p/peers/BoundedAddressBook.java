package dev.parley.libp2p.peers;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An address book with a limited size. When it is full, addresses that were only reported and
/// expire soonest are removed first, so a flood cannot displace peers that were really reached.
public final class BoundedAddressBook implements AddressBook {

  /// The default capacity, at which worst-case addresses use about a twentieth of the heap.
  private static final int DEFAULT_MAX_PEERS =
      (int) Math.min(10_000, Runtime.getRuntime().maxMemory() / 50_000);

  /// Bounds the total number of addresses, each of which uses up to about 600 bytes.
  private static final int MAX_ADDRESSES_PER_PEER_ON_AVERAGE = 4;

  /// The divisor for batch eviction, which amortizes the cost of sorting all peers.
  private static final int FRACTION_DROPPED = 16;

  private static final long MAX_LIFETIME_MILLIS = 30L * 24 * 3_600_000;

  /// The time to live of an address that was dialled successfully.
  private static final long REACHED_LIFETIME_MILLIS = 24 * 3_600_000;

  private final Loop loop;
  private final int maxPeers;
  private final int maxAddresses;
  private final Map<PeerId, KnownPeer> peers = new LinkedHashMap<>();
  private int addressCount;

  public BoundedAddressBook(Loop loop) {
    this(loop, DEFAULT_MAX_PEERS);
  }

  public BoundedAddressBook(Loop loop, int maxPeers) {
    this.loop = loop;
    this.maxPeers = maxPeers;
    this.maxAddresses = MAX_ADDRESSES_PER_PEER_ON_AVERAGE * maxPeers;
  }

  @Override
  public List<Multiaddr> addresses(PeerId peer) {
    KnownPeer known = peers.get(peer);
    return known == null ? List.of() : known.bestFirst(loop.now());
  }

  @Override
  public void add(PeerId peer, Collection<Multiaddr> addresses, long lifetimeMillis) {
    for (Multiaddr address : addresses) {
      remember(peer, address, lifetimeMillis, false);
    }
  }

  @Override
  public void addFromPeer(PeerId peer, Collection<Multiaddr> addresses, long lifetimeMillis) {
    KnownPeer known = peers.get(peer);
    if (known != null) {
      known.clearSelfReported();
    }
    for (Multiaddr address : addresses) {
      remember(peer, address, lifetimeMillis, true);
    }
  }

  @Override
  public void reached(PeerId peer, Multiaddr address) {
    KnownAddress known = remember(peer, address, REACHED_LIFETIME_MILLIS, true);
    if (known != null) {
      known.reached(loop.now());
    }
  }

  @Override
  public void failed(PeerId peer, Multiaddr address) {
    KnownPeer known = peers.get(peer);
    KnownAddress failed = known == null ? null : known.find(address.withoutPeer());
    if (failed != null) {
      failed.failed(loop.now());
    }
  }

  void forget(PeerId peer) {
    KnownPeer forgotten = peers.remove(peer);
    addressCount -= forgotten == null ? 0 : forgotten.size();
  }

  @Override
  public List<PeerId> peers() {
    long now = loop.now();
    List<PeerId> alive = new ArrayList<>();
    for (KnownPeer known : peers.values()) {
      if (!known.isExpired(now)) {
        alive.add(known.peer);
      }
    }
    return alive;
  }

  /// The number of addresses, including expired ones.
  int addressCount() {
    return addressCount;
  }

  private @Nullable KnownAddress remember(
      PeerId peer, Multiaddr address, long lifetimeMillis, boolean fromPeer) {
    if (lifetimeMillis <= 0 || Reach.of(address) == Reach.NOWHERE || !belongsTo(peer, address)) {
      return null;
    }
    KnownPeer known = peers.get(peer);
    if (known == null || known.size() < KnownPeer.MAX_ADDRESSES) {
      makeRoom(known == null);
      known = peers.computeIfAbsent(peer, KnownPeer::new);
    }
    int before = known.size();
    KnownAddress remembered = known.findOrAdd(address.withoutPeer(), fromPeer ? 1 : 0);
    addressCount += known.size() - before;
    if (remembered != null) {
      long lifetime = Math.min(lifetimeMillis, MAX_LIFETIME_MILLIS);
      remembered.expiresAt = Math.max(remembered.expiresAt, loop.now() + lifetime);
      remembered.fromPeer |= fromPeer;
    }
    return remembered;
  }

  private static boolean belongsTo(PeerId peer, Multiaddr address) {
    PeerId named = address.peer();
    return named == null || named.equals(peer);
  }

  private void makeRoom(boolean forPeer) {
    if (addressCount < maxAddresses && (!forPeer || peers.size() < maxPeers)) {
      return;
    }
    expire();
    if (hasRoomForMany()) {
      return;
    }
    List<KnownPeer> leastWorthFirst = new ArrayList<>(peers.values());
    leastWorthFirst.sort(KnownPeer.evictionOrder());
    int dropped = leastWorthFirst.size() / FRACTION_DROPPED + 1;
    leastWorthFirst.subList(0, dropped).forEach(known -> forget(known.peer));
  }

  private boolean hasRoomForMany() {
    return addressCount <= maxAddresses - maxAddresses / FRACTION_DROPPED
        && peers.size() < maxPeers - maxPeers / FRACTION_DROPPED;
  }

  private void expire() {
    long now = loop.now();
    addressCount = 0;
    for (KnownPeer known : List.copyOf(peers.values())) {
      known.expire(now);
      if (known.size() == 0) {
        peers.remove(known.peer);
      }
      addressCount += known.size();
    }
  }
}

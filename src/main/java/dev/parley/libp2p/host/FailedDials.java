package dev.parley.libp2p.host;

import dev.parley.base.Backoff;
import dev.parley.base.BoundedMap;
import dev.parley.libp2p.DialOptions;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.Map;

/// Remembers failed dials, for backoff. Addresses come from untrusted peers: after many failed
/// dials to one IP address the host backs off, so that nobody can use it for a DDoS attack.
final class FailedDials {

  /// The number of failed dials after which an IP address is backed off. It tolerates many offline
  /// peers behind one address.
  private static final int FAILURES_BEFORE_SPARING = 32;

  private static final long SPARED_MILLIS = 60_000;

  /// The maximum number of tracked IP addresses. Evicting the oldest resets its failure count.
  private static final int MAX_MACHINES = 4_096;

  /// The backoff after a failed dial, which doubles with each failure.
  private static final long FIRST_BACKOFF_MILLIS = 5_000;

  private record Failures(int count, long last) {}

  private final Loop loop;
  private final DialBackoff<PeerId> peers;
  private final DialBackoff<Multiaddr> addresses;
  private final Map<IpNetwork, Failures> machines = new BoundedMap<>(MAX_MACHINES);

  FailedDials(Loop loop, DialOptions options) {
    this.loop = loop;
    Backoff backoff = new Backoff(FIRST_BACKOFF_MILLIS, options.longestBackoffMillis());
    peers = new DialBackoff<>(loop, backoff);
    addresses = new DialBackoff<>(loop, backoff);
  }

  /// Milliseconds until a peer may be dialled again; 0 if it may be now.
  long wait(PeerId peer) {
    return peers.remaining(peer);
  }

  /// Whether an address from a peer may be dialled now.
  boolean mayTry(Multiaddr address) {
    IpNetwork machine = IpNetwork.of(address);
    Failures known = machine == null ? null : machines.get(machine);
    boolean spared =
        known != null
            && known.count >= FAILURES_BEFORE_SPARING
            && loop.now() - known.last < SPARED_MILLIS;
    return !spared && addresses.remaining(address) == 0;
  }

  void failed(PeerId peer) {
    peers.failed(peer);
  }

  void failed(Multiaddr address) {
    addresses.failed(address);
    IpNetwork machine = IpNetwork.of(address);
    if (machine == null) {
      return;
    }
    Failures known = machines.get(machine);
    int count = known == null ? 1 : Math.min(known.count, FAILURES_BEFORE_SPARING) + 1;
    machines.put(machine, new Failures(count, loop.now()));
  }

  void succeeded(PeerId peer) {
    peers.succeeded(peer);
  }

  void succeeded(Multiaddr address) {
    addresses.succeeded(address);
    IpNetwork machine = IpNetwork.of(address);
    if (machine != null) {
      machines.remove(machine);
    }
  }

  void sweep() {
    peers.sweep();
    addresses.sweep();
    long longAgo = loop.now() - 2 * SPARED_MILLIS;
    machines.values().removeIf(failures -> failures.last <= longAgo);
  }
}

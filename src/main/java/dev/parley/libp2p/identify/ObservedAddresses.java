package dev.parley.libp2p.identify;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.AddressProtocol;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.IpGroup;
import dev.parley.libp2p.peers.Reach;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds this host's public addresses from what other peers report. Each [IpGroup] has one vote, so
/// an attacker needs peers in more networks than all honest peers together to make the host
/// announce a false address.
public final class ObservedAddresses {

  /// The quorum of IP groups that must report an address. Fewer could all belong to one operator.
  static final int MIN_GROUPS = 4;

  static final int MAX_OBSERVERS = 256;

  /// How long a disconnected peer's observation stays valid.
  private static final long LIFETIME_MILLIS = 3_600_000;

  private final Loop loop;
  private final Predicate<PeerId> isConnected;
  private final Map<PeerId, Observation> observations = new BoundedMap<>(MAX_OBSERVERS);

  /// This host's address as a peer has observed it. The port is 0 for an outbound connection, whose
  /// port is ephemeral.
  private record Observation(AddressProtocol family, String ip, int port, IpGroup by, long at) {}

  ObservedAddresses(Loop loop, Predicate<PeerId> isConnected) {
    this.loop = loop;
    this.isConnected = isConnected;
  }

  /// Records the address at which a peer sees this host, replacing its earlier observation.
  void observed(Connection connection, @Nullable Multiaddr seen) {
    // Use only TCP observations: over WebSocket, a peer sees the HTTP port and possibly a proxy.
    if (seen == null || !seen.isTcp() || Reach.of(seen) != Reach.ANYWHERE) {
      return;
    }
    AddressProtocol family = seen.parts().getFirst().protocol();
    if (family != AddressProtocol.IP4 && family != AddressProtocol.IP6) {
      return;
    }
    int port = connection.isInitiator() ? 0 : seen.port();
    IpGroup by = IpGroup.of(connection.remoteAddress());
    observations.put(
        connection.remotePeer(),
        new Observation(family, requireNonNull(seen.host()), port, by, loop.now()));
  }

  /// Returns the public addresses on which a majority of networks agrees: at most one for IPv4 and
  /// one for IPv6.
  ///
  /// @param listening the host's listen addresses, for the port
  public List<Multiaddr> agreed(List<Multiaddr> listening) {
    long now = loop.now();
    observations
        .entrySet()
        .removeIf(entry ->
            now - entry.getValue().at() > LIFETIME_MILLIS && !isConnected.test(entry.getKey()));
    List<Multiaddr> agreed = new ArrayList<>(2);
    add(agreed, AddressProtocol.IP4, listening);
    add(agreed, AddressProtocol.IP6, listening);
    return agreed;
  }

  int count() {
    return observations.size();
  }

  private void add(List<Multiaddr> agreed, AddressProtocol family, List<Multiaddr> listening) {
    String ip = mostSeenIp(family);
    if (ip == null) {
      return;
    }
    int port = mostSeenPort(ip);
    if (port == 0) {
      port = listeningPort(family, listening);
    }
    if (port > 0) {
      agreed.add(Multiaddr.parse("/" + family.label() + "/" + ip + "/tcp/" + port));
    }
  }

  /// The address that the majority of networks reports, if there are enough.
  private @Nullable String mostSeenIp(AddressProtocol family) {
    Map<String, Set<IpGroup>> groups = new LinkedHashMap<>();
    for (Observation observation : observations.values()) {
      if (observation.family() == family) {
        groups.computeIfAbsent(observation.ip(), _ -> new LinkedHashSet<>()).add(observation.by());
      }
    }
    int votes = groups.values().stream().mapToInt(Set::size).sum();
    for (Map.Entry<String, Set<IpGroup>> candidate : groups.entrySet()) {
      int agreeing = candidate.getValue().size();
      if (agreeing >= MIN_GROUPS && 2 * agreeing > votes) {
        return candidate.getKey();
      }
    }
    return null;
  }

  /// The port that most peers dialled; 0 if only one network reports it.
  private int mostSeenPort(String ip) {
    Map<Integer, Set<IpGroup>> groups = new LinkedHashMap<>();
    for (Observation observation : observations.values()) {
      if (observation.ip().equals(ip) && observation.port() != 0) {
        groups
            .computeIfAbsent(observation.port(), _ -> new LinkedHashSet<>())
            .add(observation.by());
      }
    }
    int best = 0;
    int most = 1;
    for (Map.Entry<Integer, Set<IpGroup>> candidate : groups.entrySet()) {
      if (candidate.getValue().size() > most) {
        most = candidate.getValue().size();
        best = candidate.getKey();
      }
    }
    return best;
  }

  private static int listeningPort(AddressProtocol family, List<Multiaddr> listening) {
    for (Multiaddr address : listening) {
      if (address.isTcp()
          && address.parts().getFirst().protocol() == family
          && !Reach.isLoopback(address)) {
        return address.port();
      }
    }
    return 0;
  }
}

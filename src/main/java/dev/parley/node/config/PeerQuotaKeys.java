package dev.parley.node.config;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.address.IpNetwork;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Maps a peer to its bandwidth-limit key: its IP address, or its peer id in a shared network.
final class PeerQuotaKeys implements Function<String, Object>, PeerListener {

  /// The cache size. Disconnected peers stay cached, since their records may still be queued.
  private static final int MAX_PEERS = 4_096;

  private final List<IpNetwork> sharedNetworks;
  private final Map<String, @Nullable IpNetwork> machines = new BoundedMap<>(MAX_PEERS);

  PeerQuotaKeys(Host host, List<IpNetwork> sharedNetworks) {
    this.sharedNetworks = sharedNetworks;
    host.addListener(this);
  }

  @Override
  public void connected(Connection connection) {
    IpNetwork ip = IpNetwork.of(connection.remoteAddress());
    machines.put(
        connection.remotePeer().toString(),
        ip == null || sharedNetworks.stream().anyMatch(network -> network.contains(ip))
            ? null
            : ip.ofOneCustomer());
  }

  @Override
  public Object apply(String peer) {
    IpNetwork machine = machines.get(peer);
    return machine == null ? peer : machine;
  }
}

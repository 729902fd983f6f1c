package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.address.IpNetwork;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The IP colocation factor (P6) of GossipSub peer scoring: counts the peers that share an IPv4
/// address or an IPv6 /64.
final class Colocation {

  private static final int NETWORK_LENGTH = 8;

  /// The number of peers with one address that is still normal.
  private static final int THRESHOLD = 10;

  private final ScoreOptions options;
  private final Map<String, Integer> peers = new HashMap<>();

  Colocation(ScoreOptions options) {
    this.options = options;
  }

  /// Returns the colocation key of an IP address; null if the text is not one.
  static @Nullable String group(@Nullable String host) {
    if (host == null || !host.contains(":")) {
      return host;
    }
    try {
      byte[] address = InetAddress.getByName(host).getAddress();
      return Arrays.toString(Arrays.copyOf(address, NETWORK_LENGTH));
    } catch (UnknownHostException notAnAddress) {
      return host;
    }
  }

  /// Registers a peer's IP address, and returns its colocation key; null if the address is exempt.
  @Nullable String enter(@Nullable String host) {
    if (host == null || options.colocationWeight() == 0 || isAllowed(host)) {
      return null;
    }
    String group = group(host);
    peers.merge(group, 1, Integer::sum);
    return group;
  }

  private boolean isAllowed(String host) {
    IpNetwork ip = IpNetwork.ofIp(host);
    return ip != null
        && options.colocationAllowed().stream().anyMatch(network -> network.contains(ip));
  }

  void leave(@Nullable String group) {
    if (group != null) {
      peers.computeIfPresent(group, (_, count) -> count == 1 ? null : count - 1);
    }
  }

  double score(@Nullable String group) {
    if (group == null) {
      return 0;
    }
    int surplus = peers.getOrDefault(group, 0) - THRESHOLD;
    return surplus > 0 ? options.colocationWeight() * surplus * surplus : 0;
  }
}

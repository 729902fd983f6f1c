package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Maps addresses to the subnets that [IpLimits] counts.
final class SubnetCounts {

  /// The prefix length of IPv4-mapped IPv6 addresses.
  private static final int IP4_OFFSET = 96;

  private final IpLimits limits;

  SubnetCounts(IpLimits limits) {
    this.limits = limits;
  }

  /// The subnet of an address; null if it has no limit.
  @Nullable IpNetwork of(Multiaddr address) {
    IpNetwork ip = IpNetwork.of(address);
    if (ip == null || isExempt(ip)) {
      return null;
    }
    int prefix = ip.isIp4() ? IP4_OFFSET + limits.ip4Prefix() : limits.ip6Prefix();
    return new IpNetwork(ip.high(), ip.low(), prefix);
  }

  private boolean isExempt(IpNetwork ip) {
    for (IpNetwork range : limits.exempt()) {
      if (range.contains(ip)) {
        return true;
      }
    }
    return false;
  }

  /// The subnet of the first address that has one.
  @Nullable IpNetwork of(List<Multiaddr> addresses) {
    for (Multiaddr address : addresses) {
      IpNetwork subnet = of(address);
      if (subnet != null) {
        return subnet;
      }
    }
    return null;
  }
}

package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.IpNetwork;
import java.util.List;
import java.util.stream.Stream;

/// Limits on the peers of one subnet in the routing table, against Sybil attacks: peer ids are
/// free, IP addresses are not.
///
/// @param ip4Prefix the prefix length of an IPv4 subnet, usually 24 or 16
/// @param ip6Prefix the prefix length of an IPv6 subnet, usually 48 to 64
/// @param perBucket the most peers of a subnet in one bucket
/// @param perTable the most peers of a subnet in the whole table
/// @param perLookup the most peers of a subnet that a lookup asks and returns
/// @param exempt ranges such as `10.0.0.0/8` without limits
public record IpLimits(
    int ip4Prefix,
    int ip6Prefix,
    int perBucket,
    int perTable,
    int perLookup,
    List<IpNetwork> exempt) {

  /// The loopback, private and link-local networks, which are exempt because a remote attacker has
  /// no address there.
  private static final List<IpNetwork> LOCAL =
      networks(
          "127.0.0.0/8",
          "10.0.0.0/8",
          "172.16.0.0/12",
          "192.168.0.0/16",
          "169.254.0.0/16",
          "::1/128",
          "fc00::/7",
          "fe80::/10");

  /// The default subnet limits: two of a bucket's twenty peers, and ten in the table, which keeps
  /// any one subnet a small minority.
  public static final IpLimits DEFAULT = new IpLimits(24, 48, 2, 10, 5, LOCAL);

  public IpLimits {
    if (ip4Prefix < 1 || ip4Prefix > 32 || ip6Prefix < 1 || ip6Prefix > 64) {
      throw new IllegalArgumentException(
          "a subnet's prefix has 1 to 32 bits (IPv4) or 1 to 64 bits (IPv6)");
    }
    if (perBucket < 1 || perTable < 1 || perLookup < 1) {
      throw new IllegalArgumentException("a limit must be at least 1");
    }
    exempt = List.copyOf(exempt);
  }

  public IpLimits withExempt(List<IpNetwork> exempt) {
    return new IpLimits(ip4Prefix, ip6Prefix, perBucket, perTable, perLookup, exempt);
  }

  private static List<IpNetwork> networks(String... networks) {
    return Stream.of(networks).map(IpNetwork::parse).toList();
  }
}

package dev.parley.libp2p.kad;

/// Options of a Kademlia node. The defaults suit a network of up to a million nodes.
///
/// @param protocol the protocol's id; networks with different ids are separate
/// @param mode whether this node serves queries
/// @param lookups limits of a lookup
/// @param requests the rate limit for requests of peers
/// @param ipLimits limits for peers of one subnet
/// @param refreshMillis how often unused buckets are refreshed
/// @param shareLocalAddresses whether private addresses are exchanged with public peers
public record KademliaOptions(
    String protocol,
    KademliaMode mode,
    LookupLimits lookups,
    RequestRate requests,
    IpLimits ipLimits,
    long refreshMillis,
    boolean shareLocalAddresses) {

  public static final KademliaOptions DEFAULT =
      new KademliaOptions(
          "/p2p-mes/kad/1.0.0",
          KademliaMode.SERVER,
          LookupLimits.DEFAULT,
          RequestRate.DEFAULT,
          IpLimits.DEFAULT,
          600_000,
          false);

  private static final long LONGEST_REFRESH_MILLIS = 7L * 24 * 3_600_000;

  public KademliaOptions {
    if (refreshMillis < 1_000 || refreshMillis > LONGEST_REFRESH_MILLIS) {
      throw new IllegalArgumentException("the refresh interval is 1 second to 1 week");
    }
  }

  public KademliaOptions withProtocol(String protocol) {
    return new KademliaOptions(
        protocol, mode, lookups, requests, ipLimits, refreshMillis, shareLocalAddresses);
  }

  public KademliaOptions withMode(KademliaMode mode) {
    return new KademliaOptions(
        protocol, mode, lookups, requests, ipLimits, refreshMillis, shareLocalAddresses);
  }

  public KademliaOptions withIpLimits(IpLimits ipLimits) {
    return new KademliaOptions(
        protocol, mode, lookups, requests, ipLimits, refreshMillis, shareLocalAddresses);
  }

  public KademliaOptions withShareLocalAddresses(boolean shareLocalAddresses) {
    return new KademliaOptions(
        protocol, mode, lookups, requests, ipLimits, refreshMillis, shareLocalAddresses);
  }
}

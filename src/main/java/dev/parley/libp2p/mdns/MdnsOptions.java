package dev.parley.libp2p.mdns;

/**
 * Options of the discovery by multicast DNS.
 *
 * @param service the service name of the network
 * @param queryMillis the longest interval between queries
 * @param lifetimeSeconds the lifetime (TTL) of announcements
 */
public record MdnsOptions(String service, long queryMillis, int lifetimeSeconds) {

  /** The service name of the libp2p specification and the lifetime of RFC 6762. */
  public static final MdnsOptions DEFAULT = new MdnsOptions("_p2p._udp.local", 60_000, 120);

  public MdnsOptions {
    if (!service.matches("_[a-z0-9-]{1,60}\\._udp\\.local")) {
      throw new IllegalArgumentException("a service name looks like _p2p._udp.local");
    }
    if (queryMillis < 1_000 || lifetimeSeconds < 1) {
      throw new IllegalArgumentException("the shortest query interval is one second");
    }
  }

  public MdnsOptions withService(String service) {
    return new MdnsOptions(service, queryMillis, lifetimeSeconds);
  }
}

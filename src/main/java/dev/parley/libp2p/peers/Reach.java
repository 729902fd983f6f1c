package dev.parley.libp2p.peers;

import dev.parley.libp2p.address.AddressProtocol;
import dev.parley.libp2p.address.Multiaddr;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// The scope of an address: from where it can be dialled.
public enum Reach {
  /// Not dialable: neither TCP nor WebSocket, no port, or not a single machine.
  NOWHERE,
  SAME_MACHINE,
  SAME_NETWORK,
  ANYWHERE;

  /// Returns an address's scope for this host, which dials only TCP and WebSocket.
  public static Reach of(Multiaddr address) {
    return address.isTcp() || address.isWebSocket() ? ofAnyTransport(address) : NOWHERE;
  }

  /// Returns an address's scope regardless of its transport, for peers that support others such as
  /// QUIC.
  public static Reach ofAnyTransport(Multiaddr address) {
    String host = address.host();
    if (host == null || address.port() == 0) {
      return NOWHERE;
    }
    return ofHost(host);
  }

  /// Whether the host of an address is this machine's loopback, whatever its port.
  public static boolean isLoopback(Multiaddr address) {
    return address.host() != null && ofHost(address.host()) == SAME_MACHINE;
  }

  private static Reach ofHost(String host) {
    InetAddress ip = NetUtil.createInetAddressFromIpAddressString(host);
    return ip == null ? ofName(host) : of(ip);
  }

  /// Whether an address of this scope may be sent to, or accepted from, a peer of that scope.
  public boolean isSharedWith(Reach peer) {
    return this != NOWHERE && compareTo(peer) >= 0;
  }

  /// Filters addresses that a peer reports. An address with a narrower scope than the reporting
  /// peer's own is dropped: it would point into our network.
  public static List<Multiaddr> plausible(Collection<Multiaddr> told, Multiaddr toldFrom) {
    Reach source = of(toldFrom);
    return told.stream()
        .filter(address -> mayBeReported(address) && of(address).isSharedWith(source))
        .toList();
  }

  /// Whether an address from an untrusted peer may be dialled. It must have no HTTP path, since its
  /// name may resolve to the internal network (SSRF).
  public static boolean mayBeReported(Multiaddr address) {
    return address.isTcp()
        || address.isWebSocket() && address.value(AddressProtocol.HTTP_PATH) == null;
  }

  public static Reach of(InetAddress ip) {
    if (ip.isAnyLocalAddress() || ip.isMulticastAddress()) {
      return NOWHERE;
    }
    if (ip.isLoopbackAddress()) {
      return SAME_MACHINE;
    }
    if (ip.isLinkLocalAddress() || ip.isSiteLocalAddress()) {
      return SAME_NETWORK;
    }
    byte[] octets = ip.getAddress();
    return octets.length == 4 ? of4(octets[0] & 0xff, octets[1] & 0xff) : of6(octets[0] & 0xff);
  }

  /// Classifies the special IPv4 ranges of RFC 6890: "this" network, reserved addresses and
  /// carrier-grade NAT.
  private static Reach of4(int first, int second) {
    if (first == 0 || first >= 240) {
      return NOWHERE;
    }
    return first == 100 && (second & 0xc0) == 64 ? SAME_NETWORK : ANYWHERE;
  }

  /// Classifies IPv6 unique local addresses (RFC 4193) as private.
  private static Reach of6(int first) {
    return (first & 0xfe) == 0xfc ? SAME_NETWORK : ANYWHERE;
  }

  /// Classifies the DNS names reserved for this machine or the local network (RFC 6761 and RFC
  /// 6762).
  private static Reach ofName(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (lower.equals("localhost") || lower.endsWith(".localhost")) {
      return SAME_MACHINE;
    }
    return lower.endsWith(".local") || lower.indexOf('.') < 0 ? SAME_NETWORK : ANYWHERE;
  }
}

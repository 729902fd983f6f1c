package dev.parley.libp2p.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.address.AddressProtocol;
import dev.parley.libp2p.address.Multiaddr;
import java.net.InetAddress;
import java.net.UnknownHostException;

/// A group of addresses that may belong to one operator: an IPv4 /16, an IPv6 /32, or one DNS name.
/// Many addresses in one group are cheap for an attacker; many groups are not.
///
/// @param key the same for addresses of a group
public record IpGroup(String key) {

  public static IpGroup of(Multiaddr address) {
    AddressProtocol kind = address.parts().getFirst().protocol();
    String host = address.host();
    if (kind != AddressProtocol.IP4 && kind != AddressProtocol.IP6) {
      return new IpGroup(host == null ? address.toString() : host);
    }
    byte[] octets = literal(requireNonNull(host)).getAddress();
    int length = octets.length == 4 ? 2 : 4;
    StringBuilder key = new StringBuilder(octets.length == 4 ? "4" : "6");
    for (int i = 0; i < length; i++) {
      key.append('.').append(octets[i] & 0xff);
    }
    return new IpGroup(key.toString());
  }

  /// Parses an IP address, without a DNS query.
  static InetAddress literal(String ip) {
    try {
      return InetAddress.getByName(ip);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("'" + ip + "' is not an IP address", e);
    }
  }
}

package dev.parley.node.push;

import io.netty.util.NetUtil;
import java.util.HexFormat;

/// The networks that contain a client's IP address, as hex prefixes.
///
/// @param provider the /16 of an IPv4 address, or the /32 of an IPv6 address
/// @param site its /24, or its /48
public record ClientNetwork(String provider, String site) {

  private static final ClientNetwork UNKNOWN = new ClientNetwork("-", "-");

  /// The networks of an address in text form. All other texts share one network.
  public static ClientNetwork of(String ip) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(ip);
    if (address == null) {
      return UNKNOWN;
    }
    boolean isV4 = address.length == 4;
    HexFormat hex = HexFormat.of();
    return new ClientNetwork(
        hex.formatHex(address, 0, isV4 ? 2 : 4), hex.formatHex(address, 0, isV4 ? 3 : 6));
  }
}

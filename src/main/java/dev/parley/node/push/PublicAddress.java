package dev.parley.node.push;

import java.net.InetAddress;

/// Recognises public IP addresses (RFC 6890).
public final class PublicAddress {

  private PublicAddress() {}

  public static boolean test(InetAddress address) {
    if (address.isAnyLocalAddress()
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isSiteLocalAddress()
        || address.isMulticastAddress()) {
      return false;
    }
    byte[] ip = address.getAddress();
    int first = ip[0] & 0xff;
    int second = ip[1] & 0xff;
    return ip.length == 4 ? isPublic4(first, second, ip[2] & 0xff) : isPublic6(first, second, ip);
  }

  private static boolean isPublic4(int first, int second, int third) {
    return switch (first) {
      case 0 -> false;
      // Carrier-grade NAT.
      case 100 -> (second & 0xc0) != 64;
      // Ranges reserved for IETF protocol assignments and documentation.
      case 192 -> second != 0 || third != 0 && third != 2;
      // Ranges reserved for benchmarking and documentation.
      case 198 -> (second & 0xfe) != 18 && !(second == 51 && third == 100);
      case 203 -> second != 0 || third != 113;
      default -> first < 240;
    };
  }

  /// Global unicast, without the ranges that carry an IPv4 address or are for examples.
  private static boolean isPublic6(int first, int second, byte[] ip) {
    boolean isSpecial = first == 0x20 && second == 0x01 && (ip[2] & 0xfe) == 0;
    boolean isExample = first == 0x20 && second == 0x01 && ip[2] == 0x0d && (ip[3] & 0xff) == 0xb8;
    boolean isSixToFour = first == 0x20 && second == 0x02;
    return (first & 0xe0) == 0x20 && !isSpecial && !isExample && !isSixToFour;
  }
}

package dev.parley.libp2p.address;

import dev.parley.base.MalformedException;
import io.netty.util.NetUtil;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses IP addresses without a DNS query. It is stricter than Netty, which also accepts brackets,
/// zones, and the leading zeros that some parsers take for octal.
final class IpText {

  private static final String DOTTED = "(0|[1-9]\\d{0,2})(\\.(0|[1-9]\\d{0,2})){3}";
  private static final Pattern IP4 = Pattern.compile(DOTTED);
  private static final Pattern IP6 = Pattern.compile("[\\p{XDigit}:]{2,40}");
  private static final Pattern IP6_WITH_IP4 = Pattern.compile("(.{1,32}:)(" + DOTTED + ")");

  private IpText() {}

  static byte[] readIp4(String text) {
    return read(text, IP4);
  }

  /// Parses an IPv6 address in any form of RFC 4291, section 2.2.
  static byte[] readIp6(String text) {
    Matcher mixed = IP6_WITH_IP4.matcher(text);
    if (!mixed.matches()) {
      return read(text, IP6);
    }
    // Parse an embedded IPv4 suffix separately, since Netty would treat the address as IPv4-mapped,
    // or reject it.
    byte[] address = read(mixed.group(1) + "0:0", IP6);
    byte[] end = readIp4(mixed.group(2));
    System.arraycopy(end, 0, address, address.length - end.length, end.length);
    return address;
  }

  private static byte[] read(String text, Pattern form) {
    byte[] address =
        form.matcher(text).matches() ? NetUtil.createByteArrayFromIpAddressString(text) : null;
    if (address == null) {
      throw new MalformedException("'" + text + "' is not an IP address of that kind");
    }
    return address;
  }
}

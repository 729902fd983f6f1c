package dev.parley.node.http.server;

import dev.parley.protocol.Bytes;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rate limit key of a client: its IPv4 address, or its IPv6 network. */
public final class ClientIp {

  /** Length of the network prefix in bytes: one IPv6 subscriber has at least a /64. */
  private static final int IPV6_PREFIX = 8;

  private final boolean trustForwardedFor;

  public ClientIp(boolean trustForwardedFor) {
    this.trustForwardedFor = trustForwardedFor;
  }

  public Object of(HttpServerRequest request) {
    return key(address(request));
  }

  /** The client's whole IP address; empty if it has none. */
  public String address(HttpServerRequest request) {
    String ip = trustForwardedFor ? forwarded(request) : null;
    return ip == null ? address(request.connection().remoteAddress()) : ip;
  }

  /** Returns the rate-limit key of a connection's remote address, which may be a proxy's. */
  public static Object of(SocketAddress remote) {
    return key(address(remote));
  }

  private static String address(@Nullable SocketAddress remote) {
    return remote == null || remote.hostAddress() == null ? "" : remote.hostAddress();
  }

  private static Object key(String ip) {
    return ip.indexOf(':') < 0 ? ip : network(ip);
  }

  /** The address that the nearest proxy appended. A client can forge everything before it. */
  private static @Nullable String forwarded(HttpServerRequest request) {
    List<String> values = request.headers().getAll("x-forwarded-for");
    if (values.isEmpty()) {
      return null;
    }
    String last = values.get(values.size() - 1);
    String ip = last.substring(last.lastIndexOf(',') + 1).trim();
    return NetUtil.isValidIpV4Address(ip) || NetUtil.isValidIpV6Address(ip) ? ip : null;
  }

  private static Object network(String ipv6) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(ipv6);
    return address == null || address.length <= IPV6_PREFIX
        ? ipv6
        : Bytes.of(Arrays.copyOf(address, IPV6_PREFIX));
  }
}

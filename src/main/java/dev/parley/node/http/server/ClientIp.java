package dev.parley.node.http.server;

import dev.parley.protocol.Bytes;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rate limit key of a client: its IPv4 address, or its IPv6 network.
public final class ClientIp {

  /// Length of the network prefix in bytes: one IPv6 subscriber has at least a /64.
  private static final int IPV6_PREFIX = 8;

  private static final String FORWARDED_FOR = "x-forwarded-for";

  private static final Logger LOG = LoggerFactory.getLogger(ClientIp.class);

  /// The key of a client of an application's server. Whichever address such a client has or forges,
  /// it shares no limit with the application's own client, which uses the node's port.
  private record AtApplication(Object ip) {}

  private final boolean trustForwardedFor;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  public ClientIp(boolean trustForwardedFor) {
    this.trustForwardedFor = trustForwardedFor;
  }

  public Object of(HttpExchange exchange) {
    Object ip = key(address(exchange.request()));
    return exchange.isMounted() ? new AtApplication(ip) : ip;
  }

  /// Warns once if an application passes on a proxy's request whose client address is ignored.
  void warnOfUntrustedProxy(HttpExchange exchange) {
    if (exchange.isMounted()
        && !trustForwardedFor
        && exchange.request().headers().contains(FORWARDED_FOR)
        && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "a request has X-Forwarded-For, but http.trust_forwarded_for is off. If your server is"
              + " behind a reverse proxy, turn it on: all clients now share the proxy's rate limit,"
              + " so one of them can lock out the others");
    }
  }

  /// The client's whole IP address; empty if it has none.
  public String address(HttpServerRequest request) {
    String ip = trustForwardedFor ? forwarded(request) : null;
    return ip == null ? address(request.connection().remoteAddress()) : ip;
  }

  /// Returns the rate-limit key of a connection's remote address, which may be a proxy's.
  public static Object of(SocketAddress remote) {
    return key(address(remote));
  }

  private static String address(@Nullable SocketAddress remote) {
    return remote == null || remote.hostAddress() == null ? "" : remote.hostAddress();
  }

  private static Object key(String ip) {
    return ip.indexOf(':') < 0 ? ip : network(ip);
  }

  /// The address that the nearest proxy appended. A client can forge everything before it.
  private static @Nullable String forwarded(HttpServerRequest request) {
    List<String> values = request.headers().getAll(FORWARDED_FOR);
    if (values.isEmpty()) {
      return null;
    }
    String last = values.getLast();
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

package dev.parley.node.http.server;

import io.netty.util.NetUtil;
import io.vertx.core.net.SocketAddress;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The loopback host names and addresses.
public final class LocalMachine {

  private static final Set<String> NAMES = Set.of("localhost", "[::1]", "::1");
  private static final String IPV6 = "0:0:0:0:0:0:0:1";

  private LocalMachine() {}

  public static boolean isHost(String host) {
    return NAMES.contains(host) || host.startsWith("127.") && NetUtil.isValidIpV4Address(host);
  }

  /// Whether a connection was made to a loopback address, which other machines cannot reach.
  public static boolean isAddress(@Nullable SocketAddress local) {
    return local != null
        && local.hostAddress() != null
        && (isHost(local.hostAddress()) || IPV6.equals(local.hostAddress()));
  }

  /// Whether a Host header names this machine, whatever the port.
  static boolean isAuthority(String authority) {
    int port = authority.lastIndexOf(':');
    boolean hasPort = port > authority.lastIndexOf(']');
    return isHost(hasPort ? authority.substring(0, port) : authority);
  }

  /// Whether an Origin header names a page of this machine.
  static boolean isOrigin(String origin) {
    int host = origin.indexOf("://") + 3;
    return host >= 3 && isAuthority(origin.substring(host));
  }
}

package dev.parley.base.netty;

import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/// Chooses among the addresses of a host. The HTTP clients of the JDK and of Vert.x use only the
/// first, which is an IPv4 address even on a machine that has only IPv6. The system property that
/// changes this order would affect the whole process, and break machines that have only IPv4.
public final class Routes {

  /// Any port serves to look a route up.
  private static final int DISCARD_PORT = 9;

  private Routes() {}

  /// Returns the first address of a host to which this machine has a route, or else the first of
  /// all. Blocks on the DNS lookup.
  public static InetAddress resolve(String host) throws UnknownHostException {
    InetAddress[] all = InetAddress.getAllByName(host);
    return Stream.of(all).filter(Routes::hasRoute).findFirst().orElse(all[0]);
  }

  /// Connecting a UDP socket consults the routing table, and sends nothing.
  private static boolean hasRoute(InetAddress address) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(address, DISCARD_PORT));
      return true;
    } catch (IOException | UncheckedIOException | UnsupportedOperationException unreachable) {
      return false;
    }
  }

  /// Returns a server for the HTTP client of Vert.x, which needs brackets around IPv6 addresses.
  public static SocketAddress server(InetAddress ip, int port) {
    String literal = ip.getHostAddress();
    return SocketAddress.inetSocketAddress(
        port, ip instanceof Inet6Address ? "[" + literal + "]" : literal);
  }
}

package dev.parley.libp2p.net;

import static java.util.Objects.requireNonNull;

import dev.parley.base.netty.NettyContext;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.AddressProtocol;
import dev.parley.libp2p.address.Multiaddr;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Converts between multiaddresses and socket addresses; DNS names are resolved by Vert.x.
final class SocketNames {

  /// The maximum number of resolved addresses used per DNS name.
  private static final int MAX_PER_NAME = 8;

  private SocketNames() {}

  /// The socket addresses of a multiaddress, in the order in which to try them.
  static Future<List<InetSocketAddress>> sockets(Multiaddr address, NettyContext context) {
    AddressProtocol kind = address.parts().getFirst().protocol();
    if (kind == AddressProtocol.IP4 || kind == AddressProtocol.IP6) {
      return Future.succeededFuture(List.of(socket(address)));
    }
    Predicate<InetAddress> wanted =
        switch (kind) {
          case DNS4 -> Inet4Address.class::isInstance;
          case DNS6 -> Inet6Address.class::isInstance;
          default -> _ -> true;
        };
    return context
        .resolveAll(requireNonNull(address.host()))
        .map(found -> pick(found, wanted, address))
        .recover(failure -> Future.failedFuture(unknown(address, failure)));
  }

  private static List<InetSocketAddress> pick(
      List<InetSocketAddress> found, Predicate<InetAddress> wanted, Multiaddr address) {
    List<InetSocketAddress> picked =
        found.stream()
            .map(InetSocketAddress::getAddress)
            .filter(wanted)
            .limit(MAX_PER_NAME)
            .map(ip -> new InetSocketAddress(ip, address.port()))
            .toList();
    if (picked.isEmpty()) {
      throw unknown(address, null);
    }
    return picked;
  }

  private static Libp2pException unknown(Multiaddr address, @Nullable Throwable cause) {
    return new Libp2pException(
        Reason.UNREACHABLE, "DNS gave no address for the name " + address.host(), cause);
  }

  static InetSocketAddress socket(Multiaddr address) {
    try {
      byte[] ip = NetUtil.createByteArrayFromIpAddressString(address.host());
      return new InetSocketAddress(InetAddress.getByAddress(ip), address.port());
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an IP address has 4 or 16 bytes", e);
    }
  }

  /// The multiaddress of a socket; an IPv4-mapped address becomes IPv4.
  static Multiaddr address(InetSocketAddress socket) {
    byte[] ip = socket.getAddress().getAddress();
    if (!isMapped(ip)) {
      return Multiaddr.of(socket);
    }
    try {
      InetAddress plain = InetAddress.getByAddress(Arrays.copyOfRange(ip, 12, 16));
      return Multiaddr.of(new InetSocketAddress(plain, socket.getPort()));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an IPv4 address has 4 bytes", e);
    }
  }

  private static boolean isMapped(byte[] ip) {
    byte[] prefix = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};
    return ip.length == 16 && Arrays.equals(ip, 0, 12, prefix, 0, 12);
  }

  /// The addresses at which others can dial a listening socket: never the wildcard, and loopback
  /// only if there is nothing else.
  static List<Multiaddr> reachable(InetSocketAddress listening) {
    if (!listening.getAddress().isAnyLocalAddress()) {
      return List.of(address(listening));
    }
    // An IPv6 wildcard socket also accepts IPv4 connections.
    boolean both = listening.getAddress() instanceof Inet6Address;
    Set<Multiaddr> outside = new LinkedHashSet<>();
    Set<Multiaddr> loopback = new LinkedHashSet<>();
    for (InetAddress ip : ofThisMachine()) {
      if (both || ip instanceof Inet4Address) {
        Multiaddr address = Multiaddr.of(new InetSocketAddress(ip, listening.getPort()));
        (ip.isLoopbackAddress() ? loopback : outside).add(address);
      }
    }
    return List.copyOf(outside.isEmpty() ? loopback : outside);
  }

  private static Set<InetAddress> ofThisMachine() {
    Set<InetAddress> found = new LinkedHashSet<>();
    try {
      for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
        Enumeration<InetAddress> ips = each.isUp() ? each.getInetAddresses() : none();
        ips.asIterator().forEachRemaining(found::add);
      }
    } catch (SocketException _) {
      found.add(InetAddress.getLoopbackAddress());
    }
    // Drops multicast addresses, and link-local ones, which are unusable without an interface name.
    found.removeIf(ip -> ip.isLinkLocalAddress() || ip.isMulticastAddress());
    return found;
  }

  private static Enumeration<InetAddress> none() {
    return java.util.Collections.emptyEnumeration();
  }
}

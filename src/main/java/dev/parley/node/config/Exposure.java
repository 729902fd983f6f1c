package dev.parley.node.config;

import dev.parley.base.HostPort;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.peers.Reach;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.server.LocalMachine;
import dev.parley.node.roster.AccessPolicy;
import dev.parley.protocol.Access;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// Whether and where other machines can reach a process.
public final class Exposure {

  /// A reserved documentation address (RFC 5737), used only to look up the default route.
  private static final InetSocketAddress ANYWHERE = new InetSocketAddress("192.0.2.1", 9);

  private Exposure() {}

  public static AccessPolicy exposure(NodeOptions options) {
    boolean hasPeers = options.roles().contains(NodeRole.P2P);
    String reason = byHttpPort(options);
    if (reason == null && hasPeers) {
      reason = byPeers(options.network());
    }
    Multiaddr bootstrap =
        options.network().bootstrap().stream()
            .filter(address -> hasPeers && !Reach.isLoopback(address))
            .findFirst()
            .orElse(null);
    return new AccessPolicy(reason, bootstrap);
  }

  /// The first setting that lets other machines reach the HTTP port, in words.
  public static @Nullable String byHttpPort(NodeOptions options) {
    String reason = options.roles().contains(NodeRole.HTTP) ? byHttp(options) : null;
    if (options.http().https().isOn()) {
      reason = "domain is " + options.http().https().domain();
    }
    URI url = options.membership().url();
    if (reason == null && url != null && !LocalMachine.isHost(url.getHost())) {
      reason = "http.url is " + url;
    }
    return reason;
  }

  /// Returns why other machines can reach the HTTP API. A router mounted by an application is
  /// assumed to be reachable, unless the node is local and so rejects other machines.
  private static @Nullable String byHttp(NodeOptions options) {
    HttpOptions http = options.http();
    if (http.trustForwardedFor()) {
      return "http.trust_forwarded_for is on";
    }
    if (!http.listens()) {
      return options.membership().access() == Access.LOCAL
          ? null
          : "an application serves the API on its own server";
    }
    return LocalMachine.isHost(http.host()) ? null : "http.host is " + http.host();
  }

  private static @Nullable String byPeers(NetworkOptions network) {
    if (!network.listenBeyondLoopback().isEmpty()) {
      return "p2p.listen has " + network.listenBeyondLoopback().getFirst();
    }
    if (!network.announce().stream().allMatch(Reach::isLoopback)) {
      return "p2p.announce is set";
    }
    return null;
  }

  /// Returns the node's public URL: the configured one, or else the listener's. Blocks.
  ///
  /// @param port the HTTP port; not positive if unknown
  /// @param httpsPort the HTTPS port; not positive if unknown
  public static URI url(NodeOptions options, int port, int httpsPort) {
    if (options.membership().url() != null) {
      return options.membership().url();
    }
    if (httpsPort > 0) {
      return options.http().https().url(httpsPort);
    }
    String host = options.http().host();
    String reachable = UrlFile.isWildcard(host) ? ownAddress() : host;
    return URI.create("http://" + HostPort.inUrl(reachable) + (port > 0 ? ":" + port : ""));
  }

  /// The address from which this machine talks to others; loopback if it has no network.
  private static String ownAddress() {
    try (DatagramSocket probe = new DatagramSocket()) {
      probe.connect(ANYWHERE);
      InetAddress own = probe.getLocalAddress();
      return own.isAnyLocalAddress() ? "127.0.0.1" : own.getHostAddress();
    } catch (SocketException _) {
      return "127.0.0.1";
    }
  }
}

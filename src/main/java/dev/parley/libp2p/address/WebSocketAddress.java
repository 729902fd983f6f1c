package dev.parley.libp2p.address;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.PercentEncoding;
import dev.parley.libp2p.address.Multiaddr.Part;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Where a peer accepts WebSocket connections. It converts between URLs and multiaddresses.
///
/// @param socket the TCP address to connect to
/// @param tls whether TLS is used
/// @param name the server's name in TLS and HTTP: the value of `/sni`, or the socket's host
/// @param path the path of the request: it begins with a slash, and is percent-encoded
public record WebSocketAddress(Multiaddr socket, boolean tls, String name, String path) {

  /// The valid protocol sequences after the TCP port of a WebSocket address.
  private static final Pattern LAYERS = Pattern.compile("(ws|wss|tls ws|tls sni ws)( http-path)?");

  /// The allowed host names. They are restricted because they come from peers, and go into HTTP
  /// requests.
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");

  /// Reads a multiaddress; null if it is not one of WebSocket. A peer id is ignored.
  public static @Nullable WebSocketAddress of(Multiaddr address) {
    List<Part> parts = address.withoutPeer().parts();
    if (parts.size() < 3
        || !parts.get(0).protocol().isHost()
        || parts.get(1).protocol() != AddressProtocol.TCP) {
      return null;
    }
    String layers =
        parts.stream()
            .skip(2)
            .map(part -> part.protocol().label())
            .collect(Collectors.joining(" "));
    String sni = address.value(AddressProtocol.SNI);
    String name = sni == null ? address.host() : sni;
    if (!LAYERS.matcher(layers).matches()
        || !isHost(requireNonNull(name))
        || !isHost(requireNonNull(address.host()))) {
      return null;
    }
    String path = address.value(AddressProtocol.HTTP_PATH);
    return new WebSocketAddress(
        Multiaddr.parse(parts.get(0).toString() + parts.get(1)),
        parts.get(2).protocol() != AddressProtocol.WS,
        name,
        path == null ? "/" : "/" + path.replace("%2F", "/").replaceFirst("^/", ""));
  }

  private static boolean isHost(String text) {
    return NAME.matcher(text).matches() || IpNetwork.ofIp(text) != null && !text.contains("%");
  }

  /// Reads the URL of a node. A path gets a slash at its end, since a reverse proxy passes `/chat/`
  /// to the node as `/`, but may not pass `/chat`.
  ///
  /// @throws MalformedException if it is not a URL of HTTP or WebSocket
  public static WebSocketAddress of(URI url) {
    String scheme = url.getScheme() == null ? "" : url.getScheme().toLowerCase(Locale.ROOT);
    if (!scheme.matches("https?|wss?") || url.getHost() == null) {
      throw new MalformedException("a node's URL looks like https://chat.example.org");
    }
    boolean tls = scheme.equals("https") || scheme.equals("wss");
    int port = url.getPort() >= 0 ? url.getPort() : defaultPort(tls);
    Multiaddr socket = Multiaddr.tcp(url.getHost().toLowerCase(Locale.ROOT), port);
    String path = url.getRawPath().endsWith("/") ? url.getRawPath() : url.getRawPath() + "/";
    return new WebSocketAddress(socket, tls, requireNonNull(socket.host()), path);
  }

  private static int defaultPort(boolean tls) {
    return tls ? 443 : 80;
  }

  /// Returns a copy with another TCP address, such as the result of DNS resolution.
  public WebSocketAddress at(Multiaddr other) {
    return new WebSocketAddress(other, tls, name, path);
  }

  public Multiaddr multiaddr() {
    StringBuilder text = new StringBuilder(socket.toString());
    if (tls) {
      text.append(name.equals(socket.host()) ? "/tls" : "/tls/sni/" + name);
    }
    text.append("/ws");
    if (!path.equals("/")) {
      text.append("/http-path/")
          .append(PercentEncoding.encode(PercentEncoding.decode(path.substring(1))));
    }
    return Multiaddr.parse(text.toString());
  }

  /// The name and the port, as in a URL and in the header `Host`.
  public String authority() {
    String host = name.contains(":") ? "[" + name + "]" : name;
    return socket.port() == defaultPort(tls) ? host : host + ":" + socket.port();
  }

  /// The URL, with `https` or `http`, and without a slash at its end.
  public String url() {
    return (tls ? "https://" : "http://") + authority() + path.replaceFirst("/$", "");
  }
}

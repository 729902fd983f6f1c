package dev.parley.node.http.server;

import static java.util.Objects.requireNonNull;

import dev.parley.base.netty.Channels;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Passes the connection of a WebSocket upgrade on `/` to the node's libp2p host. The HTTP server
/// forgets it: from then on, only the host's limits and timeouts apply.
public final class PeerUpgrades {

  private static final String VERSION_HEADER = "Sec-WebSocket-Version";
  private static final String KEY_HEADER = "Sec-WebSocket-Key";
  private static final String VERSION = "13";

  /// The format of Sec-WebSocket-Key: 16 bytes in Base64.
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{22}==");

  private final PeerAcceptor peers;
  private final ClientIp clientIp;
  private final List<String> origins;

  /// @param origins the origins whose web pages may become peers, `*` for all
  public PeerUpgrades(PeerAcceptor peers, ClientIp clientIp, List<String> origins) {
    this.peers = peers;
    this.clientIp = clientIp;
    this.origins = origins;
  }

  /// Wraps the action of the home page, which must be there already.
  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    Consumer<HttpCall> page = actions.get(Endpoint.HOME);
    actions.put(
        Endpoint.HOME,
        call -> {
          if (isUpgrade(call.exchange().request())) {
            upgrade(call.exchange());
          } else {
            requireNonNull(page).accept(call);
          }
        });
  }

  static boolean isUpgrade(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_1_1
        && HttpMethod.GET.equals(request.method())
        && request.headers().contains(HttpHeaders.UPGRADE, HttpHeaders.WEBSOCKET, true);
  }

  private void upgrade(HttpExchange exchange) {
    HttpServerRequest request = exchange.request();
    requireValid(request);
    refusePages(request);
    InetAddress ip = NetUtil.createInetAddressFromIpAddressString(clientIp.address(request));
    if (ip == null) {
      throw HttpError.because(ErrorCode.PEERS_REFUSED, "the connection has no IP address");
    }
    HttpError refusal = peers.refusal(OriginCheck.isDirect(request));
    if (refusal != null) {
      throw refusal;
    }
    // Proxies do not forward the client's port, so this may be the proxy's.
    int port = Math.max(1, request.connection().remoteAddress().port());
    exchange.switchProtocols();
    peers.accept(
        Channels.detach(request.connection()),
        new InetSocketAddress(ip, port),
        request.getHeader(KEY_HEADER));
  }

  private static void requireValid(HttpServerRequest request) {
    if (!VERSION.equals(request.getHeader(VERSION_HEADER))) {
      request.response().putHeader(VERSION_HEADER, VERSION);
      throw HttpError.invalid(VERSION_HEADER, "must be " + VERSION);
    }
    String key = request.getHeader(KEY_HEADER);
    if (key == null || !KEY.matcher(key).matches()) {
      throw HttpError.invalid(KEY_HEADER, "must be 16 bytes in Base64");
    }
    if (BodyReader.hasBody(request)) {
      throw HttpError.invalid("body", "must be empty");
    }
  }

  /// Prevents cross-site WebSocket hijacking by checking Origin, which only browsers send. Any web
  /// page could otherwise become a peer of an open node in its visitor's network, and copy its
  /// records.
  private void refusePages(HttpServerRequest request) {
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    if (origin != null && !origins.contains(origin) && !origins.contains("*")) {
      throw HttpError.because(
          ErrorCode.PEERS_REFUSED,
          "a web page can become a peer only if http.cors_origins names its origin");
    }
  }
}

package dev.parley.node.http.server;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.Endpoint.Access;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Blocks foreign web pages on a node that serves only its own machine. Any page in a local browser
/// can send requests to it, even under the attacker's own host name (DNS rebinding).
public final class OriginCheck {

  private static final CharSequence ORIGIN = HttpHeaders.createOptimized("origin");

  /// The header whose code proves that a sandboxed page is one of the node's own.
  private static final CharSequence PAGE_CODE = HttpHeaders.createOptimized("x-page-code");

  /// Headers that proxies and tunnels add.
  private static final List<CharSequence> FORWARDING =
      Stream.of(
              "forwarded", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip")
          .map(HttpHeaders::createOptimized)
          .toList();

  private static final String BEHIND_PROXY =
      "Behind a reverse proxy, set http.url to the address that people open";

  private final boolean isLocalNode;
  private final Predicate<HttpServerRequest> isLocal;
  private final Cors cors;
  private final String pageCode;

  public OriginCheck(Predicate<HttpServerRequest> isLocal, Cors cors, String pageCode) {
    this(false, isLocal, cors, pageCode);
  }

  /// Creates the origin check for the API. A local node admits every key, so it also rejects
  /// requests that a proxy or an application's server has forwarded from another machine.
  public static OriginCheck ofApi(boolean isLocalNode, Cors cors, String pageCode) {
    return new OriginCheck(isLocalNode, _ -> isLocalNode, cors, pageCode);
  }

  private OriginCheck(
      boolean isLocalNode, Predicate<HttpServerRequest> isLocal, Cors cors, String pageCode) {
    this.isLocalNode = isLocalNode;
    this.isLocal = isLocal;
    this.cors = cors;
    this.pageCode = pageCode;
  }

  /// Throws if the request comes from a foreign page.
  ///
  /// @param endpoint null if the request matches no endpoint of the node
  public void requireAllowed(HttpServerRequest request, @Nullable Endpoint endpoint) {
    if (!isLocal.test(request)) {
      return;
    }
    boolean isForThisMachine = isForThisMachine(request);
    if (isLocalNode && (!isForThisMachine || isFromOutside(request))) {
      throw HttpError.because(
          ErrorCode.FOREIGN_PAGE,
          "this node is local: call it 127.0.0.1 or localhost, without a proxy. To serve other"
              + " machines, start it with --private (for people you invite) or --open (for"
              + " everybody). "
              + BEHIND_PROXY);
    }
    if (!isForThisMachine) {
      throw HttpError.because(ErrorCode.FOREIGN_PAGE, "call it 127.0.0.1 or localhost");
    }
    if (!admits(request, endpoint)) {
      String remedy = "name the origin in http.cors_origins to allow its pages";
      throw HttpError.because(
          ErrorCode.FOREIGN_PAGE, isLocalNode ? BEHIND_PROXY + ". Otherwise, " + remedy : remedy);
    }
  }

  private boolean admits(HttpServerRequest request, @Nullable Endpoint endpoint) {
    String origin = request.getHeader(ORIGIN);
    return origin == null
        || cors.allows(origin, request)
        || isOwnSandbox(request, origin, endpoint);
  }

  /// Whether a program on this machine has sent the request, without a proxy.
  static boolean isDirect(HttpServerRequest request) {
    return isForThisMachine(request) && !isFromOutside(request);
  }

  private static boolean isFromOutside(HttpServerRequest request) {
    for (CharSequence header : FORWARDING) {
      if (request.headers().contains(header)) {
        return true;
      }
    }
    return !LocalMachine.isAddress(request.localAddress());
  }

  /// Checks the Host header. A request without one is fine, because browsers always send it.
  private static boolean isForThisMachine(HttpServerRequest request) {
    String host = request.getHeader(HttpHeaders.HOST);
    if (host != null) {
      return LocalMachine.isAuthority(host);
    }
    // HTTP/2 has the host in a pseudo-header.
    return request.authority() == null || LocalMachine.isHost(request.authority().host());
  }

  /// Checks the page code. Preflights cannot carry it, and static files do not need it.
  private boolean isOwnSandbox(
      HttpServerRequest request, String origin, @Nullable Endpoint endpoint) {
    return origin.equals(Cors.SANDBOX)
        && (endpoint != null && endpoint.access() == Access.PAGE
            || Cors.isPreflight(request)
            || pageCode.equals(request.getHeader(PAGE_CODE)));
  }
}

package dev.parley.http;

import dev.parley.http.Endpoint.Access;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;

/**
 * Keeps foreign web pages away from a node that serves only its own machine. Any page that is open
 * there can send it requests, also under a name that its owner points to this machine.
 */
final class ForeignPages {

  private static final CharSequence ORIGIN = HttpHeaders.createOptimized("origin");

  /** Proves that a sandboxed page is one of the node's own. */
  private static final CharSequence PAGE_CODE = HttpHeaders.createOptimized("x-page-code");

  private final boolean isLocal;
  private final Cors cors;
  private final String pageCode;

  ForeignPages(boolean isLocal, Cors cors, String pageCode) {
    this.isLocal = isLocal;
    this.cors = cors;
    this.pageCode = pageCode;
  }

  /** The same for the second server, for monitoring. */
  ForeignPages forOperations(HttpOptions options) {
    boolean local = options.listenOn(options.operations().host(), 0).isLocal();
    return new ForeignPages(local, cors, pageCode);
  }

  /**
   * Throws if the request comes from a foreign page.
   *
   * @param endpoint null if it leads to none of the node's own
   */
  void refuse(HttpServerRequest request, Endpoint endpoint) {
    if (isLocal && !isForThisMachine(request)) {
      throw HttpError.because(
          ErrorCode.FOREIGN_PAGE,
          "call it 127.0.0.1 or localhost; behind a proxy it needs http.trust_forwarded_for");
    }
    if (!admits(request, endpoint)) {
      throw HttpError.because(
          ErrorCode.FOREIGN_PAGE, "name the origin in http.cors_origins to allow its pages");
    }
  }

  boolean admits(HttpServerRequest request, Endpoint endpoint) {
    if (!isLocal) {
      return true;
    }
    String origin = request.getHeader(ORIGIN);
    return isForThisMachine(request)
        && (origin == null || cors.allows(origin) || isOwnSandbox(request, origin, endpoint));
  }

  /** Browsers always say how they call the machine. */
  private static boolean isForThisMachine(HttpServerRequest request) {
    String host = request.getHeader(HttpHeaders.HOST);
    return host == null || LocalMachine.isAuthority(host);
  }

  /** A preflight has no code yet, and files need none. */
  private boolean isOwnSandbox(HttpServerRequest request, String origin, Endpoint endpoint) {
    return origin.equals(Cors.SANDBOX)
        && (endpoint != null && endpoint.access() == Access.PAGE
            || Cors.isPreflight(request)
            || pageCode.equals(request.getHeader(PAGE_CODE)));
  }
}

package dev.parley.node.http.server;

import dev.parley.node.http.request.Credentials;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sets the CORS headers. vertx-web's handler does not fit: it rejects requests from origins that
/// are not allowed, also those from the node's own pages and preflights whose error a page should
/// read.
public final class Cors {

  private static final CharSequence ORIGIN = HttpHeaders.createOptimized("origin");
  private static final CharSequence ALLOW_ORIGIN =
      HttpHeaders.createOptimized("access-control-allow-origin");
  private static final CharSequence EXPOSE =
      HttpHeaders.createOptimized("access-control-expose-headers");
  private static final CharSequence EXPOSED =
      HttpHeaders.createOptimized(
          "retry-after, date, etag, allow, www-authenticate, x-request-id, ratelimit,"
              + " ratelimit-policy, x-written, x-date");
  private static final CharSequence ANY = HttpHeaders.createOptimized("*");
  private static final CharSequence REQUEST_METHOD =
      HttpHeaders.createOptimized("access-control-request-method");
  private static final CharSequence RESOURCE_POLICY =
      HttpHeaders.createOptimized("cross-origin-resource-policy");

  /// The origin of every sandboxed page: the node's API reference, but also any foreign one.
  static final String SANDBOX = "null";

  private static final CharSequence SAME_ORIGIN = HttpHeaders.createOptimized("same-origin");

  private final Set<String> origins;
  private final Predicate<String> isNode;
  private final Predicate<HttpServerRequest> isLocal;

  /// @param allowed origins, `*` for all; none for the default
  /// @param isNode whether an origin is that of a node of the network, whose web client is always
  ///   allowed
  /// @param isLocal whether a request came to a node that serves this machine only: then the
  ///   default is its own pages
  public Cors(
      Collection<String> allowed, Predicate<String> isNode, Predicate<HttpServerRequest> isLocal) {
    this.origins = Set.copyOf(allowed);
    this.isNode = isNode;
    this.isLocal = isLocal;
  }

  /// The origin of a URL, as browsers write it; null if it is no URL of HTTP or HTTPS.
  public static @Nullable String originOf(String url) {
    URI uri;
    try {
      uri = new URI(url.toLowerCase(Locale.ROOT));
    } catch (URISyntaxException _) {
      return null;
    }
    boolean isHttps = "https".equals(uri.getScheme());
    if (uri.getHost() == null || !isHttps && !"http".equals(uri.getScheme())) {
      return null;
    }
    boolean isUsualPort = uri.getPort() < 0 || uri.getPort() == (isHttps ? 443 : 80);
    return uri.getScheme() + "://" + uri.getHost() + (isUsualPort ? "" : ":" + uri.getPort());
  }

  private boolean allows(String origin, boolean local) {
    return allowsAny(local)
        || origins.contains(origin)
        || isNode.test(origin)
        || local && LocalMachine.isOrigin(origin);
  }

  private boolean allowsAny(boolean local) {
    return origins.contains("*") || origins.isEmpty() && !local;
  }

  /// Whether pages of an origin may make this request.
  boolean allows(String origin, HttpServerRequest request) {
    return allows(origin, isLocal.test(request));
  }

  /// Hides a response from pages of other origins.
  public static void forbid(HttpServerResponse response) {
    response.putHeader(RESOURCE_POLICY, SAME_ORIGIN);
  }

  /// Adds the CORS headers to a normal (not preflight) response.
  void allow(HttpServerRequest request, HttpServerResponse response) {
    String origin = request.headers().get(ORIGIN);
    boolean local = isLocal.test(request);
    boolean any = allowsAny(local);
    if (!any) {
      String vary = response.headers().get(HttpHeaders.VARY);
      response.putHeader(HttpHeaders.VARY, vary == null ? ORIGIN : vary + ", origin");
    }
    if (origin == null
        || !allows(origin, local) && !(local && origin.equals(SANDBOX))
        || response.headers().contains(RESOURCE_POLICY)
        || response.headers().contains(ALLOW_ORIGIN)) {
      return;
    }
    response.putHeader(ALLOW_ORIGIN, any ? ANY : origin).putHeader(EXPOSE, EXPOSED);
  }

  public static boolean isPreflight(HttpServerRequest request) {
    return HttpMethod.OPTIONS.equals(request.method())
        && request.headers().contains(REQUEST_METHOD)
        && request.headers().contains(ORIGIN);
  }

  /// Allows the request for any path: a page can read the error of the real request, but not the
  /// error of a preflight.
  public static void answerPreflight(HttpServerResponse response) {
    response
        .putHeader("access-control-allow-methods", "GET, HEAD, POST, PUT, DELETE")
        .putHeader("access-control-allow-headers", Credentials.ALLOWED_HEADERS)
        .putHeader("access-control-max-age", "7200");
  }
}

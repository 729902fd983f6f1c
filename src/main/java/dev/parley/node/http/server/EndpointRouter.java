package dev.parley.node.http.server;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.Percent;
import dev.parley.node.http.request.QueryParameters;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Builds a vertx-web router from [Endpoint]s. The router passes every request to one handler, also
/// one with a wrong path or method, so that each is rate limited and gets the node's own errors.
public final class EndpointRouter {

  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");
  private static final CharSequence SERVICE_WORKER = HttpHeaders.createOptimized("service-worker");

  private final Router router;
  private final Handler<RoutedRequest> handler;
  private final boolean isMounted;
  private final boolean hasWorker;
  private final boolean hasDocs;

  private EndpointRouter(
      Vertx vertx,
      boolean isMounted,
      Collection<Endpoint> endpoints,
      Handler<RoutedRequest> handler) {
    this.router = Router.router(vertx);
    this.handler = handler;
    this.isMounted = isMounted;
    this.hasWorker = endpoints.contains(Endpoint.WORKER);
    this.hasDocs = endpoints.contains(Endpoint.DOCS);
    Map<String, List<Endpoint>> byPath = new LinkedHashMap<>();
    for (Endpoint endpoint : endpoints) {
      byPath.computeIfAbsent(endpoint.template(), _ -> new ArrayList<>()).add(endpoint);
    }
    router.route().handler(this::check);
    byPath.forEach(this::add);
    router.route().handler(routing -> refuse(routing, noSuchPath()));
  }

  /// The router for a server of the node.
  ///
  /// @param endpoints their paths are tried in this order
  public static Router forServer(
      Vertx vertx, Collection<Endpoint> endpoints, Handler<RoutedRequest> handler) {
    EndpointRouter routes = new EndpointRouter(vertx, false, endpoints, handler);
    // Handle routing failures here, or vertx-web would log each one and respond in plain text.
    routes.router.route().failureHandler(routes::failed);
    return routes.router;
  }

  /// A sub-router with all endpoints. It leaves the application's own failures to the application.
  public static Router forApplication(Vertx vertx, Handler<RoutedRequest> handler) {
    return new EndpointRouter(vertx, true, List.of(Endpoint.values()), handler).router;
  }

  private void add(String template, List<Endpoint> endpoints) {
    Matcher parameters = PARAMETER.matcher(template);
    List<String> names = parameters.results().map(found -> found.group(1)).toList();
    router
        .route(parameters.replaceAll(":$1"))
        .handler(routing ->
            handler.handle(
                new RoutedRequest(routing, isMounted, endpoints, parameter(routing, names), null)));
  }

  private static @Nullable String parameter(RoutingContext routing, List<String> names) {
    String joined = null;
    for (String name : names) {
      String value = routing.pathParam(name);
      joined = joined == null ? value : joined + '/' + value;
    }
    return joined;
  }

  private void check(RoutingContext routing) {
    if (routing.request().headers().contains(SERVICE_WORKER)) {
      sendToWorker(routing);
      return;
    }
    if (hasDocs && isDocsWithSlash(routing)) {
      handler.handle(new RoutedRequest(routing, isMounted, List.of(Endpoint.DOCS), null, null));
      return;
    }
    if (isMounted && isUpgradeAtPrefix(routing)) {
      handler.handle(new RoutedRequest(routing, true, List.of(Endpoint.HOME), null, null));
      return;
    }
    try {
      requirePlainTarget(routing);
    } catch (HttpError error) {
      refuse(routing, error);
      return;
    }
    routing.next();
  }

  /// Whether this is a WebSocket upgrade at the prefix without a slash. Peers do not follow
  /// redirects.
  private static boolean isUpgradeAtPrefix(RoutingContext routing) {
    return PeerUpgrades.isUpgrade(routing.request())
        && RoutedRequest.prefixOf(routing).equals(routing.request().path());
  }

  /// Whether the path is the documentation root with a trailing slash, which is redirected because
  /// people type it.
  private static boolean isDocsWithSlash(RoutingContext routing) {
    return (RoutedRequest.prefixOf(routing) + Endpoint.DOCS.template() + "/")
        .equals(routing.request().path());
  }

  /// Every request for a service worker gets the node's own, so that it replaces any foreign worker
  /// that was installed at any path.
  private void sendToWorker(RoutingContext routing) {
    if (hasWorker) {
      handler.handle(new RoutedRequest(routing, isMounted, List.of(Endpoint.WORKER), null, null));
    } else {
      refuse(routing, noSuchPath());
    }
  }

  /// Throws for a path with `//`, `.`, `..` or a final slash. vertx-web would remove these, but
  /// clients sign the path as they send it, and proxies filter it in that form. Also throws for
  /// invalid escapes, which vertx-web would answer by itself.
  private static void requirePlainTarget(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    String path = request.path();
    String prefix = RoutedRequest.prefixOf(routing);
    String decoded = Percent.decode(path, false, "path");
    if (!decoded.equals(Percent.decode(routing.normalizedPath(), false, "path"))
        || !path.startsWith(prefix + "/")
        || path.length() > prefix.length() + 1 && path.endsWith("/")) {
      throw noSuchPath();
    }
    QueryParameters.requireValidEscapes(request.query());
  }

  /// Handles a request that vertx-web rejected before trying any route.
  private void failed(RoutingContext routing) {
    String path = routing.request().path();
    if (path == null || !path.startsWith("/")) {
      refuse(routing, noSuchPath());
    } else if (routing.statusCode() == 400) {
      refuse(routing, HttpError.invalid("Host", "must be a host name or address, and a port"));
    } else {
      routing.next();
    }
  }

  private void refuse(RoutingContext routing, HttpError error) {
    handler.handle(new RoutedRequest(routing, isMounted, List.of(), null, error));
  }

  private static HttpError noSuchPath() {
    return HttpError.because(ErrorCode.NOT_FOUND, "there is no such path");
  }
}

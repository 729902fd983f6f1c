package dev.parley.node.http.server;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A request, with what the router has found at its path.
///
/// @param isMounted whether the server and its connections belong to an application
/// @param endpoints the endpoints at this path, one for each method; empty if there is an error
/// @param parameter the decoded parameter of the path. Two parameters become one, with a slash
///   between them
/// @param error why the path leads to no endpoint
public record RoutedRequest(
    RoutingContext routing,
    boolean isMounted,
    List<Endpoint> endpoints,
    @Nullable String parameter,
    @Nullable HttpError error) {

  public HttpServerRequest request() {
    return routing.request();
  }

  /// Whether the connection serves nothing else meanwhile, so that the node may pause or close it.
  boolean ownsConnection() {
    return !isMounted && BodyReader.isHttp1(request());
  }

  /// The path at which an application has mounted the API, without a final slash. May be empty.
  String prefix() {
    return prefixOf(routing);
  }

  static String prefixOf(RoutingContext routing) {
    String mountPoint = routing.mountPoint();
    if (mountPoint == null) {
      return "";
    }
    return mountPoint.endsWith("/") ? mountPoint.substring(0, mountPoint.length() - 1) : mountPoint;
  }

  /// The path and query as the client has signed them: as it sent them, but without the prefix.
  public String signedTarget() {
    HttpServerRequest request = request();
    String prefix = prefix();
    if (prefix.isEmpty()) {
      return request.uri();
    }
    String query = request.query() == null ? "" : "?" + request.query();
    return request.path().substring(prefix.length()) + query;
  }

  /// The endpoint for the request's method. HEAD is GET without a body.
  public @Nullable Endpoint endpoint() {
    HttpMethod method = request().method();
    HttpMethod effective = HttpMethod.HEAD.equals(method) ? HttpMethod.GET : method;
    for (Endpoint endpoint : endpoints) {
      if (endpoint.method().equals(effective)) {
        return endpoint;
      }
    }
    return null;
  }

  /// The route template of the request's endpoint; null if there is none.
  @Nullable String template() {
    Endpoint endpoint = endpoint();
    return endpoint == null ? null : endpoint.template();
  }

  /// The value of the Allow header.
  String allow() {
    return endpoints.stream()
        .map(Endpoint::method)
        .map(method -> HttpMethod.GET.equals(method) ? "GET, HEAD" : method.name())
        .collect(Collectors.joining(", ", "", ", OPTIONS"));
  }
}

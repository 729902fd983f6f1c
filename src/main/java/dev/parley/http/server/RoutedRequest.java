package dev.parley.http.server;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A request, with what the router has found at its path.
 *
 * @param endpoints the endpoints at this path, one for each method; empty if there is an error
 * @param parameter the decoded parameter of the path, null if it has none. Two parameters become
 *     one, with a slash between them
 * @param error why the path leads to no endpoint; null if it does
 */
public record RoutedRequest(
    RoutingContext routing, List<Endpoint> endpoints, String parameter, HttpError error) {

  public HttpServerRequest request() {
    return routing.request();
  }

  /** The endpoint for the request's method, null if there is none. HEAD is GET without a body. */
  public Endpoint endpoint() {
    HttpMethod method = request().method();
    HttpMethod effective = HttpMethod.HEAD.equals(method) ? HttpMethod.GET : method;
    for (Endpoint endpoint : endpoints) {
      if (endpoint.method().equals(effective)) {
        return endpoint;
      }
    }
    return null;
  }

  /** The value of the Allow header. */
  String allow() {
    return endpoints.stream()
        .map(Endpoint::method)
        .map(method -> HttpMethod.GET.equals(method) ? "GET, HEAD" : method.name())
        .collect(Collectors.joining(", ", "", ", OPTIONS"));
  }
}

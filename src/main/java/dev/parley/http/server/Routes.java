package dev.parley.http.server;

import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds endpoints by path in a trie, with one lookup per segment. Two parameters of a template
 * become one, with a slash between them.
 */
public final class Routes {

  /** A path that exists, and its parameter. */
  public record Match(Node node, String parameter) {

    /** The endpoint for a method, null if there is none; HEAD is GET without a body. */
    public Endpoint endpoint(HttpMethod method) {
      HttpMethod effective = HttpMethod.HEAD.equals(method) ? HttpMethod.GET : method;
      for (Endpoint endpoint : node.endpoints) {
        if (endpoint.method().equals(effective)) {
          return endpoint;
        }
      }
      return null;
    }

    /** The value of the Allow header. */
    String allow() {
      return node.endpoints.stream()
          .map(Endpoint::method)
          .flatMap(
              method ->
                  HttpMethod.GET.equals(method)
                      ? Stream.of(method, HttpMethod.HEAD)
                      : Stream.of(method))
          .map(HttpMethod::name)
          .collect(Collectors.joining(", ", "", ", OPTIONS"));
    }
  }

  private static final class Node {
    final Map<String, Node> literals = new HashMap<>();
    final List<Endpoint> endpoints = new ArrayList<>(2);
    Node parameter;
  }

  private final Node root = new Node();

  public Routes(Collection<Endpoint> endpoints) {
    endpoints.forEach(this::add);
  }

  private void add(Endpoint endpoint) {
    Node node = root;
    for (String segment : endpoint.template().substring(1).split("/")) {
      if (segment.startsWith("{")) {
        node.parameter = node.parameter == null ? new Node() : node.parameter;
        node = node.parameter;
      } else if (!segment.isEmpty()) {
        node = node.literals.computeIfAbsent(segment, absent -> new Node());
      }
    }
    node.endpoints.add(endpoint);
  }

  /** Finds a percent-encoded path, null if it does not exist. */
  public Match match(String path) {
    if (path.isEmpty() || path.charAt(0) != '/') {
      return null;
    }
    Node node = root;
    String parameter = null;
    for (int at = 1; at < path.length(); ) {
      int slash = path.indexOf('/', at);
      int end = slash < 0 ? path.length() : slash;
      String segment = Percent.decode(path.substring(at, end), false, "path");
      Node next = node.literals.get(segment);
      if (next == null) {
        next = node.parameter;
        parameter = parameter == null ? segment : parameter + '/' + segment;
      }
      if (next == null || slash == path.length() - 1) {
        return null;
      }
      node = next;
      at = end + 1;
    }
    return node.endpoints.isEmpty() ? null : new Match(node, parameter);
  }
}

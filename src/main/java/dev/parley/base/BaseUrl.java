package dev.parley.base;

import java.net.URI;

/// Handles a node's base URL, which may have a path prefix, as in `https://example.org/chat`.
/// Requests go below that prefix, but are signed without it.
public final class BaseUrl {

  private BaseUrl() {}

  /// The encoded path without a final slash; empty if there is none.
  public static String prefix(URI node) {
    String path = node.getRawPath() == null ? "" : node.getRawPath();
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /// @param path a path of the API, which begins with a slash and may have a query
  public static URI resolve(URI node, String path) {
    return node.resolve(prefix(node) + path);
  }
}

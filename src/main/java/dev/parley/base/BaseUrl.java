package dev.parley.base;

import java.net.URI;

/**
 * The address of a node. It may have a path, as in {@code https://example.org/chat}. Requests go
 * below that path, and are signed without it.
 */
public final class BaseUrl {

  private BaseUrl() {}

  /** The encoded path without a final slash; empty if there is none. */
  public static String prefix(URI node) {
    String path = node.getRawPath() == null ? "" : node.getRawPath();
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /**
   * @param path a path of the API, which begins with a slash and may have a query
   */
  public static URI resolve(URI node, String path) {
    return node.resolve(prefix(node) + path);
  }
}

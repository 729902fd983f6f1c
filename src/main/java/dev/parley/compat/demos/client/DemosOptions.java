package dev.parley.compat.demos.client;

import java.net.URI;
import java.time.Duration;

/// Connection options of a client.
///
/// @param url `ws://host:port` or `wss://host:port`, with any path
/// @param connectTimeout the timeout for a new connection
/// @param callTimeout the timeout of a request
/// @param keepAlive the ping interval for a silent server; after twice this time the connection is
///   considered lost
/// @param firstRetry the first delay before reconnecting; it doubles with each failure
/// @param lastRetry the longest delay
public record DemosOptions(
    URI url,
    Duration connectTimeout,
    Duration callTimeout,
    Duration keepAlive,
    Duration firstRetry,
    Duration lastRetry) {

  public DemosOptions {
    boolean socket = "ws".equals(url.getScheme()) || "wss".equals(url.getScheme());
    if (!socket || url.getHost() == null || url.getRawFragment() != null) {
      throw new IllegalArgumentException(
          "the server's address must look like ws://host:port, not " + url);
    }
  }

  /// Defaults: timeouts of 10 s, pings each 30 s, reconnecting after 1 s to 30 s.
  public static DemosOptions of(URI url) {
    return new DemosOptions(
        url,
        Duration.ofSeconds(10),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30),
        Duration.ofSeconds(1),
        Duration.ofSeconds(30));
  }

  boolean tls() {
    return "wss".equals(url.getScheme());
  }

  int port() {
    return url.getPort() >= 0 ? url.getPort() : tls() ? 443 : 80;
  }

  String pathAndQuery() {
    String path = url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    return url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
  }
}

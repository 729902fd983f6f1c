package dev.parley.node.http.server;

/// Reports whether a connection is idle, so that it can be evicted for a new one.
public interface ConnectionActivity {

  /// Whether no request is arriving or waits for its response.
  boolean isIdle();

  /// When the last request began, or the connection was opened: [System#nanoTime].
  long lastStart();
}

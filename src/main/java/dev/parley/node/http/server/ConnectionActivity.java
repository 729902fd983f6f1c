package dev.parley.node.http.server;

/** What a connection is doing, so that an idle one can make room for a new one. */
public interface ConnectionActivity {

  /** Whether no request is arriving or waits for its response. */
  boolean isIdle();

  /** When the last request began, or the connection was opened: {@link System#nanoTime}. */
  long lastStart();
}

package dev.parley.node.http.server;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs that the store does not respond, at most once a minute, since every request fails then.
/// Confined to one event loop.
public final class MissingStoreLog {

  private static final Logger LOG = LoggerFactory.getLogger(MissingStoreLog.class);

  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private long loggedAt = System.nanoTime() - INTERVAL_NANOS;

  void report(Throwable failure) {
    long now = System.nanoTime();
    if (now - loggedAt >= INTERVAL_NANOS) {
      loggedAt = now;
      LOG.warn("requests fail because the store does not respond: {}", failure.getMessage());
    }
  }
}

package dev.parley.node.http.server;

import dev.parley.base.LogThrottle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs that the store does not respond, at most once a minute, since every request fails then.
/// Confined to one event loop.
public final class MissingStoreLog {

  private static final Logger LOG = LoggerFactory.getLogger(MissingStoreLog.class);

  private final LogThrottle failureLog = LogThrottle.oncePerMinute();

  void report(Throwable failure) {
    if (failureLog.tryAcquire()) {
      LOG.warn("requests fail because the store does not respond: {}", failure.getMessage());
    }
  }
}

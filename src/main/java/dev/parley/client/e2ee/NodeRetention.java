package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ParleyClientImpl;
import dev.parley.protocol.clock.Hlc;
import java.time.Duration;

/// Caches the node's message retention, which also applies to grants and key requests. Thread-safe.
final class NodeRetention {

  private static final long FRESH_MS = Duration.ofHours(6).toMillis();

  private final ParleyClientImpl client;

  /// The cached retention, which is assumed to be unlimited until the node reports one.
  private volatile long retentionMs = Long.MAX_VALUE;

  private volatile long queriedMs;

  NodeRetention(ParleyClientImpl client) {
    this.client = client;
  }

  /// Returns the retention in milliseconds, refreshing it from the node a few times a day.
  long find() {
    if (Math.abs(client.nowMs() - queriedMs) < FRESH_MS) {
      return retentionMs;
    }
    // A node omits the field while it does not know its retention. 0 means unlimited.
    if (await(client.status()).getValue("message_days") instanceof Number days) {
      boolean isUnlimited = days.longValue() <= 0 || days.longValue() > Integer.MAX_VALUE;
      retentionMs = isUnlimited ? Long.MAX_VALUE : days.longValue() * Hlc.DAY_MS;
    }
    queriedMs = client.nowMs();
    return retentionMs;
  }
}

package dev.parley.node.certificates;

import dev.parley.node.http.tls.CertifiedKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// When to renew one certificate: in the window that the authority suggests (ARI, RFC 9773), or
/// else after two thirds of its lifetime.
final class Renewal {

  private static final Duration MIN_BACKOFF = Duration.ofHours(1);
  private static final Duration DEFAULT_BACKOFF = Duration.ofHours(6);
  private static final Duration MAX_BACKOFF = Duration.ofHours(24);

  record Window(Instant start, Instant end) {}

  private final Instant latest;
  private @Nullable Window window;
  private Instant renewAt;
  private Instant askAt;

  Renewal(CertifiedKey certified, Instant now) {
    Instant end = CertificateChecks.end(certified);
    Duration lifetime = CertificateChecks.lifetime(certified);
    renewAt = end.minus(lifetime.dividedBy(3));
    // Cap the renewal time, so that time remains to fix a failure before the certificate expires.
    latest = end.minus(lifetime.dividedBy(5));
    askAt = now.plus(MIN_BACKOFF);
  }

  Instant renewAt() {
    return renewAt;
  }

  /// Whether the suggested renewal window (ARI) is due to be fetched.
  boolean shouldAsk(Instant now) {
    return !now.isBefore(askAt);
  }

  /// @param suggested null if the authority has none, or did not respond
  /// @param retryAfter zero if the authority did not say when to ask again
  void answered(@Nullable Window suggested, Duration retryAfter, Instant now) {
    Duration pause = retryAfter.isZero() ? DEFAULT_BACKOFF : retryAfter;
    pause = Collections.min(List.of(pause, MAX_BACKOFF));
    askAt = now.plus(Collections.max(List.of(pause, MIN_BACKOFF)));
    if (suggested == null || suggested.equals(window) || !suggested.end.isAfter(suggested.start)) {
      return;
    }
    window = suggested;
    long seconds = Duration.between(window.start, window.end).toSeconds();
    Instant chosen = window.start.plusSeconds(ThreadLocalRandom.current().nextLong(seconds + 1));
    renewAt = Collections.min(List.of(chosen, latest));
  }
}

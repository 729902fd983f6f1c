package dev.parley.node.certificates;

import dev.parley.node.bus.Warning;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.CertifiedKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches how long the certificate that is served stays valid.
final class CertificateExpiry {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiry.class);

  /// The warning comes in the last sixth of the lifetime, but no earlier than this.
  private static final Duration LONGEST_NOTICE = Duration.ofDays(14);

  private final Certificates served;
  private final String domain;
  private final InstantSource clock;
  private @Nullable Warning logged;

  CertificateExpiry(Certificates served, String domain, InstantSource clock) {
    this.served = served;
    this.domain = domain;
    this.clock = clock;
  }

  /// Returns a warning unless the certificate stays valid for long enough.
  @Nullable Warning warning() {
    CertifiedKey current = served.current();
    if (current == null) {
      return new Warning(Code.NO_CERTIFICATE, "the node has no certificate for " + domain + " yet");
    }
    Instant end = CertificateChecks.end(current);
    Duration remaining = Duration.between(clock.instant(), end);
    String subject = "the certificate for " + domain;
    if (remaining.isNegative()) {
      return new Warning(
          Code.NO_CERTIFICATE, subject + " expired at " + CertificateChecks.text(end));
    }
    Duration sixth = CertificateChecks.lifetime(current).dividedBy(6);
    return remaining.compareTo(Collections.min(List.of(sixth, LONGEST_NOTICE))) > 0
        ? null
        : new Warning(
            Code.CERTIFICATE_EXPIRING, subject + " expires at " + CertificateChecks.text(end));
  }

  /// Logs each expiry warning once, except while the first certificate is still pending.
  void logChange() {
    Warning now = served.current() == null ? null : warning();
    if (now != null && !now.equals(logged)) {
      LOG.warn("{}", now.detail());
    }
    logged = now;
  }
}

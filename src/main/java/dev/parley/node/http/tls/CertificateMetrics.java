package dev.parley.node.http.tls;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.function.ToLongFunction;

/// The metrics for an alert before the certificate expires.
public final class CertificateMetrics {

  private CertificateMetrics() {}

  public static void register(MeterRegistry registry, Certificates served, InstantSource clock) {
    Gauge.builder(
            "parley.certificate.remaining.seconds", () -> untilEnd(served, _ -> clock.millis()))
        .description("Time until the certificate for HTTPS expires; NaN without one")
        .register(registry);
    Gauge.builder(
            "parley.certificate.lifetime.seconds",
            () -> untilEnd(served, one -> one.getNotBefore().getTime()))
        .description("For how long the certificate for HTTPS was issued; NaN without one")
        .register(registry);
  }

  private static double untilEnd(Certificates served, ToLongFunction<X509Certificate> fromMs) {
    CertifiedKey current = served.current();
    if (current == null) {
      return Double.NaN;
    }
    X509Certificate certificate = current.certificate();
    return (certificate.getNotAfter().getTime() - fromMs.applyAsLong(certificate)) / 1_000.0;
  }
}

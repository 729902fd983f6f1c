package dev.parley.node.certificates;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.node.bus.Warning;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.CertifiedKey;
import dev.parley.node.http.tls.HttpsOptions;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets the certificate from an authority, stores it, and renews it in time.
final class AcmeSource implements CertificateSource {

  private static final Logger LOG = LoggerFactory.getLogger(AcmeSource.class);

  /// The interval at which Let's Encrypt's rate limit allows one more certificate for the same
  /// name.
  private static final Duration BETWEEN_CERTIFICATES = Duration.ofHours(34);

  private final HttpsOptions options;
  private final AcmeFiles files;
  private final Certificates served;
  private final Challenges challenges;
  private final InstantSource clock;
  private final Consumer<String> logFailure;
  @LateInit private AcmeClient authority;
  @LateInit private OrderSchedule schedule;

  /// The renewal schedule, once there is a certificate of this authority.
  private @Nullable Renewal renewal;

  /// The newest certificate while it could not be stored.
  private @Nullable CertifiedKey unsaved;

  private volatile @Nullable Warning failure;

  /// @param logFailure receives a log line for each failed attempt to obtain a certificate
  AcmeSource(
      HttpsOptions options,
      AcmeFiles files,
      Certificates served,
      Challenges challenges,
      InstantSource clock,
      Consumer<String> logFailure) {
    this.options = options;
    this.files = files;
    this.served = served;
    this.challenges = challenges;
    this.clock = clock;
    this.logFailure = logFailure;
  }

  @Override
  public void load() throws CertificateFailure {
    authority = new AcmeClient(options, roots(), challenges, clock);
    schedule = files.schedule();
    AcmeFiles.Stored stored = files.certificate();
    if (stored != null) {
      served.set(stored.certified());
      renewal =
          stored.isOfThisAuthority() ? new Renewal(stored.certified(), clock.instant()) : null;
      LOG.info(
          "using the stored certificate for {}, valid until {}", options.domain(), validUntil());
    }
    if (schedule.failure() != null
        && (renewal == null || clock.instant().isAfter(renewal.renewAt()))) {
      showFailure();
    }
  }

  private List<X509Certificate> roots() throws CertificateFailure {
    try {
      return options.acmeRoot() == null
          ? List.of()
          : Pem.certificates(Pem.read(options.acmeRoot()));
    } catch (IOException | MalformedException e) {
      throw CertificateFailure.ofFile(
          "read https.acme_root", requireNonNull(options.acmeRoot()), e);
    }
  }

  @Override
  public boolean isDue() {
    Instant now = clock.instant();
    return schedule.isFromTheFuture(now)
        || !now.isBefore(nextAttempt())
        || renewal != null && renewal.shouldAsk(now);
  }

  private Instant nextAttempt() {
    Instant allowed = schedule.next(challenges.ways().size());
    if (renewal == null || unsaved != null) {
      return allowed;
    }
    // Limit the renewal rate: with a wrong clock or renewal window, each new certificate would be
    // due immediately.
    Duration third = CertificateChecks.lifetime(servedCertificate()).dividedBy(3);
    Duration pause = Collections.min(List.of(third, BETWEEN_CERTIFICATES));
    return Collections.max(List.of(allowed, renewal.renewAt(), schedule.lastSuccess().plus(pause)));
  }

  @Override
  public void update() throws InterruptedException {
    if (schedule.isFromTheFuture(clock.instant())) {
      schedule = new OrderSchedule();
      renewal = renewal == null ? null : new Renewal(servedCertificate(), clock.instant());
      failure = null;
    }
    if (renewal != null && renewal.shouldAsk(clock.instant())) {
      Renewal.Window window = authority.renewalWindow(servedCertificate().certificate());
      renewal.answered(window, authority.retryAfter(), clock.instant());
    }
    if (!clock.instant().isBefore(nextAttempt())) {
      attempt();
    }
  }

  /// A new certificate is stored before it is served, but served even if it cannot be stored.
  private void attempt() throws InterruptedException {
    schedule.attempting(clock.instant());
    CertifiedKey issued = null;
    try {
      if (unsaved == null) {
        files.save(schedule);
        issued = obtain();
        unsaved = issued;
        renewal = new Renewal(issued, clock.instant());
      }
      files.save(unsaved);
      schedule.succeeded(clock.instant());
      files.save(schedule);
      unsaved = null;
      failure = null;
    } catch (CertificateFailure e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      boolean isOwn = e.code() == Warning.Code.CERTIFICATE_FILES;
      schedule.failed(clock.instant(), e.warning(), isOwn ? Duration.ZERO : authority.retryAfter());
      saveAfterFailure();
      showFailure();
    }
    if (issued != null) {
      served.set(issued);
      LOG.info("got a certificate for {}, valid until {}", options.domain(), validUntil());
    }
  }

  private CertifiedKey obtain() throws CertificateFailure, InterruptedException {
    return authority.issue(
        files.accountKey(),
        renewal == null ? null : servedCertificate().certificate(),
        () -> {
          schedule.ordering(clock.instant());
          files.save(schedule);
        });
  }

  private void saveAfterFailure() {
    try {
      files.save(schedule);
    } catch (CertificateFailure e) {
      // The next attempt repeats this write, and reports the failure.
      LOG.debug("{}", e.getMessage());
    }
  }

  private void showFailure() {
    Warning why = schedule.failure();
    Instant next = nextAttempt();
    boolean waits = next.isAfter(clock.instant());
    String again = waits ? "at " + CertificateChecks.text(next) : "now";
    failure =
        new Warning(requireNonNull(why).code(), why.detail() + ". The node tries again " + again);
    if (waits) {
      logFailure.accept((unsaved != null ? "" : "no new certificate: ") + failure.detail());
    }
  }

  private String validUntil() {
    return CertificateChecks.text(CertificateChecks.end(servedCertificate()));
  }

  @Override
  public @Nullable Warning failure() {
    return failure;
  }

  private CertifiedKey servedCertificate() {
    return requireNonNull(served.current());
  }
}

package dev.parley.node.certificates;

import static java.util.Objects.requireNonNull;

import dev.parley.base.failure.FailureText;
import dev.parley.node.CannotStartException;
import dev.parley.node.bus.Warning;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.HttpsOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the HTTPS listener supplied with a certificate, and runs the redirect on port 80. The
/// start does not wait for the authority.
public final class CertificateVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateVerticle.class);

  /// The polling interval for renewals. One long timer would fire late after a system suspend.
  private static final long TICK_MS = 1_000;

  private static final long STOP_SECONDS = 5;

  /// The HTTPS listener.
  ///
  /// @param port where it listens
  /// @param url where people reach it
  public record Listener(Certificates certificates, int port, URI url, FormerUrls formerUrls) {}

  private final HttpsOptions options;
  private final Listener listener;
  private final Path directory;
  private final InstantSource clock;
  private final CertificateExpiry expiry;
  private volatile @Nullable CertificateSource source;
  private WorkerExecutor worker;
  private Future<Void> working = Future.succeededFuture();
  private long timer;

  /// @param data the node's data directory
  public CertificateVerticle(
      HttpsOptions options, Listener listener, Path data, InstantSource clock) {
    this.options = options;
    this.listener = listener;
    this.directory = data.resolve("https");
    this.clock = clock;
    this.expiry =
        new CertificateExpiry(listener.certificates(), requireNonNull(options.domain()), clock);
  }

  @Override
  public Future<?> start() {
    // Use a dedicated thread, so that a slow certificate authority delays no other work.
    worker =
        vertx.createSharedWorkerExecutor(
            "parley-certificates-" + UUID.randomUUID(), 1, 30, TimeUnit.MINUTES);
    RedirectServer redirect =
        new RedirectServer(
            vertx, "https://" + listener.url().getRawAuthority(), listener.formerUrls());
    return listen(redirect)
        .compose(port -> worker.executeBlocking(() -> load(redirect, port)))
        .onSuccess(loaded -> {
          source = loaded;
          timer = vertx.setPeriodic(1, TICK_MS, _ -> tick());
        });
  }

  /// Starts the HTTP redirect server, and returns its port; 0 if the node runs without it.
  private Future<Integer> listen(RedirectServer redirect) {
    if (options.redirectPort() == 0) {
      return Future.succeededFuture(0);
    }
    return redirect
        .listen(options.host(), options.redirectPort())
        .otherwise(failure -> {
          LOG.info(
              "http:// is not redirected to HTTPS, since the node cannot listen on port {}: {}."
                  + " HTTPS works without that port",
              options.redirectPort(),
              FailureText.of(failure));
          return 0;
        });
  }

  private CertificateSource load(RedirectServer redirect, int redirectPort) {
    Certificates served = listener.certificates();
    CertificateSource created =
        options.usesAcme()
            ? new AcmeNames(
                options,
                directory,
                served,
                listener.formerUrls(),
                new Challenges(served, listener.port(), redirect, redirectPort),
                clock)
            : new FileCertificateSource(options, served, clock);
    try {
      created.load();
      confirmUrl();
      return created;
    } catch (CertificateFailure e) {
      throw new CannotStartException(
          CannotStartException.Reason.CERTIFICATE, String.valueOf(e.getMessage()), e);
    }
  }

  private void tick() {
    expiry.logChange();
    if (working.isComplete() && requireNonNull(source).isDue()) {
      working =
          worker
              .executeBlocking(this::update)
              .onFailure(failure -> LOG.error("cannot update the certificate", failure));
    }
  }

  private @Nullable Void update() {
    try {
      requireNonNull(source).update();
      confirmUrl();
    } catch (InterruptedException _) {
      LOG.debug("the node stops, and leaves the order unfinished");
    }
    return null;
  }

  private void confirmUrl() {
    if (listener.certificates().current() != null) {
      listener.formerUrls().confirmCurrent();
    }
  }

  /// Returns the certificate warnings. Thread-safe.
  public List<Warning> warnings() {
    return source == null
        ? List.of()
        : Stream.of(source.failure(), expiry.warning()).filter(Objects::nonNull).toList();
  }

  /// Interrupts the worker, and waits until it has stopped writing to the data directory.
  @Override
  public Future<?> stop() {
    vertx.cancelTimer(timer);
    return worker
        .close()
        .eventually(() -> working.timeout(STOP_SECONDS, TimeUnit.SECONDS).otherwiseEmpty());
  }
}

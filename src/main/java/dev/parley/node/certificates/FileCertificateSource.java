package dev.parley.node.certificates;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Warning;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.CertifiedKey;
import dev.parley.node.http.tls.HttpsOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The operator's own certificate and key. It compares the content of the files, since a time stamp
/// misses a file that was copied with its time, or a symbolic link that was moved.
final class FileCertificateSource implements CertificateSource {

  private static final Logger LOG = LoggerFactory.getLogger(FileCertificateSource.class);

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final HttpsOptions options;
  private final Certificates served;
  private final InstantSource clock;
  private List<String> loaded = List.of();
  private Instant lastRead = Instant.EPOCH;
  private volatile @Nullable Warning failure;

  FileCertificateSource(HttpsOptions options, Certificates served, InstantSource clock) {
    this.options = options;
    this.served = served;
    this.clock = clock;
  }

  @Override
  public void load() throws CertificateFailure {
    lastRead = clock.instant();
    List<String> texts =
        List.of(read(requireNonNull(options.certificate())), read(requireNonNull(options.key())));
    if (texts.equals(loaded)) {
      return;
    }
    CertifiedKey found = parse(texts.get(0), texts.get(1));
    served.set(found);
    loaded = texts;
    LOG.info(
        "using the certificate in {}, valid until {}",
        options.certificate(),
        CertificateChecks.text(CertificateChecks.end(found)));
  }

  private static String read(Path file) throws CertificateFailure {
    try {
      return Pem.read(file);
    } catch (IOException | MalformedException e) {
      throw CertificateFailure.ofFile("read", file, e);
    }
  }

  private CertifiedKey parse(String certificates, String keyText) throws CertificateFailure {
    PrivateKey key;
    try {
      key = Pem.privateKey(keyText);
    } catch (MalformedException e) {
      throw CertificateFailure.ofFile("use", requireNonNull(options.key()), e);
    }
    try {
      CertifiedKey found = new CertifiedKey(key, Pem.certificates(certificates));
      CertificateChecks.requireFit(found, requireNonNull(options.domain()));
      requireNotWorse(found);
      return found;
    } catch (MalformedException e) {
      throw CertificateFailure.ofFile("use", requireNonNull(options.certificate()), e);
    }
  }

  private void requireNotWorse(CertifiedKey found) {
    CertifiedKey current = served.current();
    if (current != null
        && CertificateChecks.isValid(current, lastRead)
        && !CertificateChecks.isValid(found, lastRead)) {
      throw new MalformedException(
          String.format(
              Locale.ROOT,
              "the certificate is valid only from %s to %s",
              CertificateChecks.text(CertificateChecks.start(found)),
              CertificateChecks.text(CertificateChecks.end(found))));
    }
  }

  @Override
  public boolean isDue() {
    return Duration.between(lastRead, clock.instant()).abs().compareTo(INTERVAL) >= 0;
  }

  @Override
  public void update() {
    try {
      load();
      failure = null;
    } catch (CertificateFailure e) {
      Warning found =
          new Warning(e.code(), e.getMessage() + ". The node keeps the certificate that it has");
      if (!found.equals(failure)) {
        LOG.warn("{}", found.detail());
      }
      failure = found;
    }
  }

  @Override
  public @Nullable Warning failure() {
    return failure;
  }
}

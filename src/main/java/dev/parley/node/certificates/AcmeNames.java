package dev.parley.node.certificates;

import dev.parley.node.bus.Warning;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.CertifiedKey;
import dev.parley.node.http.tls.HttpsOptions;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a certificate for the node's domain, and one for each former domain that still leads to
/// the node. Each has its own orders, so a name that fails costs no other its certificate.
final class AcmeNames implements CertificateSource {

  private static final Logger LOG = LoggerFactory.getLogger(AcmeNames.class);

  private record Former(
      HttpsOptions options, AcmeFiles files, Certificates served, AcmeSource source) {}

  private final HttpsOptions options;
  private final Path directory;
  private final Certificates served;
  private final FormerUrls urls;
  private final InstantSource clock;
  private final AcmeFiles files;
  private final AcmeSource primary;
  private final List<Former> formers = new ArrayList<>();

  AcmeNames(
      HttpsOptions options,
      Path directory,
      Certificates served,
      FormerUrls urls,
      Challenges challenges,
      InstantSource clock) {
    this.options = options;
    this.directory = directory;
    this.served = served;
    this.urls = urls;
    this.clock = clock;
    files = new AcmeFiles(directory, options);
    primary = new AcmeSource(options, files, served, challenges, clock, LOG::warn);
    urls.all().stream()
        .map(AcmeNames::domainOf)
        .filter(domain -> !domain.equals(options.domain()))
        .distinct()
        .forEach(domain -> formers.add(former(options.withDomain(domain), challenges)));
  }

  private static String domainOf(URI url) {
    return url.getHost().replaceAll("[\\[\\]]", "");
  }

  private Former former(HttpsOptions named, Challenges challenges) {
    AcmeFiles own = AcmeFiles.ofFormer(directory, named);
    Certificates holder = new Certificates();
    AcmeSource source =
        new AcmeSource(
            named,
            own,
            holder,
            challenges,
            clock,
            why -> LOG.info("the former domain {}: {}", named.domain(), why));
    return new Former(named, own, holder, source);
  }

  @Override
  public void load() throws CertificateFailure {
    // The domain may have changed since the last start, also back to a former one.
    for (Former former : formers) {
      former.files().takeCertificateFrom(files);
    }
    files.takeCertificateFrom(AcmeFiles.ofFormer(directory, options));
    primary.load();
    if (served.current() != null) {
      // Web clients at a former domain must learn the new one with their first request.
      urls.confirmCurrent();
    }
    for (Former former : formers) {
      former.source().load();
    }
    serveFormers();
  }

  private void serveFormers() {
    Map<String, Certificates> byName = new HashMap<>();
    for (Former former : formers) {
      if (!former.options().isIpAddress()) {
        byName.put(former.options().domain(), former.served());
      } else if (!options.isIpAddress()) {
        byName.putIfAbsent(Certificates.NO_NAME, former.served());
      }
    }
    served.setFormer(byName);
    AcmeFiles.keepOnly(directory, formers.stream().map(Former::files).toList());
  }

  @Override
  public boolean isDue() {
    return primary.isDue()
        || formers.stream().anyMatch(former -> former.source().isDue() || hasEnded(former));
  }

  /// Renews one domain at a time, since the listener serves only one ACME challenge at a time.
  @Override
  public void update() throws InterruptedException {
    if (primary.isDue()) {
      primary.update();
      return;
    }
    for (Former former : formers) {
      if (former.source().isDue()) {
        former.source().update();
        return;
      }
      if (hasEnded(former)) {
        forget(former);
        return;
      }
    }
  }

  /// Whether the name has no valid certificate, and has failed to get one.
  private boolean hasEnded(Former former) {
    CertifiedKey current = former.served().current();
    return former.source().failure() != null
        && (current == null || clock.instant().isAfter(CertificateChecks.end(current)));
  }

  private void forget(Former former) {
    String domain = former.options().domain();
    formers.remove(former);
    serveFormers();
    urls.forget(urls.all().stream().filter(url -> domainOf(url).equals(domain)).toList());
    LOG.info("the former domain {} has no valid certificate, and is no longer served", domain);
  }

  /// Reports only the current domain's failure: a former domain is expected to stop resolving.
  @Override
  public @Nullable Warning failure() {
    return primary.failure();
  }
}

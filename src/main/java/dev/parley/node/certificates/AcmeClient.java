package dev.parley.node.certificates;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.Backoff;
import dev.parley.base.MalformedException;
import dev.parley.node.certificates.Challenges.Way;
import dev.parley.node.certificates.Diagnosis.Rejection;
import dev.parley.node.http.tls.CertifiedKey;
import dev.parley.node.http.tls.HttpsOptions;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Identifier;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.OrderBuilder;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JSON;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A blocking ACME client, which obtains certificates from a certificate authority.
final class AcmeClient {

  private static final Logger LOG = LoggerFactory.getLogger(AcmeClient.class);

  /// The ACME profile that Let's Encrypt requires for certificates of IP addresses.
  private static final String SHORT_LIVED = "shortlived";

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Backoff POLLS = new Backoff(250, 4_000);

  /// A hook that runs before each ACME order, and may veto it.
  interface BeforeOrder {
    void run() throws CertificateFailure;
  }

  private final HttpsOptions options;
  private final Challenges challenges;
  private final AcmeHttp http;
  private final Identifier name;

  AcmeClient(
      HttpsOptions options,
      List<X509Certificate> roots,
      Challenges challenges,
      InstantSource clock) {
    this.options = options;
    this.challenges = challenges;
    this.http = new AcmeHttp(roots, clock);
    this.name =
        options.isIpAddress() ? Identifier.ip(options.domain()) : Identifier.dns(options.domain());
  }

  /// Returns the Retry-After of the last ACME response, or zero.
  Duration retryAfter() {
    return http.retryAfter();
  }

  /// Gets a certificate for a new key.
  ///
  /// @param replaced the one that it renews
  CertifiedKey issue(
      KeyPair accountKey, @Nullable X509Certificate replaced, BeforeOrder beforeOrder)
      throws CertificateFailure, InterruptedException {
    try {
      Login login = login(accountKey);
      return finish(authorizedOrder(login, replaced, beforeOrder));
    } catch (AcmeException | RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LOG.debug("the ACME exchange failed", e);
      throw explain(requireNonNull(e instanceof AcmeLazyLoadingException ? e.getCause() : e));
    }
  }

  private CertificateFailure explain(Throwable failure) {
    Diagnosis diagnosis = diagnosis();
    return switch (failure) {
      case AcmeRateLimitedException _ -> diagnosis.limited(failure.getMessage());
      case AcmeServerException _ -> diagnosis.refused(failure.getMessage());
      case AcmeNetworkException _ when failure.getCause() instanceof IOException cause ->
          diagnosis.unreachable(cause);
      case AcmeException _, AcmeProtocolException _, MalformedException _ ->
          diagnosis.unreadable(String.valueOf(failure.getMessage()));
      default -> {
        LOG.error("the order of a certificate ended in an unexpected error", failure);
        yield diagnosis.ofAuthority(
            "was asked, but an unexpected error in the node ended the order. The log has the details");
      }
    };
  }

  private Diagnosis diagnosis() {
    return new Diagnosis(options, Diagnosis.addressesOfThisMachine());
  }

  /// Creates the account, or finds it if the authority knows the key.
  private Login login(KeyPair key) throws AcmeException {
    Session session = new Session(options.acmeUrl(), http);
    LOG.info(
        "asking {} for a certificate for {}; this accepts the authority's terms of service{}",
        options.acmeUrl().getAuthority(),
        options.domain(),
        session
            .getMetadata()
            .getTermsOfService()
            .map(url -> ": " + Diagnosis.printable(url.toString()))
            .orElse(""));
    AccountBuilder account = new AccountBuilder().agreeToTermsOfService().useKeyPair(key);
    if (options.email().isEmpty()) {
      return account.createLogin(session);
    }
    URI contact = URI.create("mailto:" + options.email());
    Login login = account.addContact(contact).createLogin(session);
    List<URI> known = login.getAccount().getContacts();
    // Let's Encrypt stores no contact addresses, so its list is always empty.
    if (!known.isEmpty() && !known.contains(contact)) {
      var changed = login.getAccount().modify();
      changed.getContacts().clear();
      changed.addContact(contact).commit();
    }
    return login;
  }

  /// Tries each challenge type with a new order, since a failed challenge invalidates its order.
  private Order authorizedOrder(
      Login login, @Nullable X509Certificate replaced, BeforeOrder beforeOrder)
      throws AcmeException, CertificateFailure, InterruptedException {
    CertificateFailure first = null;
    for (Way way : challenges.ways()) {
      beforeOrder.run();
      Order order = order(login, replaced);
      Rejection rejection = prove(order.getAuthorizations().getFirst(), way);
      if (rejection == null) {
        return order;
      }
      CertificateFailure failure = diagnosis().ofChallenge(rejection, way.port(), way.ownPort());
      if (rejection.isFailedLookup()) {
        throw failure;
      }
      if (first != null) {
        throw new CertificateFailure(
            first.code(), first.getMessage() + ". The check on port " + way.port() + " failed too");
      }
      first = failure;
      LOG.debug("{} failed: {}", way.type(), failure.getMessage());
    }
    throw first;
  }

  private Order order(Login login, @Nullable X509Certificate replaced) throws AcmeException {
    Session session = login.getSession();
    OrderBuilder order = login.newOrder().identifier(name);
    if (options.isIpAddress() && session.getMetadata().isProfileAllowed(SHORT_LIVED)) {
      order.profile(SHORT_LIVED);
    }
    if (replaced == null || session.resourceUrlOptional(Resource.RENEWAL_INFO).isEmpty()) {
      return order.create();
    }
    try {
      return order.replaces(replaced).create();
    } catch (AcmeServerException e) {
      if (e instanceof AcmeRateLimitedException || !retryAfter().isZero()) {
        throw e;
      }
      // After a restore, the certificate may have been replaced already, or be another account's.
      return order(login, null);
    }
  }

  /// Completes an ACME challenge; returns null on success.
  private @Nullable Rejection prove(Authorization authorization, Way way)
      throws AcmeException, CertificateFailure, InterruptedException {
    if (authorization.getStatus() == Status.VALID) {
      return null;
    }
    Challenge challenge = authorization.findChallenge(way.type()).orElse(null);
    if (challenge == null) {
      return new Rejection("", "the challenge " + way.type() + " is not offered", "");
    }
    challenges.open(challenge, name);
    try {
      challenge.trigger();
      return await(authorization, Status.PENDING) == Status.VALID
          ? null
          : rejection(authorization.findChallenge(way.type()).orElse(challenge));
    } finally {
      challenges.close();
    }
  }

  private static Rejection rejection(Challenge challenge) {
    // With an A and an AAAA record, the last entry is the address that the authority fell back to.
    String address =
        challenge.getJSON().get("validationRecord").asArray().stream()
            .map(entry -> entry.asObject().get("addressUsed").map(JSON.Value::asString).orElse(""))
            .reduce("", (_, later) -> later);
    Optional<Problem> error = challenge.getError();
    return new Rejection(
        error.map(one -> AcmeUtils.stripErrorPrefix(one.getType().toString())).orElse(""),
        error.map(Problem::toString).orElse("the challenge is " + challenge.getStatus()),
        address);
  }

  private CertifiedKey finish(Order order)
      throws AcmeException, CertificateFailure, InterruptedException {
    KeyPair key = AcmeFiles.newKey();
    await(order, Status.PENDING);
    order.execute(key);
    if (await(order, Status.READY, Status.PROCESSING) != Status.VALID) {
      throw diagnosis()
          .refused(
              order.getError().map(Problem::toString).orElse("the order is " + order.getStatus()));
    }
    return CertificateChecks.requireFit(
        new CertifiedKey(key.getPrivate(), order.getCertificate().getCertificateChain()),
        requireNonNull(options.domain()));
  }

  /// Polls an ACME resource until it leaves the given states, and returns its status.
  private Status await(PollableResource resource, Status... unfinished)
      throws AcmeException, CertificateFailure, InterruptedException {
    int polls = 0;
    long waitedMs = 0;
    resource.fetch();
    while (Set.of(unfinished).contains(resource.getStatus())) {
      long sleepMs = Math.max(POLLS.delay(polls++), retryAfter().toMillis());
      waitedMs += sleepMs;
      if (waitedMs > TIMEOUT.toMillis()) {
        throw diagnosis().ofAuthority("does not finish the order within two minutes");
      }
      Thread.sleep(sleepMs);
      resource.fetch();
    }
    return resource.getStatus();
  }

  /// Fetches the renewal window that the certificate authority suggests (ARI). Needs no account.
  Renewal.@Nullable Window renewalWindow(X509Certificate certificate) {
    Session session = new Session(options.acmeUrl(), http);
    try (Connection connection = session.connect()) {
      Optional<URL> base = session.resourceUrlOptional(Resource.RENEWAL_INFO);
      if (base.isEmpty()) {
        return null;
      }
      String id = AcmeUtils.getRenewalUniqueIdentifier(certificate);
      URL url = URI.create(base.get().toString().replaceFirst("/?$", "/") + id).toURL();
      connection.sendRequest(url, session, null);
      JSON window = connection.readJsonResponse().get("suggestedWindow").asObject();
      return new Renewal.Window(window.get("start").asInstant(), window.get("end").asInstant());
    } catch (AcmeException | IOException | RuntimeException e) {
      LOG.debug("the authority did not say when to renew", e);
      return null;
    }
  }
}

package dev.parley.node.startup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.HostPort;
import dev.parley.base.failure.FailureText;
import dev.parley.base.netty.PortUnavailableException;
import dev.parley.node.CannotStartException;
import dev.parley.node.bus.Warning;
import dev.parley.node.certificates.CertificateVerticle;
import dev.parley.node.certificates.CertificateVerticle.Listener;
import dev.parley.node.config.HttpsSettings;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.config.Release;
import dev.parley.node.config.TurnSettings;
import dev.parley.node.config.UrlFile;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpService;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.http.roster.AccessControlOptions;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.tls.HttpsOptions;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.push.PushOptions;
import dev.parley.node.roster.MembershipClient;
import dev.parley.node.turn.TurnOptions;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the HTTP server and keeps its certificates, if the process has the role http.
public final class HttpPart implements NodePart {

  private static final Logger LOG = LoggerFactory.getLogger(HttpPart.class);

  private final Vertx vertx;
  private final NodeOptions options;
  private final KeyPart key;
  private final StorePart store;
  private final P2pPart p2p;
  private final ExtensionsPart extensions;
  private final PrometheusMeterRegistry meters;

  private @Nullable ApiWiring api;

  private @Nullable HttpService service;

  private @Nullable CertificateVerticle certificates;

  private FormerUrls formerUrls = FormerUrls.none();

  HttpPart(
      Vertx vertx,
      NodeOptions options,
      KeyPart key,
      StorePart store,
      P2pPart p2p,
      ExtensionsPart extensions,
      PrometheusMeterRegistry meters) {
    this.vertx = vertx;
    this.options = options;
    this.key = key;
    this.store = store;
    this.p2p = p2p;
    this.extensions = extensions;
    this.meters = meters;
  }

  @Override
  public Future<?> start(Closers closers) {
    if (!options.roles().contains(NodeRole.HTTP)) {
      return vertx.executeBlocking(this::writeUrl).compose(_ -> answerWarnings());
    }
    return vertx
        .executeBlocking(this::readFormerUrls)
        .compose(read -> {
          formerUrls = read;
          return vertx.executeBlocking(() -> TurnSettings.loadSecret(options.turn()));
        })
        .compose(this::open)
        .recover(failure -> Future.failedFuture(explain(failure)))
        .compose(opened -> {
          service = opened;
          logCapacity();
          closers.add(service::close);
          closers.add(p2p::closeWebSockets);
          return vertx.executeBlocking(this::writeUrl);
        })
        .compose(_ -> keepCertificates(closers))
        .compose(_ -> answerWarnings());
  }

  private void logCapacity() {
    Runtime runtime = Runtime.getRuntime();
    int connections = options.http().limits().connections();
    LOG.debug(
        "capacity: cores={} max_heap={}MiB api_verticles={} connections={} event_streams={}",
        runtime.availableProcessors(),
        runtime.maxMemory() >> 20,
        requireNonNull(service).instances(),
        connections,
        StreamQuota.maxStreams(connections));
  }

  public int port() {
    return service == null ? -1 : service.port();
  }

  public int httpsPort() {
    return service == null ? -1 : service.httpsPort();
  }

  /// Completes when the first certificate is available. Requires an HTTPS port.
  public Future<Void> certified() {
    return requireNonNull(api).certificates().first();
  }

  /// Succeeds when the node's current URL works, and so may replace the previously published one.
  Future<Void> urlWorks() {
    return formerUrls.replaced();
  }

  public Router router() {
    if (service == null) {
      throw new IllegalStateException("a node without the role http has no router");
    }
    return service.router();
  }

  public @Nullable String operatorCode() {
    return api == null ? null : api.operatorCode();
  }

  /// Tells a load balancer that the node is ready, as soon as it has caught up with its peers.
  void becomeReady() {
    if (service != null && requireNonNull(api).readiness().isCatchingUp()) {
      p2p.caughtUp().onSuccess(_ -> requireNonNull(api).readiness().caughtUp());
    }
  }

  /// Tells a load balancer that the node stops, and gives it time to notice.
  public Future<Void> drain() {
    return service == null
        ? Future.succeededFuture()
        : requireNonNull(api).readiness().drain(vertx);
  }

  private FormerUrls readFormerUrls() {
    FormerUrls read = FormerUrls.read(options.data(), options.membership().url());
    if (!options.http().https().isOn()) {
      // Assume that the URL works: the node cannot check an external web server's certificate.
      read.confirmCurrent();
    }
    return read;
  }

  private Future<HttpService> open(TurnOptions turn) {
    OperatorOptions operators =
        new OperatorOptions(options.operators(), operatorFile(), key.operator(), options.log())
            .withBlockedFile(options.data().resolve("blocked-users"));
    AccessControlOptions accessControl =
        new AccessControlOptions(
            key.signingKey(),
            new MembershipClient(key.node())::joined,
            p2p.webSocketPeers(),
            p2p.pool());
    HttpOptions http = options.http().withAccess(store.membership().access());
    PushOptions push = options.push().withDirectory(options.data());
    ApiOptions all = new ApiOptions(http, push, turn, operators, accessControl, formerUrls);
    NodeDescription node =
        new NodeDescription(
            key.node().id(),
            Release.CURRENT.version(),
            Release.CURRENT.time().toEpochMilli(),
            extensions.ports(),
            options.membership().url());
    return vertx
        .executeBlocking(() -> new ApiWiring(vertx, all, node, options.clock(), meters))
        .compose(wired -> {
          api = wired;
          return HttpService.open(vertx, http, meters, wired);
        });
  }

  /// Returns the file for the operator appointed by the one-time code; null disables the code. A
  /// private node has none, and in a cluster only the store process does, or each process would
  /// appoint its own operator.
  private @Nullable Path operatorFile() {
    if (store.membership().isPrivate()) {
      return null;
    }
    if (options.roles().contains(NodeRole.STORE)) {
      return options.data().resolve("operator");
    }
    if (options.operators().isEmpty()) {
      LOG.info(
          "without the role store, this process makes no operator code: name the operators in the"
              + " setting `operators`");
    }
    return null;
  }

  private Throwable explain(Throwable failure) {
    if (!(failure instanceof PortUnavailableException unavailable)) {
      return failure;
    }
    HttpsOptions https = options.http().https();
    if (https.isOn()
        && unavailable.port() == https.port()
        && unavailable.host().equals(https.host())) {
      return HttpsSettings.cannotListen(unavailable);
    }
    String where = HostPort.inUrl(unavailable.host()) + ":" + unavailable.port();
    String hint =
        unavailable.reason() == PortUnavailableException.Reason.IN_USE
            ? ", perhaps by another node; choose another with --http or the setting http.port"
            : "";
    return new CannotStartException(
        CannotStartException.Reason.PORT_UNAVAILABLE,
        "cannot listen on " + where + ": " + FailureText.of(failure) + hint,
        failure);
  }

  /// Saves the node's URL for CLI commands. Without its own port, that is where the application has
  /// mounted the API, or where the other processes of the cluster serve it.
  private @Nullable Void writeUrl() {
    URI url = options.membership().url();
    if (options.roles().contains(NodeRole.HTTP) && options.http().listens()) {
      UrlFile.write(options.data(), UrlFile.localUrl(options.http().host(), port()));
    } else {
      UrlFile.write(options.data(), url == null ? "" : url.toString());
    }
    return null;
  }

  /// Starts the certificate management for the HTTPS port, which is already listening.
  private Future<?> keepCertificates(Closers closers) {
    HttpsOptions https = options.http().https();
    if (httpsPort() <= 0) {
      return Future.succeededFuture();
    }
    if (https.redirectPort() == port()) {
      // Disable the redirect on a port that the node already uses.
      https = https.withPorts(https.host(), https.port(), 0);
    }
    URI outside = Objects.requireNonNullElse(options.membership().url(), https.url(httpsPort()));
    Listener listener =
        new Listener(requireNonNull(api).certificates(), httpsPort(), outside, formerUrls);
    certificates = new CertificateVerticle(https, listener, options.data(), options.clock());
    return closers.deploy(vertx, certificates);
  }

  /// Serves this process's extension, certificate and push warnings on the event bus, for health
  /// checks.
  private Future<Void> answerWarnings() {
    if (options.extensions().isEmpty() && service == null) {
      return Future.succeededFuture();
    }
    return vertx
        .eventBus()
        .localConsumer(key.node().addresses().warnings(), query -> query.reply(warnings()))
        .completion();
  }

  private Warning.OfProcess warnings() {
    List<Warning> all = new ArrayList<>(extensions.warnings());
    if (certificates != null) {
      all.addAll(certificates.warnings());
    }
    if (api != null) {
      all.addAll(api.pushWarnings());
    }
    return new Warning.OfProcess(all);
  }
}

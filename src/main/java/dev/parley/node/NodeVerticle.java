package dev.parley.node;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.bus.Addresses;
import dev.parley.bus.Query;
import dev.parley.bus.Warning;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.files.FileDirectory;
import dev.parley.files.FilesVerticle;
import dev.parley.http.HttpOptions;
import dev.parley.http.HttpService;
import dev.parley.http.HttpsPortUnavailable;
import dev.parley.http.monitor.NodeDescription;
import dev.parley.http.network.EntranceOptions;
import dev.parley.http.operator.OperatorOptions;
import dev.parley.http.pool.Pool;
import dev.parley.http.server.PeerAcceptor;
import dev.parley.http.tls.HttpsOptions;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PrivateKey;
import dev.parley.node.backup.BackupSchedule;
import dev.parley.node.backup.LastBackup;
import dev.parley.node.certificates.CertificateVerticle;
import dev.parley.node.certificates.CertificateVerticle.Listener;
import dev.parley.node.network.MembershipClient;
import dev.parley.node.network.MembershipSetup;
import dev.parley.node.network.MembershipVerticle;
import dev.parley.node.network.NodeMembership;
import dev.parley.node.network.ThisNode;
import dev.parley.protocol.Access;
import dev.parley.protocol.NodeId;
import dev.parley.store.Store;
import dev.parley.store.db.OpenFiles;
import dev.parley.store.db.StoreException;
import dev.parley.store.purge.UndoFiles;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deploys the verticles of a node and owns its database. Undeploying it always closes the database.
 */
final class NodeVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(NodeVerticle.class);

  private static final long PROBE_MS = 2_000;

  private final ParleyOptions options;
  private final PrometheusMeterRegistry meters =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final AtomicReference<Future<Void>> shutDown = new AtomicReference<>();
  private final Promise<URI> url = Promise.promise();
  private volatile boolean hasLostRecords;
  private volatile PrivateKey key;
  private volatile SigningKey ownKey;
  private volatile NodeId peerId;
  private volatile ThisNode node;
  private volatile NodeMembership membership = NodeMembership.LOCAL;
  private volatile MembershipVerticle founder;
  private volatile String founderDeployment;
  private volatile Store store;
  private volatile String filesDeployment;
  private volatile BackupSchedule backups;
  private volatile P2pVerticle p2p;
  private volatile String p2pDeployment;
  private volatile RunningExtensions extensions;
  private volatile HttpService http;
  private volatile CertificateVerticle certificates;
  private volatile String certificatesDeployment;

  NodeVerticle(ParleyOptions options) {
    this.options =
        new ClientCapacity(OpenFiles.limit(), Runtime.getRuntime().maxMemory(), LOG::warn)
            .fit(HttpsSettings.followDomain(options));
  }

  NodeId peerId() {
    return peerId;
  }

  NodeMembership membership() {
    return membership;
  }

  JoinLink firstLink() {
    return founder == null ? null : founder.firstLink();
  }

  int httpPort() {
    HttpService service = http;
    return service == null || shutDown.get() != null ? -1 : service.port();
  }

  int httpsPort() {
    HttpService service = http;
    return service == null || shutDown.get() != null ? -1 : service.httpsPort();
  }

  Future<Void> certified() {
    return httpsPort() < 0 ? Future.succeededFuture() : http.certificates().first();
  }

  Router router() {
    if (http == null) {
      throw new IllegalStateException("a node without the role http has no router");
    }
    return http.router();
  }

  @Override
  public Future<?> start() {
    if (options.roles().isEmpty() && !hasExtensions()) {
      return Future.failedFuture(new InvalidSetting("roles must name at least one role"));
    }
    return vertx
        .executeBlocking(this::loadKey)
        .onSuccess(loaded -> OpenFilesWatch.start(vertx, OpenFiles::limit, OpenFiles::open))
        .compose(loaded -> has(NodeRole.STORE) ? deployStore() : followStore())
        .compose(stored -> has(NodeRole.P2P) ? deployP2p() : Future.succeededFuture())
        .compose(met -> hasExtensions() ? deployExtensions() : Future.succeededFuture())
        .compose(served -> has(NodeRole.HTTP) ? deployHttp() : Future.succeededFuture())
        .compose(listening -> keepCertificates())
        .compose(kept -> answerWarnings())
        .onSuccess(started -> scheduleBackups())
        .compose(started -> announce())
        .onSuccess(announced -> awaitReadiness())
        .recover(failure -> shutDown().transform(closed -> Future.failedFuture(stable(failure))));
  }

  private void awaitReadiness() {
    if (http != null && options.http().pool().isOn()) {
      (p2p == null ? Future.succeededFuture() : p2p.caughtUp())
          .onSuccess(done -> http.readiness().caughtUp());
    }
  }

  /** Tells a load balancer that the node stops, and gives it time to notice. */
  Future<Void> drain() {
    return http == null || shutDown.get() != null
        ? Future.succeededFuture()
        : http.readiness().drain(vertx);
  }

  /** An application cannot catch the store's own exception, which is internal. */
  private static Throwable stable(Throwable failure) {
    return failure instanceof StoreException
        ? new CannotStart(failure.getMessage(), failure)
        : failure;
  }

  @Override
  public Future<?> stop() {
    return shutDown();
  }

  /** The addresses for peers, each with the peer id; empty without that role. */
  List<Multiaddr> reachable() {
    P2pVerticle deployed = p2p;
    return deployed == null ? List.of() : deployed.reachable();
  }

  /**
   * Stops the servers, then the peer-to-peer part, then the writer, and closes the database. Later
   * calls wait for the first.
   */
  Future<Void> shutDown() {
    Promise<Void> done = Promise.promise();
    if (shutDown.compareAndSet(null, done.future())) {
      (p2p == null ? Future.<Void>succeededFuture() : p2p.webSocketPeers().close())
          .eventually(() -> undeploy(certificatesDeployment))
          .eventually(this::stopHttp)
          .eventually(this::stopExtensions)
          .eventually(() -> undeploy(p2pDeployment))
          .eventually(() -> undeploy(founderDeployment))
          .eventually(this::stopBackups)
          .eventually(() -> undeploy(filesDeployment))
          .eventually(this::stopStore)
          .onComplete(done);
    }
    return shutDown.get();
  }

  private boolean has(NodeRole role) {
    return options.roles().contains(role);
  }

  private Void loadKey() {
    if (has(NodeRole.STORE) || has(NodeRole.P2P) || hasExtensions()) {
      NodeFiles.requireDirectory(options.data());
    }
    hasLostRecords = has(NodeRole.STORE) && NodeFiles.hasLostRecords(options);
    key = NodeFiles.key(options);
    peerId = NodeId.of(key.peerId().bytes());
    ownKey = SigningKey.of(key.secret());
    node = new ThisNode(vertx, peerId, options.data(), options.clock());
    return null;
  }

  private Future<Void> deployStore() {
    MembershipSetup setup = new MembershipSetup(node, options.membership(), options.store());
    return requireNoOtherStore()
        .compose(alone -> setup.run(Outside.exposure(options), ownKey))
        .compose(
            file -> {
              membership = file.membership();
              founder = new MembershipVerticle(node, file);
              return vertx.executeBlocking(() -> openStore(setup));
            })
        .compose(opened -> opened.deploy(vertx, Addresses.of(peerId)))
        .compose(deployed -> vertx.deployVerticle(files()))
        .onSuccess(deployment -> filesDeployment = deployment)
        .compose(deployed -> vertx.deployVerticle(founder))
        .onSuccess(deployment -> founderDeployment = deployment)
        .mapEmpty();
  }

  private FilesVerticle files() {
    FileDirectory directory = FileDirectory.in(options.data());
    return FilesVerticle.of(Addresses.of(peerId), directory, store, options.store());
  }

  /** A process without the store opens no port until it knows who may use the node. */
  private Future<Void> followStore() {
    if (options.roles().isEmpty()) {
      return Future.succeededFuture();
    }
    MembershipClient client = new MembershipClient(node);
    return client
        .await(options.membership(), Outside.exposure(options))
        .onSuccess(
            learned -> {
              membership = learned;
              client.changed(learned).onSuccess(this::stopBecauseOf);
            })
        .mapEmpty();
  }

  private void stopBecauseOf(NodeMembership changed) {
    LOG.error(
        "the process with the role store now runs another network, which is {}. This process has"
            + " closed its ports: restart it",
        changed.access());
    shutDown();
  }

  /** Logs who may use the node, and gives its URL to the list of nodes and to the first link. */
  private Future<Void> announce() {
    if (!options.roles().isEmpty()) {
      AccessNotice.of(membership).writeTo(LOG);
    }
    if (!membership.isPrivate()) {
      url.complete();
      return Future.succeededFuture();
    }
    boolean isKnown = httpPort() > 0 || httpsPort() > 0 || options.membership().url() != null;
    int port = http == null ? options.http().port() : httpPort();
    return vertx
        .executeBlocking(() -> Outside.url(options, port, httpsPort()))
        .onSuccess(found -> url.complete(isKnown ? found : null))
        .compose(
            found -> founder == null ? Future.succeededFuture() : founder.renewFirstLink(found));
  }

  private Store openStore(MembershipSetup setup) {
    store = Store.open(options.store().withNetwork(membership.network()), options.clock());
    if (membership.isPrivate()) {
      UndoFiles copies =
          UndoFiles.in(options.data().resolve("purged"), options.store(), options.clock());
      store.keepPurged(copies, new Signatures(Secp256k1.load())::verify);
    }
    setup.markDatabase(membership);
    store.health().setLastBackup(() -> LastBackup.read(options.data()));
    if (hasLostRecords) {
      store.markRecordsMissing();
    }
    return store;
  }

  private void scheduleBackups() {
    if (store != null && options.backup().directory() != null) {
      backups = new BackupSchedule(options, store.health().warnings());
      backups.start();
    }
  }

  private Future<Void> stopBackups() {
    return backups == null ? Future.succeededFuture() : vertx.executeBlocking(backups::stop);
  }

  /** Fails if another store has the same key: each would get only half of the records. */
  private Future<Void> requireNoOtherStore() {
    DeliveryOptions soon = new DeliveryOptions().setSendTimeout(PROBE_MS);
    return vertx
        .eventBus()
        .request(Addresses.of(peerId).reader(), new Query.Stats(), soon)
        .transform(
            answer ->
                answer.failed()
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                        new CannotStart(
                            "another node with the key "
                                + options.keyFile()
                                + " keeps records in this process or cluster")));
  }

  private Future<Void> deployP2p() {
    ParleyOptions decided = options.withAccess(membership.access());
    if (membership.access() == Access.LOCAL) {
      decided = decided.withNetwork(options.network().onLoopbackOnly());
    }
    P2pVerticle verticle =
        new P2pVerticle(decided, key, Addresses.of(peerId), membership, url.future());
    return vertx
        .deployVerticle(verticle)
        .onSuccess(
            deployment -> {
              p2pDeployment = deployment;
              p2p = verticle;
            })
        .recover(failure -> Future.failedFuture(explainP2p(failure)))
        .mapEmpty();
  }

  private static CannotStart explainP2p(Throwable failure) {
    String text = FailureText.of(failure);
    return new CannotStart(
        text.startsWith("cannot listen on")
            ? text.replaceFirst("listen on", "listen for peers on")
            : "cannot start the role p2p: " + text,
        failure);
  }

  private boolean hasExtensions() {
    return !options.extensions().isEmpty();
  }

  private Future<Void> deployExtensions() {
    extensions =
        new RunningExtensions(
            options.extensions().stream()
                .map(one -> one.create(vertx, options, key, meters))
                .toList());
    return extensions.open();
  }

  /** Where the servers of the extensions listen, by role. */
  Map<String, Extension.Listener> listeners() {
    RunningExtensions running = extensions;
    return running == null || shutDown.get() != null ? Map.of() : running.listeners();
  }

  /** The one-time code for the first operator; null if there is an operator, or no HTTP server. */
  String operatorCode() {
    HttpService service = http;
    return service == null ? null : service.operatorCode();
  }

  private Future<Void> deployHttp() {
    OperatorOptions operators =
        new OperatorOptions(
                options.operators(), operatorFile(), OperatorKey.of(key).address(), options.log())
            .withBlockedFile(options.data().resolve("blocked-users"));
    return HttpService.open(
            vertx,
            options
                .http()
                .withAccess(membership.access())
                .withPush(options.http().push().withDirectory(options.data())),
            new NodeDescription(
                peerId, Parley.version(), extensions == null ? Map.of() : extensions.ports()),
            operators,
            new EntranceOptions(
                ownKey,
                new MembershipClient(node)::joined,
                p2p == null ? PeerAcceptor.NONE : p2p.webSocketPeers(),
                p2p == null ? Pool.NONE : p2p.pool()),
            options.clock(),
            meters)
        .onSuccess(service -> http = service)
        .recover(failure -> Future.failedFuture(explain(failure)))
        .compose(service -> vertx.executeBlocking(() -> writeUrl(service.port())));
  }

  /** Starts what supplies the HTTPS port, which listens by now, with certificates. */
  private Future<Void> keepCertificates() {
    HttpsOptions https = options.http().https();
    if (httpsPort() <= 0) {
      return Future.succeededFuture();
    }
    if (https.redirectPort() == httpPort()) {
      // Vert.x would share that port, and give each server half of the connections.
      https = https.withPorts(https.host(), https.port(), 0);
    }
    URI outside = Objects.requireNonNullElse(options.membership().url(), https.url(httpsPort()));
    Listener listener = new Listener(http.certificates(), httpsPort(), outside);
    certificates = new CertificateVerticle(https, listener, options.data(), options.clock());
    return vertx
        .deployVerticle(certificates)
        .onSuccess(deployment -> certificatesDeployment = deployment)
        .mapEmpty();
  }

  private Future<Void> answerWarnings() {
    if (extensions == null && certificates == null) {
      return Future.succeededFuture();
    }
    return vertx
        .eventBus()
        .localConsumer(Addresses.of(peerId).warnings(), query -> query.reply(warnings()))
        .completion();
  }

  private Warning.OfProcess warnings() {
    List<Warning> all = new ArrayList<>(extensions == null ? List.of() : extensions.warnings());
    if (certificates != null) {
      all.addAll(certificates.warnings());
    }
    return new Warning.OfProcess(all);
  }

  /**
   * A private node makes no one-time code, and of other nodes only the process with the store does.
   * The others cannot know whether the node has an operator, and each would appoint one of its own.
   */
  private Path operatorFile() {
    if (membership.isPrivate()) {
      return null;
    }
    if (has(NodeRole.STORE)) {
      return options.data().resolve("operator");
    }
    if (options.operators().isEmpty()) {
      LOG.info(
          "without the role store, this process makes no operator code: name the operators in the"
              + " setting `operators`");
    }
    return null;
  }

  private Void writeUrl(int port) {
    if (options.http().listens()) {
      UrlFile.write(options.data(), options.http().host(), port);
    }
    return null;
  }

  private Throwable explain(Throwable failure) {
    if (failure instanceof HttpsPortUnavailable) {
      return HttpsSettings.cannotListen(options.http().https(), failure.getCause());
    }
    if (!(failure instanceof IOException)) {
      return failure;
    }
    HttpOptions serving = options.http();
    String where = HostPort.inUrl(serving.host()) + ":" + serving.port();
    if (serving.operations() != null) {
      where += " and " + HostPort.inUrl(serving.operations().host());
      where += ":" + serving.operations().port();
    }
    return new CannotStart("cannot listen on " + where + ": " + FailureText.of(failure), failure);
  }

  private Future<Void> stopHttp() {
    return http == null
        ? Future.succeededFuture()
        : http.close().recover(NodeVerticle::unlessUndeployed);
  }

  private Future<Void> stopExtensions() {
    return extensions == null ? Future.succeededFuture() : extensions.close();
  }

  private Future<Void> undeploy(String deployment) {
    return deployment == null
        ? Future.succeededFuture()
        : vertx.undeploy(deployment).recover(NodeVerticle::unlessUndeployed);
  }

  private Future<Void> stopStore() {
    if (store == null) {
      return Future.succeededFuture();
    }
    return store
        .undeploy(vertx)
        .recover(NodeVerticle::unlessUndeployed)
        .eventually(
            () ->
                vertx.executeBlocking(
                    () -> {
                      store.close();
                      return null;
                    }));
  }

  /** Vert.x undeploys the children first, so an unknown deployment is not a failure. */
  private static Future<Void> unlessUndeployed(Throwable failure) {
    return failure instanceof IllegalStateException
        ? Future.succeededFuture()
        : Future.failedFuture(failure);
  }
}

package dev.parley.node.startup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.WriterClient;
import dev.parley.node.bus.events.SignalClient;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.ApiFactory;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.api.CompareApi;
import dev.parley.node.http.api.FileRecordsApi;
import dev.parley.node.http.api.GroupKindCache;
import dev.parley.node.http.api.GroupOpsApi;
import dev.parley.node.http.api.GroupsApi;
import dev.parley.node.http.api.MessagesApi;
import dev.parley.node.http.api.NodeApi;
import dev.parley.node.http.api.OpsBody;
import dev.parley.node.http.api.PiecesApi;
import dev.parley.node.http.api.ReadYourWrites;
import dev.parley.node.http.api.RecordSubmitter;
import dev.parley.node.http.api.RecordsApi;
import dev.parley.node.http.api.ReplayWaiter;
import dev.parley.node.http.api.ReplicationMetrics;
import dev.parley.node.http.api.ReplicationWaiter;
import dev.parley.node.http.api.ReuploadApi;
import dev.parley.node.http.api.SignalsApi;
import dev.parley.node.http.api.UsersApi;
import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.Authenticator;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.events.EventStreams;
import dev.parley.node.http.events.EventsApi;
import dev.parley.node.http.events.NodeStatus;
import dev.parley.node.http.events.StreamMetrics;
import dev.parley.node.http.events.StreamProbe;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.http.operator.HealthVerticle;
import dev.parley.node.http.operator.MetricsScraper;
import dev.parley.node.http.operator.MonitoringApi;
import dev.parley.node.http.roster.AccessControlOptions;
import dev.parley.node.http.roster.InvitationsApi;
import dev.parley.node.http.roster.JoinApi;
import dev.parley.node.http.roster.NodeDirectory;
import dev.parley.node.http.roster.RecoveryApi;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.Cors;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.server.OriginCheck;
import dev.parley.node.http.server.PeerUpgrades;
import dev.parley.node.http.server.RateLimiter;
import dev.parley.node.http.server.RequestPipeline;
import dev.parley.node.http.server.WriteLimit;
import dev.parley.node.http.tls.CertificateMetrics;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.TlsPort;
import dev.parley.node.monitoring.ApiState;
import dev.parley.node.monitoring.HealthMonitor;
import dev.parley.node.monitoring.LoopDelay;
import dev.parley.node.monitoring.MemberClocks;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.pool.Readiness;
import dev.parley.node.push.PushApi;
import dev.parley.node.push.PushMetrics;
import dev.parley.node.push.PushVerticle;
import dev.parley.node.push.SharedSubscriptions;
import dev.parley.node.push.WebPush;
import dev.parley.node.site.Pages;
import dev.parley.node.site.PagesApi;
import dev.parley.node.turn.IceApi;
import dev.parley.node.turn.TurnForwarder;
import dev.parley.node.turn.TurnOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Deployable;
import io.vertx.core.Vertx;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// Creates the parts of a node's API, and wires their routes. It keeps the state that all event
/// loops share, and passes each part only what that part needs. [AccessWiring] has what depends on
/// the access mode, and [OperatorWiring] the endpoints for operators.
public final class ApiWiring implements ApiFactory {

  private static final int MAX_MONITORING_QUERIES = 100;

  private final Vertx vertx;
  private final HttpOptions options;
  private final HttpLimits limitsPerLoop;
  private final NodeDescription node;
  private final FormerUrls formerUrls;
  private final AccessControlOptions accessControlOptions;
  private final Addresses addresses;
  private final InstantSource clock;
  private final PrometheusMeterRegistry meters;
  private final HttpMetrics metrics;
  private final MetricsScraper scraper;
  private final StreamQuota streamQuota;
  private final StreamMetrics streamMetrics;
  private final ReplicationMetrics replicationMetrics;
  private final ClientIp clientIp;
  private final RateLimiter perIp;
  private final Signatures signatures = new Signatures(Secp256k1.load());
  private final UserRateLimits rateLimits;
  private final String pageCode = UUID.randomUUID().toString();
  private final Certificates certificates = new Certificates();
  private final OperatorWiring operator;
  private final AccessWiring access;
  private final WebPush push;
  private final SharedSubscriptions sharedSubscriptions;
  private final Readiness readiness;
  private final Pages pages;
  private final ReadYourWrites.Settled settledWrites = new ReadYourWrites.Settled();
  private final WriteLimit writeLimit;
  private final MemberClocks memberClocks;

  private final @Nullable TlsPort tls;
  private final TurnOptions turn;
  private volatile @Nullable InetSocketAddress tlsListener;

  /// Creates the state that the API's event loops share. Blocks on disk I/O.
  public ApiWiring(
      Vertx vertx,
      ApiOptions api,
      NodeDescription node,
      InstantSource clock,
      PrometheusMeterRegistry meters) {
    this.vertx = vertx;
    this.options = api.http();
    this.node = node;
    this.formerUrls = api.formerUrls();
    this.accessControlOptions = api.accessControl();
    this.clock = clock;
    this.meters = meters;
    limitsPerLoop = options.limits().dividedBy(options.instances());
    addresses = node.addresses();
    memberClocks = new MemberClocks(clock, System::nanoTime);
    metrics = new HttpMetrics(meters, options.limits().memoryBytes());
    CertificateMetrics.register(meters, certificates, clock);
    scraper = new MetricsScraper(meters, metrics, node, clock);
    streamQuota =
        new StreamQuota(options.streams(), options.limits().connections(), System::nanoTime);
    streamMetrics = new StreamMetrics(meters, streamQuota);
    replicationMetrics = new ReplicationMetrics(meters);
    clientIp = new ClientIp(options.trustForwardedFor());
    perIp = new RateLimiter("ip", options.perIp(), System::nanoTime);
    RateLimiter perAddress = new RateLimiter("address", options.perAddress(), System::nanoTime);
    long ipBytesPerDay = options.access() == Access.OPEN ? options.ipBytesPerDay() : 0;
    writeLimit = new WriteLimit(ipBytesPerDay, clientIp, System::nanoTime);
    operator = new OperatorWiring(vertx, api, addresses, clock, clientIp, signatures);
    access = AccessWiring.of(vertx, api, node, clock, operator.operators(), writeLimit);
    rateLimits =
        new UserRateLimits(
            perAddress, perIp, clientIp, access.isPrivate(), access.members()::isCached);
    push = WebPush.load(api.push(), options.pool());
    sharedSubscriptions =
        new SharedSubscriptions(push.subscriptions(), accessControlOptions.pool(), clock);
    readiness = new Readiness(options.pool());
    pages = Pages.ofNode(pageCode);
    turn = api.turn().at(options.access());
    TurnForwarder forwarder =
        turn.backend() == null
            ? null
            : new TurnForwarder(vertx, turn.backend(), options.limits(), metrics);
    tls =
        options.https().isOn()
            ? new TlsPort(certificates, options.limits(), options.perIp(), metrics, forwarder)
            : null;
  }

  @Override
  public HttpMetrics metrics() {
    return metrics;
  }

  /// Returns the readiness state for load balancers.
  Readiness readiness() {
    return readiness;
  }

  @Override
  public TlsPort tls() {
    return requireNonNull(tls);
  }

  @Override
  public void setHttpsPort(int port) {
    tlsListener = InetSocketAddress.createUnresolved(options.https().host(), port);
  }

  public Certificates certificates() {
    return certificates;
  }

  /// Returns the one-time code that makes a user the operator.
  public @Nullable String operatorCode() {
    return operator.operators().code();
  }

  /// Reverts an operator's temporary log level.
  @Override
  public void close() {
    operator.logLevel().restore();
  }

  /// Returns the warnings about push services. Does not block.
  public List<Warning> pushWarnings() {
    return push.failures().warnings();
  }

  @Override
  public List<Deployable> backgroundVerticles() {
    List<Deployable> verticles = new ArrayList<>();
    HealthMonitor monitor = new HealthMonitor(node, access.members()::lacksNode);
    verticles.add(
        new HealthVerticle(
            node,
            clock,
            monitor,
            metrics,
            this::state,
            scraper,
            operator.logLevel(),
            certificates));
    if (push.isOn()) {
      PushMetrics pushMetrics = new PushMetrics(meters, push.subscriptions());
      verticles.add(
          new PushVerticle(
              push,
              sharedSubscriptions,
              accessControlOptions.pool(),
              addresses,
              clock,
              streamQuota::has,
              pushMetrics,
              access.isPrivate()));
    }
    verticles.addAll(access.verticles(streamQuota, push, readiness));
    return verticles;
  }

  private ApiState state() {
    return new ApiState(
        LoopDelay.longestMs(meters),
        metrics.waitingForMemory(),
        replicationMetrics.unconfirmed(),
        memberClocks.skews());
  }

  @Override
  public EventStreams streams() {
    return new EventStreams(
        vertx,
        addresses,
        options.streams(),
        limitsPerLoop.memoryBytes(),
        streamQuota,
        streamMetrics,
        new NodeStatus.Source(
            node,
            new ReaderClient(vertx, addresses, MAX_MONITORING_QUERIES),
            new P2pClient(vertx, addresses, System::nanoTime)),
        user -> push.subscriptions().seen(user, clock.millis()));
  }

  @Override
  public RequestPipeline api(EventStreams streams) {
    boolean isLoopback = options.isLocal();
    boolean redirectsLocalhost = isLoopback && !options.host().equals("::1");
    return api(streams, isLoopback && options.access() == Access.LOCAL, redirectsLocalhost);
  }

  @Override
  public RequestPipeline mountedApi(EventStreams streams) {
    return api(streams, !options.trustForwardedFor() && options.access() == Access.LOCAL, false);
  }

  private RequestPipeline api(EventStreams streams, boolean isLocal, boolean redirectsLocalhost) {
    // Allow two store queries per in-flight request; most requests need only one at a time.
    ReaderClient reader = new ReaderClient(vertx, addresses, 2 * limitsPerLoop.inFlight());
    P2pClient network = new P2pClient(vertx, addresses, System::nanoTime);
    Handlers handlers = new Handlers();
    addRecords(handlers, reader, network);
    new SignalsApi(new SignalClient(vertx, addresses)).addTo(handlers);
    new EventsApi(clientIp, streams).addTo(handlers);
    new StreamProbe(vertx).addTo(handlers);
    new PushApi(push, sharedSubscriptions, clock, clientIp).addTo(handlers);
    new IceApi(turn, node.url(), () -> tlsListener, clock)
        .addTo(handlers, operator.access()::admitsMachine);
    new NodeApi(
            node,
            formerUrls,
            options.access(),
            clock,
            options.showPeers(),
            options.otherNodes(),
            access.siblings(),
            operator.operators()::contains,
            network,
            reader)
        .addTo(handlers);
    operator.addTo(handlers, reader, network, access.blockedUsers(), this::disconnect);
    new PagesApi(vertx, pages, redirectsLocalhost, node.url()).addTo(handlers.anonymous());
    new PeerUpgrades(accessControlOptions.peers(), clientIp, options.corsOrigins())
        .addTo(handlers.anonymous());
    new MonitoringApi(vertx, node, scraper, reader, network, this::serves)
        .addToPublicPort(handlers, access.isPrivate(), options.showPeers());
    Cors cors = new Cors(options.corsOrigins(), this::isOriginOfNode, _ -> isLocal);
    OriginCheck originCheck = OriginCheck.ofApi(isLocal, cors, pageCode);
    AccessControl accessControl =
        new ReadYourWrites(
            vertx,
            access.siblings(),
            settledWrites,
            clientIp,
            reader,
            network,
            user -> access.isOutsider(reader, user),
            access.accessControl(handlers, reader));
    return pipeline(cors, originCheck, accessControl, handlers);
  }

  private boolean isOriginOfNode(String origin) {
    return access.nodeOrigins().contains(origin) || formerUrls.hasOrigin(origin);
  }

  private void disconnect(Address user) {
    push.subscriptions().removeAll(user);
    streamQuota.endAll(user::equals);
  }

  /// Whether this node is ready for client traffic.
  private boolean serves() {
    return readiness.isReady() && access.isReady();
  }

  @Override
  public RequestPipeline monitoring() {
    ReaderClient reader = new ReaderClient(vertx, addresses, MAX_MONITORING_QUERIES);
    P2pClient network = new P2pClient(vertx, addresses, System::nanoTime);
    Handlers handlers = new Handlers();
    new MonitoringApi(vertx, node, scraper, reader, network, this::serves)
        .addTo(handlers.anonymous());
    Cors cors = new Cors(options.corsOrigins(), _ -> false, _ -> options.isLocal());
    // The monitoring server is not behind the API's proxy, so it has its own origin check.
    OriginCheck originCheck = new OriginCheck(_ -> !options.exposesMetrics(), cors, pageCode);
    return pipeline(cors, originCheck, (_, handler) -> handler.run(), handlers);
  }

  /// Adds the endpoints that read and write records.
  private void addRecords(Handlers handlers, ReaderClient reader, P2pClient network) {
    int inFlight = limitsPerLoop.inFlight();
    // Allow more in-flight records for ops, which arrive in batches.
    int opRecords = 10 * OpsBody.MAX_OPS;
    WriterClient writer = new WriterClient(vertx, addresses, Source.LOCAL, inFlight + opRecords);
    WriterClient undoing = new WriterClient(vertx, addresses, Source.UNDO, opRecords);
    ReplayWaiter replays = new ReplayWaiter(vertx, inFlight / 4);
    ReplicationWaiter replication =
        new ReplicationWaiter(vertx, addresses, writer, reader, replicationMetrics);
    RecordSubmitter submitter =
        new RecordSubmitter(rateLimits, writer, reader, replays, replication);
    GroupKindCache kinds = new GroupKindCache(reader);
    new MessagesApi(reader, submitter, kinds).addTo(handlers);
    new FileRecordsApi(reader, submitter, kinds, writeLimit).addTo(handlers);
    new GroupsApi(reader, submitter, kinds).addTo(handlers);
    GroupOpsApi ops =
        new GroupOpsApi(vertx, signatures, rateLimits, writer, undoing, submitter, replays, clock);
    ops.addTo(handlers);
    NodeDirectory nodes =
        new NodeDirectory(reader, network, Signatures.addressOf(node.id()), clock);
    new RecoveryApi(signatures, rateLimits, reader, access.members(), access.isPrivate())
        .addTo(handlers);
    new InvitationsApi(rateLimits, reader, access.members(), nodes).addTo(handlers);
    new JoinApi(
            signatures,
            reader,
            ops,
            access.members(),
            accessControlOptions.joins(),
            access.isPrivate())
        .addTo(handlers);
    access.addNetworkApi(handlers, reader, nodes, ops);
    FilesClient files = new FilesClient(vertx, addresses, inFlight);
    new PiecesApi(reader, files, options.pool().isOn()).addTo(handlers);
    new RecordsApi(rateLimits, reader, files).addTo(handlers);
    new CompareApi(rateLimits, reader, node.id()).addTo(handlers);
    WriterClient reuploading = new WriterClient(vertx, addresses, Source.DEVICE, opRecords);
    new ReuploadApi(vertx.getOrCreateContext(), signatures, rateLimits, reuploading, replays)
        .addTo(handlers);
    new UsersApi(rateLimits, reader, network, submitter).addTo(handlers);
  }

  private RequestPipeline pipeline(
      Cors cors, OriginCheck allowed, AccessControl accessControl, Handlers handlers) {
    return new RequestPipeline(
        vertx,
        limitsPerLoop,
        access.siblings(),
        clock,
        cors,
        allowed,
        readiness,
        perIp,
        clientIp,
        metrics,
        new Authenticator(signatures, accessControl, rateLimits, handlers, clockSkews()));
  }

  /// Only members' clocks count. Other networks have no members: anybody can make up keys there.
  private ObjLongConsumer<Address> clockSkews() {
    if (!access.isPrivate()) {
      return (_, _) -> {};
    }
    ReaderClient reader = new ReaderClient(vertx, addresses, MAX_MONITORING_QUERIES);
    return (user, skewMs) ->
        access
            .members()
            .isOutsider(reader, user)
            .onSuccess(isOutsider -> {
              if (!isOutsider) {
                memberClocks.report(user, skewMs);
              }
            });
  }
}

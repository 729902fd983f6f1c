package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.BlockedLoops;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FilesVerticle;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.http.roster.AccessControlOptions;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.server.PeerAcceptor;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.pool.Pool;
import dev.parley.node.push.PushOptions;
import dev.parley.node.startup.ApiOptions;
import dev.parley.node.startup.ApiWiring;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.turn.TurnOptions;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.SignedRecord;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/// Only the HTTP server of a node, on a free port, with a real store or a [FaultyStore].
public final class HttpTestNode implements AutoCloseable {

  public final NodeId id;
  public final SigningKey key;

  /// Is told of joins.
  public final PrometheusMeterRegistry meters =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /// The newest op that was made for each group.
  public final Map<Hash, Hash> newestOps = new ConcurrentHashMap<>();

  /// How much later than the machine's the clock of the HTTP side is.
  public final AtomicReference<Duration> later = new AtomicReference<>(Duration.ZERO);

  private final OperatorOptions operators;
  private final Vertx vertx;
  private InstantSource time = InstantSource.system();
  private BlockedLoops loops;
  private Store store;
  private FileDirectory files;
  private String filesDeployment;
  private PushOptions push = PushOptions.DEFAULT;
  private TurnOptions turn = TurnOptions.NONE;
  private ApiWiring api;
  private HttpService server;
  private String baseUrl;
  private HttpClient client = HttpTestUser.HTTP;

  private HttpTestNode(OperatorOptions operators) {
    PrivateKey own = PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
    id = NodeId.of(own.peerId().bytes());
    key = SigningKey.of(own.secret());
    this.operators = operators;
    vertx = Vertx.vertx(BlockedLoops.options());
    BusCodec.registerAll(vertx.eventBus());
  }

  /// A node that keeps records in `directory`.
  public static HttpTestNode withStore(Path directory) {
    return withStore(directory, options());
  }

  public static HttpTestNode withStore(Path directory, HttpOptions options) {
    return withStore(directory, options, OperatorOptions.NONE);
  }

  public static HttpTestNode withStore(
      Path directory, HttpOptions options, OperatorOptions operators) {
    return withStore(StoreOptions.at(directory), options, operators);
  }

  public static HttpTestNode withStore(
      StoreOptions store, HttpOptions options, OperatorOptions operators) {
    return withStore(store, options, operators, InstantSource.system());
  }

  /// A node whose store and HTTP side go by this clock.
  public static HttpTestNode withStore(
      StoreOptions store, HttpOptions options, OperatorOptions operators, InstantSource time) {
    HttpTestNode node = new HttpTestNode(operators);
    node.time = time;
    return node.open(store, options);
  }

  /// A node that sends push notifications.
  public static HttpTestNode withPush(Path directory, PushOptions push) {
    return withPush(
        StoreOptions.at(directory), options(), push, OperatorOptions.NONE, InstantSource.system());
  }

  public static HttpTestNode withPush(
      StoreOptions store,
      HttpOptions options,
      PushOptions push,
      OperatorOptions operators,
      InstantSource time) {
    HttpTestNode node = new HttpTestNode(operators);
    node.time = time;
    node.push = push;
    return node.open(store, options);
  }

  /// A node with a TURN server.
  public static HttpTestNode withTurn(Path directory, HttpOptions options, TurnOptions turn) {
    HttpTestNode node = new HttpTestNode(OperatorOptions.NONE);
    node.turn = turn;
    return node.open(StoreOptions.at(directory), options);
  }

  /// A node before a store that does what a test tells it to.
  public static HttpTestNode with(FaultyStore store, HttpOptions options) {
    return with(store, options, OperatorOptions.NONE);
  }

  public static HttpTestNode with(
      FaultyStore store, HttpOptions options, OperatorOptions operators) {
    HttpTestNode node = new HttpTestNode(operators);
    store.serve(node.vertx, node.addresses());
    node.open(options);
    return node;
  }

  /// Starts only the HTTP server, without operators, on a Vert.x that the caller owns.
  public static HttpService serve(
      Vertx vertx, HttpOptions options, NodeId id, InstantSource clock) {
    PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    ApiOptions all =
        new ApiOptions(
            options,
            PushOptions.DEFAULT,
            TurnOptions.NONE,
            OperatorOptions.NONE,
            new AccessControlOptions(null, Future::succeededFuture, PeerAcceptor.NONE, Pool.NONE),
            FormerUrls.none());
    ApiWiring api =
        new ApiWiring(
            vertx, all, new NodeDescription(id, "test", 0, Map.of(), null), clock, meters);
    return await(HttpService.open(vertx, options, meters, api));
  }

  /// Two instances on a free port, without limits on how often a test may call.
  public static HttpOptions options() {
    return HttpOptions.defaults()
        .listenOn("127.0.0.1", 0)
        .withInstances(2)
        .withRates(RateLimit.OFF, RateLimit.OFF);
  }

  /// The same, with a listener for the metrics.
  public static HttpOptions optionsWithMetrics() {
    return options().withOperations(new HttpOptions.OperationsListener("127.0.0.1", 0));
  }

  public int port() {
    return server.port();
  }

  public int operationsPort() {
    return server.operationsPort();
  }

  /// A request to the listener for the metrics.
  public HttpRequest.Builder operations(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + operationsPort() + path));
  }

  public HttpTestUser.Reply metrics() {
    return HttpTestUser.exchange(operations("/metrics").build());
  }

  public String url(String pathAndQuery) {
    return (baseUrl == null ? "http://127.0.0.1:" + port() : baseUrl) + pathAndQuery;
  }

  /// A router for the server of an application.
  public Router router() {
    return server.router();
  }

  /// Lets users call the server of an application.
  public void servedAt(String url) {
    baseUrl = url;
  }

  /// Lets users call with another client, such as one that trusts the node's certificate.
  public void servedAt(String url, HttpClient by) {
    baseUrl = url;
    client = by;
  }

  HttpClient client() {
    return client;
  }

  public int httpsPort() {
    return server.httpsPort();
  }

  public Certificates certificates() {
    return api.certificates();
  }

  void closeServer() {
    await(server.close());
  }

  List<Warning> warnings() {
    return api.pushWarnings();
  }

  /// The code for the first operator.
  public String operatorCode() {
    return api.operatorCode();
  }

  /// A peer-to-peer side beside it.
  public FakeNetwork network() {
    return FakeNetwork.on(vertx, addresses());
  }

  /// Answers operators' commands in place of a peer-to-peer side.
  public void peers(Handler<Message<PeerCommand>> answer) {
    await(vertx.eventBus().consumer(addresses().peers(), answer).completion());
  }

  /// An event feed beside it.
  public FakeFeed feed() {
    return FakeFeed.on(vertx, addresses());
  }

  /// Stores records as if clients had sent them, and waits until they are stored.
  public void store(List<SignedRecord> records) {
    store(records, Submission.Source.LOCAL);
  }

  public void store(List<SignedRecord> records, Submission.Source source) {
    Submission submission = new Submission(records, source, false);
    Outcomes outcomes =
        await(vertx.eventBus().<Outcomes>request(addresses().writer(), submission)).body();
    assertThat(outcomes.outcomes()).allMatch(outcome -> outcome.status() == Outcome.Status.STORED);
  }

  /// Where the bytes of files are.
  public FileDirectory files() {
    return files;
  }

  public Vertx vertx() {
    return vertx;
  }

  Addresses addresses() {
    return Addresses.of(id);
  }

  private HttpTestNode open(StoreOptions storeOptions, HttpOptions options) {
    store = Store.open(storeOptions, time);
    await(store.deploy(vertx, addresses()));
    files = FileDirectory.in(storeOptions.directory());
    filesDeployment =
        await(vertx.deployVerticle(FilesVerticle.of(addresses(), files, store, storeOptions)));
    open(options);
    return this;
  }

  private void open(HttpOptions options) {
    warmUp();
    server = serve(options, push, turn, meters);
    loops = BlockedLoops.watchWork(vertx);
  }

  private HttpService serve(
      HttpOptions options, PushOptions push, TurnOptions turn, PrometheusMeterRegistry registry) {
    NodeDescription node = new NodeDescription(id, "test", 0, Map.of(), null);
    InstantSource clock = () -> time.instant().plus(later.get());
    AccessControlOptions accessControl =
        new AccessControlOptions(key, Future::succeededFuture, PeerAcceptor.NONE, Pool.NONE);
    ApiOptions all =
        new ApiOptions(options, push, turn, operators, accessControl, FormerUrls.none());
    api = new ApiWiring(vertx, all, node, clock, registry);
    return await(HttpService.open(vertx, options, registry, api));
  }

  /// With the first requests, event loops load the classes that they run.
  private void warmUp() {
    PrometheusMeterRegistry unread = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    server = serve(options(), PushOptions.DEFAULT, TurnOptions.NONE, unread);
    HttpTestUser first = new HttpTestUser(this);
    String path = "/dialogs/" + first.address() + "/messages";
    for (int i = 0; i < 3; i++) {
      first.get("/identity/" + first.address());
      first.post(path, "{\"text\":\"forged\"}", first.requestHeaders("POST", path, "", first.ts));
      first.call("GET", "/nothing", null, Map.of());
    }
    await(server.close());
  }

  /// Stops, and fails if an event loop was blocked meanwhile.
  @Override
  public void close() {
    await(server.close());
    if (store != null) {
      await(vertx.undeploy(filesDeployment));
      await(store.undeploy(vertx));
      store.close();
    }
    await(vertx.close());
    loops.requireNone();
  }
}

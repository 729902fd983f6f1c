package dev.parley.http;

import dev.parley.bus.NetworkClient;
import dev.parley.bus.ReaderClient;
import dev.parley.bus.Submission.Source;
import dev.parley.bus.WriterClient;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One event loop of the HTTP server. All instances share a port: {@link HttpService} deploys them.
 */
final class HttpVerticle extends VerticleBase {

  /** TCP user timeout: a client that has lost its network is disconnected after this time. */
  private static final int UNACKNOWLEDGED_MS = 60_000;

  private final HttpShared shared;
  private final HttpOptions options;
  private final int instance;
  private final int listenOn;
  private OpenConnections connections;
  private EventStreams streams;
  private HttpServer server;

  /**
   * @param listenOn the port, or a negative number: all instances with that number share a free
   *     port
   */
  HttpVerticle(HttpShared shared, int instance, int listenOn) {
    this.shared = shared;
    this.instance = instance;
    this.listenOn = listenOn;
    this.options = shared.services().options();
  }

  @Override
  public Future<?> start() {
    LoopDelay.measure(vertx, instance, shared.services().meters());
    HttpLimits limits = options.limits();
    int perIp = options.trustForwardedFor() ? limits.connections() : limits.connectionsPerIp();
    connections =
        new OpenConnections(
            HttpLimits.share(limits.connections(), options.instances()),
            HttpLimits.share(perIp, options.instances()),
            shared.metrics());
    streams = new EventStreams(vertx, shared);
    RequestPipeline pipeline = new RequestPipeline(vertx, shared, shared.foreignPages(), actions());
    server =
        vertx
            .createHttpServer(serverOptions(options).setStrictThreadMode(isAlone()))
            .connectionHandler(this::opened)
            .invalidRequestHandler(pipeline::refuseInvalid)
            .requestHandler(entry(pipeline));
    return streams.start().compose(listening -> server.listen(listenOn, options.host()));
  }

  @Override
  public Future<?> stop() {
    streams.stop();
    return Future.succeededFuture();
  }

  /** Whether there are no routes of an embedding program. */
  private boolean isAlone() {
    return shared.services().routes() == null;
  }

  /** The router, on which the routes of an embedding program come before the node's own. */
  private Handler<HttpServerRequest> entry(RequestPipeline pipeline) {
    if (isAlone()) {
      return pipeline::handle;
    }
    Router router = Router.router(vertx);
    router.route().handler(EmbeddedPages::confine);
    shared.services().routes().accept(router);
    router.route().last().handler(context -> pipeline.handle(EmbeddedPages.release(context)));
    return request -> {
      String path = request.path();
      if (path != null && path.startsWith("/") && !pipeline.mustAnswer(request)) {
        router.handle(request);
      } else {
        // For example the path "*". The router would answer without the node's headers and limits.
        pipeline.handle(request);
      }
    };
  }

  int port() {
    return server.actualPort();
  }

  private Map<Endpoint, Consumer<HttpCall>> actions() {
    HttpServices services = shared.services();
    int inFlight = HttpLimits.share(options.limits().inFlight(), options.instances());
    // A call has at most one query at a time, but a batch of ops has many records.
    ReaderClient reader = new ReaderClient(vertx, services.addresses(), 2 * inFlight);
    WriterClient writer =
        new WriterClient(
            vertx, services.addresses(), Source.LOCAL, inFlight + 10 * OpsBody.MAX_OPS);
    WriterClient undoing =
        new WriterClient(vertx, services.addresses(), Source.UNDO, 10 * OpsBody.MAX_OPS);
    NetworkClient network = new NetworkClient(vertx, services.addresses(), System::nanoTime);
    Authenticator authenticator = new Authenticator(shared);
    ReplayWaiter replays = new ReplayWaiter(vertx, inFlight / 4);
    RecordSubmitter submitter = new RecordSubmitter(authenticator, writer, reader, replays);
    GroupKindCache kinds = new GroupKindCache(authenticator, reader);

    Map<Endpoint, Consumer<HttpCall>> actions = new EnumMap<>(Endpoint.class);
    new MessagesApi(authenticator, reader, submitter, kinds).addTo(actions);
    new GroupsApi(authenticator, reader, submitter, kinds).addTo(actions);
    new OpsApi(vertx, authenticator, writer, undoing, submitter, replays, services.clock())
        .addTo(actions);
    new RecordsApi(authenticator, reader).addTo(actions);
    ClientIp clientIp = new ClientIp(options.trustForwardedFor());
    new EventsApi(authenticator, clientIp, streams).addTo(actions);
    new UsersApi(authenticator, reader, network, submitter).addTo(actions);
    new PushApi(shared, authenticator).addTo(actions);
    new NodeApi(shared, authenticator, network, reader).addTo(actions);
    OperatorAccess access =
        new OperatorAccess(authenticator, shared.operators(), shared.repeats(), services.clock());
    new OperatorApi(vertx, shared, authenticator, access).addTo(actions);
    new OperatorPeersApi(vertx, services, access).addTo(actions);
    new PagesApi(vertx, shared.pages(), options.isLocal() && !options.host().equals("::1"))
        .addTo(actions);
    new OperationsApi(vertx, shared, reader, network).addToPublicPort(actions);
    return actions;
  }

  private void opened(HttpConnection connection) {
    RequestTimeoutHandler timeout =
        ConnectionSettings.apply(connection, options.limits(), shared.metrics());
    connections.opened(connection, ClientIp.of(connection.remoteAddress()), timeout);
  }

  static HttpServerOptions serverOptions(HttpOptions options) {
    HttpLimits limits = options.limits();
    HttpServerOptions server = new HttpServerOptions();
    server.setAcceptBacklog(limits.backlog()).setTcpNoDelay(true);
    server.setTcpUserTimeout(UNACKNOWLEDGED_MS);
    server.setIdleTimeout((int) limits.idle().toMillis()).setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
    server.setMaxHeaderSize(limits.headerBytes()).setMaxInitialLineLength(limits.uriBytes());
    // Only HTTP/1.1: floods of reset streams are an attack on HTTP/2.
    server.setHttp2ClearTextEnabled(false);
    // Otherwise each connection has a queue of 5 KiB for what other threads write.
    server.setStrictThreadMode(true);
    // Otherwise each connection gets a compression handler, which closes the connection if the
    // client pipelines many requests.
    server.setPerMessageWebSocketCompressionSupported(false);
    server.setPerFrameWebSocketCompressionSupported(false);
    return server;
  }
}

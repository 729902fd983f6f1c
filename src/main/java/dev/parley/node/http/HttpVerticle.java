package dev.parley.node.http;

import dev.parley.base.netty.Channels;
import dev.parley.base.netty.PortUnavailableException;
import dev.parley.node.http.events.EventStreams;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.ConnectionActivity;
import dev.parley.node.http.server.ConnectionSettings;
import dev.parley.node.http.server.EndpointRouter;
import dev.parley.node.http.server.Http2Limits;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.OpenConnections;
import dev.parley.node.http.server.OpenStreams;
import dev.parley.node.http.server.RequestPipeline;
import dev.parley.node.monitoring.LoopDelay;
import dev.parley.protocol.Access;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One event loop of the HTTP server. All instances share a port: [HttpService] deploys them.
final class HttpVerticle extends VerticleBase {

  /// The graceful shutdown timeout for in-flight requests, after the node has drained.
  private static final int LAST_REQUESTS_SECONDS = 10;

  private static final CharSequence HSTS = HttpHeaders.createOptimized("strict-transport-security");
  private static final CharSequence HALF_A_YEAR = HttpHeaders.createOptimized("max-age=15552000");

  private final ApiFactory factory;
  private final MeterRegistry meters;
  private final HttpOptions options;
  private final int instance;
  private final @Nullable SocketAddress listenOn;
  private final @Nullable SocketAddress secureOn;
  private OpenConnections connections;
  private EventStreams streams;
  private OpenStreams http2Streams;
  private @Nullable HttpServer server;
  private @Nullable HttpServer secureServer;

  /// @param listenOn the address for HTTP, which all instances share; null to disable it
  /// @param secureOn the same for HTTPS
  HttpVerticle(
      ApiFactory factory,
      HttpOptions options,
      MeterRegistry meters,
      int instance,
      @Nullable SocketAddress listenOn,
      @Nullable SocketAddress secureOn) {
    this.factory = factory;
    this.meters = meters;
    this.instance = instance;
    this.listenOn = listenOn;
    this.secureOn = secureOn;
    this.options = options;
  }

  @Override
  public Future<?> start() {
    LoopDelay.measure(vertx, instance, meters);
    HttpLimits limits = options.limits().dividedBy(options.instances());
    connections = new OpenConnections(limits.connections(), perIp(limits), factory.metrics());
    http2Streams = new OpenStreams(limits, factory.metrics());
    streams = factory.streams();
    RequestPipeline pipeline = factory.api(streams);
    Handler<HttpServerRequest> router =
        EndpointRouter.forServer(vertx, pipeline.endpoints(), pipeline::handle);
    return streams
        .start()
        .compose(_ -> listen(pipeline, router))
        .compose(_ -> listenWithTls(pipeline, router));
  }

  /// Returns the connection limit per IP address. At a private node it applies only to connections
  /// that no member has authenticated.
  private int perIp(HttpLimits limits) {
    if (options.trustForwardedFor()) {
      return limits.connections();
    }
    return options.access() == Access.PRIVATE
        ? Math.min(limits.connectionsPerIp(), Math.max(1, limits.connections() / 5))
        : limits.connectionsPerIp();
  }

  private Future<?> listen(RequestPipeline pipeline, Handler<HttpServerRequest> router) {
    if (listenOn == null) {
      return Future.succeededFuture();
    }
    server = create(ConnectionSettings.serverOptions(options.limits()), pipeline, router);
    return bind(server, options.host(), listenOn);
  }

  private Future<?> listenWithTls(RequestPipeline pipeline, Handler<HttpServerRequest> router) {
    if (secureOn == null) {
      return Future.succeededFuture();
    }
    Handler<HttpServerRequest> strict =
        request -> {
          request.response().putHeader(HSTS, HALF_A_YEAR);
          router.handle(request);
        };
    HttpServerOptions secure =
        factory.tls().secure(ConnectionSettings.serverOptions(options.limits()));
    secureServer = create(secure, pipeline, options.https().isStrict() ? strict : router);
    return bind(secureServer, options.https().host(), secureOn)
        .andThen(_ -> factory.setHttpsPort(httpsPort()));
  }

  private Future<HttpServer> bind(HttpServer unbound, String host, SocketAddress address) {
    // Vert.x marks a shared random port by a negative number.
    int port = Math.max(address.port(), 0);
    return unbound
        .listen(address)
        .recover(failure -> PortUnavailableException.diagnose(vertx, host, port, failure));
  }

  private HttpServer create(
      HttpServerOptions with, RequestPipeline pipeline, Handler<HttpServerRequest> router) {
    return vertx
        .createHttpServer(with)
        .connectionHandler(this::opened)
        .invalidRequestHandler(pipeline::refuseInvalid)
        .requestHandler(router);
  }

  @Override
  public Future<?> stop() {
    streams.stop();
    return drainConnections().eventually(this::awaitBlockingTasks);
  }

  /// Waits for the context's ordered blocking tasks, which could not complete on a closed event
  /// loop.
  private Future<Void> awaitBlockingTasks() {
    return context.executeBlocking(() -> null);
  }

  private Future<?> drainConnections() {
    if (options.pool().drain().isZero()) {
      return Future.succeededFuture();
    }
    // Graceful shutdown closes idle connections immediately, and the others after their response.
    return Future.join(
        Stream.of(server, secureServer)
            .filter(Objects::nonNull)
            .map(open -> open.shutdown(LAST_REQUESTS_SECONDS, TimeUnit.SECONDS))
            .toList());
  }

  int port() {
    return server == null ? -1 : server.actualPort();
  }

  int httpsPort() {
    return secureServer == null ? -1 : secureServer.actualPort();
  }

  private void opened(HttpConnection connection) {
    if (connection.isSsl()) {
      factory.tls().opened(connection);
    }
    ConnectionActivity activity =
        Channels.isHttp2(connection)
            ? Http2Limits.watch(connection, options.limits(), http2Streams)
            : ConnectionSettings.apply(connection, options.limits(), factory.metrics());
    connections.opened(connection, ClientIp.of(connection.remoteAddress()), activity);
  }
}

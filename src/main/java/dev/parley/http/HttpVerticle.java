package dev.parley.http;

import dev.parley.http.events.EventStreams;
import dev.parley.http.monitor.LoopDelay;
import dev.parley.http.server.ClientIp;
import dev.parley.http.server.ConnectionSettings;
import dev.parley.http.server.EndpointRouter;
import dev.parley.http.server.HttpLimits;
import dev.parley.http.server.OpenConnections;
import dev.parley.http.server.RequestPipeline;
import dev.parley.http.server.RequestTimeoutHandler;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.util.concurrent.TimeUnit;

/**
 * One event loop of the HTTP server. All instances share a port: {@link HttpService} deploys them.
 */
final class HttpVerticle extends VerticleBase {

  /** TCP user timeout: a client that has lost its network is disconnected after this time. */
  private static final int UNACKNOWLEDGED_MS = 60_000;

  private final ApiFactory factory;
  private final MeterRegistry meters;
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
  HttpVerticle(
      ApiFactory factory, HttpOptions options, MeterRegistry meters, int instance, int listenOn) {
    this.factory = factory;
    this.meters = meters;
    this.instance = instance;
    this.listenOn = listenOn;
    this.options = options;
  }

  @Override
  public Future<?> start() {
    LoopDelay.measure(vertx, instance, meters);
    HttpLimits limits = options.limits().dividedBy(options.instances());
    int perIp = options.trustForwardedFor() ? limits.connections() : limits.connectionsPerIp();
    connections = new OpenConnections(limits.connections(), perIp, factory.metrics());
    streams = factory.streams();
    RequestPipeline pipeline = factory.api(streams);
    server =
        vertx
            .createHttpServer(serverOptions(options))
            .connectionHandler(this::opened)
            .invalidRequestHandler(pipeline::refuseInvalid)
            .requestHandler(
                EndpointRouter.forServer(vertx, pipeline.endpoints(), pipeline::handle));
    return streams.start().compose(listening -> server.listen(listenOn, options.host()));
  }

  @Override
  public Future<?> stop() {
    streams.stop();
    return Future.succeededFuture();
  }

  int port() {
    return server.actualPort();
  }

  private void opened(HttpConnection connection) {
    RequestTimeoutHandler timeout =
        ConnectionSettings.apply(connection, options.limits(), factory.metrics());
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

package dev.parley.node.http;

import static java.util.Objects.requireNonNull;

import dev.parley.base.netty.ExclusiveAddress;
import dev.parley.node.http.server.ConnectionSettings;
import dev.parley.node.http.server.EndpointRouter;
import dev.parley.node.http.server.RequestPipeline;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;

/// Serves the metrics and the probes on a port of their own.
final class MonitoringVerticle extends VerticleBase {

  private final ApiFactory factory;
  private final HttpOptions options;
  private HttpServer server;

  MonitoringVerticle(ApiFactory factory, HttpOptions options) {
    this.factory = factory;
    this.options = options;
  }

  @Override
  public Future<?> start() {
    RequestPipeline pipeline = factory.monitoring();
    server =
        vertx
            .createHttpServer(ConnectionSettings.serverOptions(options.limits()))
            .connectionHandler(connection ->
                ConnectionSettings.apply(connection, options.limits(), factory.metrics()))
            .invalidRequestHandler(pipeline::refuseInvalid)
            .requestHandler(
                EndpointRouter.forServer(vertx, pipeline.endpoints(), pipeline::handle));
    HttpOptions.OperationsListener address = requireNonNull(options.operations());
    return ExclusiveAddress.listen(vertx, server, address.host(), address.port());
  }

  int port() {
    return server.actualPort();
  }
}

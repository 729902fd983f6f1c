package dev.parley.http;

import dev.parley.bus.NetworkClient;
import dev.parley.bus.ReaderClient;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;

/** Serves the metrics and the probes on a port of their own. */
final class OperationsVerticle extends VerticleBase {

  private static final int MAX_QUERIES = 100;

  private final HttpShared shared;
  private HttpServer server;

  OperationsVerticle(HttpShared shared) {
    this.shared = shared;
  }

  @Override
  public Future<?> start() {
    HttpOptions options = shared.services().options();
    Map<Endpoint, Consumer<HttpCall>> actions = new EnumMap<>(Endpoint.class);
    ReaderClient reader = new ReaderClient(vertx, shared.services().addresses(), MAX_QUERIES);
    NetworkClient network =
        new NetworkClient(vertx, shared.services().addresses(), System::nanoTime);
    new OperationsApi(vertx, shared, reader, network).addTo(actions);
    ForeignPages foreignPages = shared.foreignPages().forOperations(options);
    RequestPipeline pipeline = new RequestPipeline(vertx, shared, foreignPages, actions);
    server =
        vertx
            .createHttpServer(HttpVerticle.serverOptions(options))
            .connectionHandler(
                connection ->
                    ConnectionSettings.apply(connection, options.limits(), shared.metrics()))
            .invalidRequestHandler(pipeline::refuseInvalid)
            .requestHandler(pipeline::handle);
    return server.listen(options.operations().port(), options.operations().host());
  }

  int port() {
    return server.actualPort();
  }
}

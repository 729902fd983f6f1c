package dev.parley.node.site;

import static java.util.Objects.requireNonNull;

import dev.parley.base.netty.PortUnavailableException;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.Endpoint.Access;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.ConnectionSettings;
import dev.parley.node.http.server.Cors;
import dev.parley.node.http.server.EndpointRouter;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.HttpExchange;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.server.MissingStoreLog;
import dev.parley.node.http.server.OpenConnections;
import dev.parley.node.http.server.OriginCheck;
import dev.parley.node.http.server.ResponseWriter;
import dev.parley.node.http.server.RoutedRequest;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Serves the web client of this jar to the browsers of this machine, and proxies the API to a
/// remote node. Nothing that the node sends can become a page or a script here.
public final class WebClientVerticle extends VerticleBase {

  private static final String HOST = "127.0.0.1";
  private static final int CONNECTIONS = 100;
  private static final byte[] NO_BODY = new byte[0];

  private final MissingStoreLog missingStore = new MissingStoreLog();
  private final URI node;
  private final HttpOptions options;
  private final Cors cors = new Cors(List.of(), _ -> false, _ -> true);
  private final HttpMetrics metrics;
  private final Map<Endpoint, Consumer<HttpCall>> pages = new EnumMap<>(Endpoint.class);
  private OriginCheck originCheck;
  private ResponseWriter responses;
  private ApiProxy api;
  private HttpServer server;

  /// @param node the address of the node, which may have a path
  /// @param port 0 for a free one
  public WebClientVerticle(URI node, int port) {
    this.node = node;
    this.options = HttpOptions.defaults().listenOn(HOST, port);
    this.metrics = new HttpMetrics(new CompositeMeterRegistry(), options.limits().memoryBytes());
  }

  @Override
  public Future<?> start() {
    String pageCode = UUID.randomUUID().toString();
    originCheck = new OriginCheck(_ -> true, cors, pageCode);
    responses = new ResponseWriter(vertx, cors, options.limits(), InstantSource.system());
    api = new ApiProxy(vertx, node, CONNECTIONS);
    OpenConnections connections = new OpenConnections(CONNECTIONS, CONNECTIONS, metrics);
    List<Endpoint> served =
        Stream.of(Endpoint.values()).filter(one -> !one.isOperations()).toList();
    server =
        vertx
            .createHttpServer(ConnectionSettings.serverOptions(options.limits()))
            .connectionHandler(connection -> opened(connections, connection))
            .requestHandler(EndpointRouter.forServer(vertx, served, this::handle));
    new PagesApi(vertx, Pages.selfHosted(pageCode), true, null).addTo(pages);
    return server
        .listen(options.port(), HOST)
        .recover(
            failure -> PortUnavailableException.diagnose(vertx, HOST, options.port(), failure));
  }

  @Override
  public Future<?> stop() {
    return api.close();
  }

  /// Returns the web client's URL.
  public URI page() {
    return URI.create("http://" + HOST + ":" + server.actualPort() + "/");
  }

  private void opened(OpenConnections connections, HttpConnection connection) {
    connections.opened(
        connection,
        ClientIp.of(connection.remoteAddress()),
        ConnectionSettings.apply(connection, options.limits(), metrics));
  }

  private void handle(RoutedRequest routed) {
    HttpExchange exchange = new HttpExchange(routed, responses, metrics, missingStore);
    exchange.run(() -> answer(exchange, routed));
  }

  private void answer(HttpExchange exchange, RoutedRequest routed) {
    HttpServerRequest request = exchange.request();
    Endpoint endpoint = routed.endpoint();
    originCheck.requireAllowed(request, endpoint);
    if (Cors.isPreflight(request)) {
      Cors.answerPreflight(exchange.response());
      exchange.end(204, null);
    } else if (routed.error() != null) {
      throw routed.error();
    } else if (endpoint == null) {
      throw HttpError.because(ErrorCode.NOT_FOUND, "there is no such path");
    } else if (endpoint.access() == Access.PAGE) {
      HttpCall call = new HttpCall(exchange, endpoint, routed.parameter(), NO_BODY);
      requireNonNull(pages.get(endpoint)).accept(call);
    } else {
      api.forward(exchange);
    }
  }
}

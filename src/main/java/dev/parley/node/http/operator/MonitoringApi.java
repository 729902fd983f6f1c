package dev.parley.node.http.operator;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.Cors;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.monitoring.StoreWarnings;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Endpoints for monitoring: health and metrics.
public final class MonitoringApi {

  private static final int MAX_FILE_QUERIES = 100;

  private final Vertx vertx;
  private final NodeDescription node;
  private final MetricsScraper scraper;
  private final ReaderClient reader;
  private final P2pClient network;
  private final FilesClient files;
  private final BooleanSupplier serves;

  /// @param serves whether the node is ready for client traffic
  public MonitoringApi(
      Vertx vertx,
      NodeDescription node,
      MetricsScraper scraper,
      ReaderClient reader,
      P2pClient network,
      BooleanSupplier serves) {
    this.vertx = vertx;
    this.node = node;
    this.scraper = scraper;
    this.reader = reader;
    this.network = network;
    this.files = new FilesClient(vertx, node.addresses(), MAX_FILE_QUERIES);
    this.serves = serves;
  }

  /// Adds the endpoints to the listener that the operator has opened for monitoring.
  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(Endpoint.LIVE, MonitoringApi::live);
    actions.put(Endpoint.READY, call -> ready(call, true, true));
    actions.put(Endpoint.METRICS, this::metrics);
  }

  /// The API's port has no metrics: a node cannot tell whether a proxy publishes this port.
  ///
  /// @param isPrivate whether only a signed request gets more than UP or DOWN
  public void addToPublicPort(Handlers handlers, boolean isPrivate, boolean showPeers) {
    handlers.onRequest(Endpoint.READY, call -> ready(call, true, showPeers));
    Map<Endpoint, Consumer<HttpCall>> actions = handlers.anonymous();
    actions.put(Endpoint.LIVE, MonitoringApi::live);
    actions.put(Endpoint.READY, call -> ready(call, !isPrivate, showPeers));
    actions.put(
        Endpoint.METRICS,
        _ -> {
          throw HttpError.because(
              ErrorCode.NOT_FOUND, "metrics are served only at the address in http.metrics_listen");
        });
  }

  private static void live(HttpCall call) {
    call.answer(200, status(true).end());
  }

  /// Serves the readiness probe. Without a load balancer, a node is ready even while it catches up.
  private void ready(HttpCall call, boolean withDetails, boolean withPeers) {
    Future<NetworkState> networkState = network.state();
    reader
        .stats()
        .onComplete(answer -> {
          // An overloaded node stays ready, or a flood could remove all nodes from the load
          // balancer.
          boolean works =
              answer.succeeded()
                  ? answer.result().writable()
                  : Refusal.of(answer.cause()) == Refusal.OVERLOADED;
          boolean up = works && serves.getAsBoolean();
          List<Warning> warnings = answer.succeeded() ? answer.result().warnings() : List.of();
          call.then(
              networkState,
              state ->
                  call.answer(
                      up ? 200 : 503,
                      withDetails ? ready(up, warnings, state, withPeers) : status(up).end()));
        });
  }

  private JsonWriter ready(
      boolean up, List<Warning> warnings, NetworkState state, boolean withPeers) {
    JsonWriter ready = status(up).field("catching_up", state.catchingUp());
    StoreWarnings.write(ready.name("warnings"), warnings, state, withPeers);
    Map<String, Integer> listening = node.listening();
    if (!listening.isEmpty()) {
      ready.name("listening").object();
      listening.forEach((server, port) -> ready.name(server).number(port));
      ready.end();
    }
    return ready.end();
  }

  private static JsonWriter status(boolean up) {
    return new JsonWriter(64).object().field("status", up ? "UP" : "DOWN");
  }

  private void metrics(HttpCall call) {
    Future<NetworkState> networkState = network.state();
    Future<StoreStats> stats = reader.stats().otherwise(HttpMetrics.NO_STORE);
    Future<StoreCondition> condition = reader.condition().otherwise(StoreCondition.UNKNOWN);
    Future<FileStats> ofFiles = files.stats().otherwise(FileStats.NONE);
    Future<RecoveryState> recovery = reader.recovery().otherwiseEmpty();
    Future<String> text =
        Future.all(stats, condition, recovery, networkState, ofFiles)
            .compose(_ ->
                vertx.executeBlocking(() ->
                    scraper.scrape(
                        stats.result(),
                        ofFiles.result(),
                        condition.result(),
                        recovery.result(),
                        networkState.result())));
    call.then(text, scraped -> send(call, scraped));
  }

  private static void send(HttpCall call, String text) {
    call.response().putHeader(HttpHeaders.CONTENT_TYPE, MetricsScraper.CONTENT_TYPE);
    call.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
    Cors.forbid(call.response());
    call.end(200, Buffer.buffer(text));
  }
}

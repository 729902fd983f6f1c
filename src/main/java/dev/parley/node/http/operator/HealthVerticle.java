package dev.parley.node.http.operator;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.monitoring.ApiState;
import dev.parley.node.monitoring.HealthMonitor;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.monitoring.Observation;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the node's health every ten seconds, and reports its problems to operators.
public final class HealthVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(HealthVerticle.class);

  /// The event bus request for the health overview as JSON.
  static final String OVERVIEW = "overview";

  /// The event bus request for the diagnostic text of a bug report.
  static final String REPORT = "report";

  static final DeliveryOptions LOCAL = new DeliveryOptions().setLocalOnly(true);

  /// A failure code that is not the ordinal of a refusal, so the failure is logged as a bug.
  private static final int NO_REFUSAL = -1;

  private static final long PERIOD_MS = 10_000;
  private static final long FRESH_MS = 1_000;
  private static final long TIMEOUT_MS = 2_000;
  private static final int MAX_QUERIES = 10;

  private final NodeDescription node;
  private final InstantSource clock;
  private final HttpMetrics metrics;
  private final Supplier<ApiState> api;
  private final MetricsScraper scraper;
  private final LogLevel log;
  private final Certificates certificates;
  private final HealthMonitor monitor;
  private final long startedMs;
  private ReaderClient reader;
  private FilesClient files;
  private P2pClient network;
  private Future<?> metricsUpdate = Future.succeededFuture();
  private boolean stopped;
  private Future<HealthMonitor> refreshing = Future.succeededFuture();

  public HealthVerticle(
      NodeDescription node,
      InstantSource clock,
      HealthMonitor monitor,
      HttpMetrics metrics,
      Supplier<ApiState> api,
      MetricsScraper scraper,
      LogLevel log,
      Certificates certificates) {
    this.node = node;
    this.clock = clock;
    this.monitor = monitor;
    this.metrics = metrics;
    this.api = api;
    this.scraper = scraper;
    this.log = log;
    this.certificates = certificates;
    this.startedMs = clock.millis();
  }

  @Override
  public Future<?> start() {
    reader = new ReaderClient(vertx, node.addresses(), MAX_QUERIES);
    files = new FilesClient(vertx, node.addresses(), MAX_QUERIES);
    network = new P2pClient(vertx, node.addresses(), System::nanoTime);
    vertx.setPeriodic(
        PERIOD_MS,
        _ ->
            refresh()
                .onComplete(
                    seen -> updateMetrics(seen.now()),
                    failure -> LOG.error("cannot check the node's health", failure)));
    return vertx
        .eventBus()
        .<String>localConsumer(node.addresses().health())
        .handler(this::answer)
        .completion();
  }

  private void updateMetrics(Observation now) {
    if (!stopped) {
      metricsUpdate = vertx.executeBlocking(Executors.callable(() -> scraper.update(now)));
    }
  }

  /// Waits for the worker, which could not deliver its result to a closed event loop.
  @Override
  public Future<?> stop() {
    stopped = true;
    return metricsUpdate.otherwiseEmpty();
  }

  private void answer(Message<String> question) {
    latest()
        .compose(seen -> question.body().equals(REPORT) ? report(seen) : overview(seen))
        .onComplete(question::reply, failure -> question.fail(NO_REFUSAL, failure.toString()));
  }

  private Future<Buffer> overview(HealthMonitor seen) {
    byte[] json = new OperatorJson(node, log, seen, certificates, startedMs).write().toBytes();
    return Future.succeededFuture(Buffer.buffer(json));
  }

  private Future<Buffer> report(HealthMonitor seen) {
    OperatorReport report = new OperatorReport(node.version(), seen, startedMs);
    Observation now = seen.now();
    return vertx.executeBlocking(() ->
        Buffer.buffer(
            report.with(
                scraper.scrape(
                    now.store(), now.files(), now.condition(), now.recovery(), now.network()))));
  }

  /// The latest health state, refreshed if it is older than a second.
  private Future<HealthMonitor> latest() {
    boolean fresh = monitor.now() != null && clock.millis() - monitor.now().nowMs() < FRESH_MS;
    return fresh ? Future.succeededFuture(monitor) : refresh();
  }

  private NetworkState lastNetwork() {
    return monitor.now() == null ? NetworkState.ALONE : monitor.now().network();
  }

  private Future<HealthMonitor> refresh() {
    if (!refreshing.isComplete()) {
      return refreshing;
    }
    Future<NetworkState> peers = network.currentState(TIMEOUT_MS).otherwise((NetworkState) null);
    Future<StoreStats> stats =
        reader.stats().timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS).otherwise((StoreStats) null);
    Future<StoreCondition> condition =
        reader
            .condition()
            .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
            .otherwise(StoreCondition.UNKNOWN);
    Future<FileStats> ofFiles =
        files.stats().timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS).otherwise(FileStats.NONE);
    Future<RecoveryState> recovery =
        reader.recovery().timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS).otherwiseEmpty();
    refreshing =
        Future.all(peers, stats, ofFiles, condition, recovery)
            .map(_ -> {
              monitor.observe(
                  new Observation(
                      clock.millis(),
                      stats.result(),
                      ofFiles.result(),
                      condition.result(),
                      recovery.result(),
                      peers.result() == null ? lastNetwork() : peers.result(),
                      peers.result() != null,
                      metrics.incidents(),
                      api.get()));
              metrics.problems(monitor.problems());
              return monitor;
            });
    return refreshing;
  }
}

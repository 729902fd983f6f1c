package dev.parley.node.http.operator;

import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.monitoring.FileMetrics;
import dev.parley.node.monitoring.NetworkMetrics;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.monitoring.Observation;
import dev.parley.node.monitoring.RecoveryMetrics;
import dev.parley.node.monitoring.RecoveryReadiness;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/// Writes all metrics of a node as text for Prometheus.
public final class MetricsScraper {

  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry;
  private final HttpMetrics http;
  private final NetworkMetrics network;
  private final FileMetrics files;
  private final RecoveryMetrics recoveryChecks;
  private final NodeDescription node;
  private final InstantSource clock;

  public MetricsScraper(
      PrometheusMeterRegistry registry,
      HttpMetrics http,
      NodeDescription node,
      InstantSource clock) {
    this.node = node;
    this.clock = clock;
    this.recoveryChecks = new RecoveryMetrics(registry);
    this.registry = registry;
    this.http = http;
    this.network = new NetworkMetrics(registry, clock);
    this.files = new FileMetrics(registry);
  }

  /// Renders all metrics in the Prometheus text format. Call it on a worker thread.
  ///
  /// @param stats null if the store does not respond
  /// @param recovery null if the store does not respond
  public synchronized String scrape(
      @Nullable StoreStats stats,
      FileStats ofFiles,
      StoreCondition condition,
      @Nullable RecoveryState recovery,
      NetworkState state) {
    update(stats, ofFiles, condition, recovery, state);
    return registry.scrape(CONTENT_TYPE);
  }

  /// Refreshes the gauges without a scrape, for a host's registry. Call it on a worker thread.
  public synchronized void update(Observation now) {
    update(now.store(), now.files(), now.condition(), now.recovery(), now.network());
  }

  private void update(
      @Nullable StoreStats stats,
      FileStats ofFiles,
      StoreCondition condition,
      @Nullable RecoveryState recovery,
      NetworkState state) {
    http.store(stats == null ? HttpMetrics.NO_STORE : stats, condition);
    http.network(state.discovery().warnings());
    files.update(ofFiles);
    network.update(state);
    recoveryChecks.update(recovery, RecoveryReadiness.facts(node, recovery, state, clock.millis()));
  }
}

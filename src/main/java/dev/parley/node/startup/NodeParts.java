package dev.parley.node.startup;

import dev.parley.node.config.HttpsSettings;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.db.OpenFiles;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires the parts of a node together. A part whose role the process does not have starts nothing.
public record NodeParts(
    NodeOptions options,
    KeyPart key,
    MetricsPart metrics,
    StorePart store,
    CommittedStreamsPart streams,
    P2pPart p2p,
    ExtensionsPart extensions,
    HttpPart http,
    AnnouncementPart announcement) {

  private static final Logger LOG = LoggerFactory.getLogger(NodeParts.class);

  public static NodeParts of(Vertx vertx, NodeOptions given) {
    NodeOptions options =
        new ClientCapacity(OpenFiles.limit(), Runtime.getRuntime().maxMemory(), LOG::warn)
            .fit(HttpsSettings.followDomain(given));
    PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    KeyPart key = new KeyPart(vertx, options);
    StorePart store = new StorePart(vertx, options, key);
    P2pPart p2p = new P2pPart(vertx, options, key, store);
    ExtensionsPart extensions = new ExtensionsPart(vertx, options, key, meters);
    HttpPart http = new HttpPart(vertx, options, key, store, p2p, extensions, meters);
    return new NodeParts(
        options,
        key,
        new MetricsPart(meters, options.meterRegistry(), key),
        store,
        new CommittedStreamsPart(vertx, key),
        p2p,
        extensions,
        http,
        new AnnouncementPart(vertx, options, store, p2p, http));
  }

  /// Returns the parts in startup order. Shutdown reverses it, so input stops before the writer is
  /// drained.
  public List<NodePart> inStartOrder() {
    return List.of(key, metrics, store, streams, p2p, extensions, http, announcement);
  }
}

package dev.parley.node.startup;

import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.Discovery;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.NetworkState.Gossip;
import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.node.bus.network.NetworkState.Sync;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.api.ReplicationMetrics;
import dev.parley.node.http.events.StreamMetrics;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.tls.CertificateMetrics;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.monitoring.LoopDelay;
import dev.parley.node.monitoring.NetworkMetrics;
import dev.parley.node.monitoring.RecoveryMetrics;
import dev.parley.node.pool.PoolOptions;
import dev.parley.node.push.PushMetrics;
import dev.parley.node.push.PushOptions;
import dev.parley.node.push.WebPush;
import dev.parley.node.site.GeneratedSection;
import dev.parley.protocol.records.Domain;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The documentation table of all metrics, with descriptions and labels. It is built by scraping
/// the metrics of a dummy node with one peer.
public final class MetricsSection implements GeneratedSection {

  private static final Pattern HELP = Pattern.compile("# HELP (\\S+) (.*)");
  private static final Pattern LABEL = Pattern.compile("([a-z]+)=\"([^\"]*)\"");

  /// The maximum number of label values to list. Labels with more are documented on their own
  /// pages.
  private static final int LISTED_VALUES = 4;

  private final StringBuilder markdown =
      new StringBuilder("| metric | what it is | labels |\n|---|---|---|\n");
  private final Map<String, Set<String>> labels = new TreeMap<>();

  @Override
  public String name() {
    return "metrics";
  }

  @Override
  public String markdown() {
    String row = null;
    for (String line : scrape().lines().toList()) {
      Matcher help = HELP.matcher(line);
      if (help.matches()) {
        end(row);
        row = String.format(Locale.ROOT, "| `%s` | %s | ", help.group(1), help.group(2));
      } else if (!line.startsWith("#")) {
        LABEL
            .matcher(line)
            .results()
            .filter(label -> !label.group(1).equals("le"))
            .forEach(label ->
                labels
                    .computeIfAbsent(label.group(1), _ -> new LinkedHashSet<>())
                    .add(label.group(2)));
      }
    }
    end(row);
    return markdown.toString();
  }

  private void end(@Nullable String row) {
    if (row == null) {
      return;
    }
    markdown.append(row);
    labels.forEach((label, values) -> {
      markdown.append('`').append(label).append("` ");
      if (values.size() > 1 && values.size() <= LISTED_VALUES) {
        markdown.append("(").append(String.join(", ", values)).append(") ");
      }
    });
    markdown.append("|\n");
    labels.clear();
  }

  private static String scrape() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    HttpOptions options = HttpOptions.defaults();
    HttpMetrics http = new HttpMetrics(registry, 0);
    CertificateMetrics.register(registry, new Certificates(), InstantSource.system());
    http.answered(Endpoint.NODE, 200, 0);
    new StreamMetrics(
        registry,
        new StreamQuota(options.streams(), options.limits().connections(), System::nanoTime));
    new ReplicationMetrics(registry);
    new RecoveryMetrics(registry);
    new NetworkMetrics(registry, InstantSource.system()).update(withOnePeer());
    new PushMetrics(registry, WebPush.load(PushOptions.DEFAULT, PoolOptions.NONE).subscriptions());
    LoopDelay.register(0, registry);
    String scraped = registry.scrape();
    registry.close();
    return scraped;
  }

  private static NetworkState withOnePeer() {
    List<DomainState> equal =
        List.of(Domain.values()).stream()
            .map(domain -> new DomainState(domain.kind(), 1, 0, 0))
            .toList();
    Peer peer = new Peer("", "", 0, true, "", 0, null, 0, List.of(), 0, equal, "");
    return new NetworkState(
        List.of(),
        false,
        List.of(peer),
        List.of(),
        Gossip.NONE,
        Sync.NONE,
        Discovery.NONE,
        NetworkState.Files.NONE,
        NetworkState.Received.NONE);
  }
}

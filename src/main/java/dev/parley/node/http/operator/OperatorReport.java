package dev.parley.node.http.operator;

import dev.parley.node.monitoring.HealthMonitor;
import dev.parley.node.monitoring.PeerView;
import dev.parley.node.monitoring.Problem;
import dev.parley.protocol.records.Domain;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A text for a bug report: the problems, the peers and the metrics. It is anonymized: users,
/// peers, addresses and directories are replaced.
final class OperatorReport {

  private static final Pattern USER = Pattern.compile("0x[0-9a-fA-F]{8,}");
  private static final Pattern PEER =
      Pattern.compile("\\b(16Uiu2|12D3Koo|Qm)[1-9A-HJ-NP-Za-km-z]{8,}");
  private static final Pattern PATH = Pattern.compile("(?<![\\w/])/[\\w.:%@-]+(/[\\w.:%@-]+)+");
  private static final Pattern IP =
      Pattern.compile("\\b\\d{1,3}(\\.\\d{1,3}){3}\\b|\\b[0-9a-fA-F]{1,4}(:[0-9a-fA-F]{0,4}){3,7}");

  private final Map<String, String> peers = new LinkedHashMap<>();
  private final StringBuilder text = new StringBuilder(16_384);

  /// Collects everything except the metrics.
  OperatorReport(String version, HealthMonitor seen, long startedMs) {
    long now = seen.now().nowMs();
    line("Parley " + version + ", Java " + Runtime.version());
    line(System.getProperty("os.name") + " " + System.getProperty("os.arch"));
    line(Runtime.getRuntime().availableProcessors() + " processors");
    line("running for " + Duration.ofMillis(now - startedMs).toMinutes() + " minutes");
    line("");
    line(seen.summary());
    for (Problem problem : seen.problems()) {
      line(
          String.format(
              Locale.ROOT,
              "%s since %s: %s",
              problem.code(),
              Instant.ofEpochMilli(problem.sinceMs()),
              problem.reason()));
    }
    line("");
    seen.peers().forEach(this::peer);
    line("");
    if (seen.now().store() != null) {
      for (Domain domain : Domain.values()) {
        line(domain.kind() + " records: " + seen.now().store().records().get(domain.ordinal()));
      }
      line("");
    }
  }

  private void peer(PeerView view) {
    line(
        String.format(
            Locale.ROOT,
            "%s: %s, %s, %s, %d ms, %s",
            view.peer().id(),
            view.state(),
            view.peer().outbound() ? "outbound" : "inbound",
            view.peer().agent(),
            view.peer().roundTripMs(),
            view.peer().lastSession()));
  }

  private void line(String line) {
    text.append(line).append('\n');
  }

  /// Adds the metrics that are not zero, and returns the whole text.
  String with(String metrics) {
    line(
        metrics
            .lines()
            .filter(line -> !line.startsWith("#") && !line.contains("_bucket{"))
            .filter(line -> !line.endsWith(" 0.0"))
            .collect(Collectors.joining("\n")));
    return anonymous(text.toString());
  }

  private String anonymous(String named) {
    String withoutUsers = USER.matcher(named).replaceAll("USER");
    String withoutPeers =
        PEER.matcher(withoutUsers)
            .replaceAll(
                peer -> peers.computeIfAbsent(peer.group(), _ -> "peer-" + (peers.size() + 1)));
    return IP.matcher(PATH.matcher(withoutPeers).replaceAll("PATH")).replaceAll("ADDRESS");
  }
}

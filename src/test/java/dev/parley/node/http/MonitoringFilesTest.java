package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.network.NetworkState.DomainState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every series that the dashboard and the alert rules ask for is one that a node has. Prometheus
/// itself tries the rules: `promtool test rules src/test/deployment/prometheus/alerts_test.yml`.
class MonitoringFilesTest {

  private static final Path ALERTS = Path.of("conf", "alerts.yml");
  private static final Path DASHBOARD = Path.of("conf", "grafana", "parley.json");

  private static final Pattern SELECTOR =
      Pattern.compile("\\b((?:parley|jvm|process)_\\w+)(?:\\{([^}]*)})?");
  private static final Pattern EXACT_LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  private static final Pattern RULE = Pattern.compile("alert: (\\w+)\\s+expr: (.+)");

  @TempDir private Path directory;

  @Test
  void a_node_has_all_series_of_the_dashboard_and_the_alert_rules() throws IOException {
    List<String> queries = new ArrayList<>(dashboard());
    assertThat(queries).hasSizeGreaterThan(30);
    rules().forEach(rule -> queries.add(rule.group(2)));
    try (HttpTestNode node = HttpTestNode.withStore(directory, HttpTestNode.optionsWithMetrics())) {
      DomainState behind = new DomainState("message", 1_000, 7, 3);
      node.network().says(FakeNetwork.state(false, FakeNetwork.peer("a", true, List.of(), behind)));
      HttpTestUser user = new HttpTestUser(node);
      user.send(user.address(), "hello");
      // Its time is a metric after the first one.
      System.gc();
      await()
          .untilAsserted(() -> {
            String metrics = node.metrics().body();
            assertThat(queries).allSatisfy(query -> assertThat(missing(query, metrics)).isEmpty());
          });
    }
  }

  @Test
  @Tag("slow")
  void a_problem_that_only_the_health_check_finds_sets_the_metric_of_warnings() {
    try (HttpTestNode node = HttpTestNode.withStore(directory, HttpTestNode.optionsWithMetrics())) {
      String series = "parley_warnings{code=\"peers_differ\"} ";
      assertThat(node.metrics().body()).contains(series + "0");

      DomainState behind = new DomainState("message", 1_000, 7, 3);
      node.network().says(FakeNetwork.state(false, FakeNetwork.peer("a", true, List.of(), behind)));

      await().untilAsserted(() -> assertThat(node.metrics().body()).contains(series + "1"));
    }
  }

  @Test
  void every_alert_rule_is_tested_and_documented() throws IOException {
    List<String> names = rules().stream().map(rule -> rule.group(1)).toList();
    assertThat(names).isNotEmpty().doesNotHaveDuplicates();
    String tried = Files.readString(Path.of("src/test/deployment/prometheus/alerts_test.yml"));
    String documented =
        Files.readString(Path.of("src", "main", "resources", "docs", "run", "monitoring.md"));
    assertThat(names)
        .allSatisfy(name -> assertThat(tried).contains("alertname: " + name + "\n"))
        .allSatisfy(name -> assertThat(documented).contains("`" + name + "`"));
  }

  private static List<Matcher> rules() throws IOException {
    List<Matcher> rules = new ArrayList<>();
    Matcher rule = RULE.matcher(Files.readString(ALERTS));
    while (rule.find()) {
      Matcher one = RULE.matcher(rule.group());
      one.find();
      rules.add(one);
    }
    return rules;
  }

  private static List<String> dashboard() throws IOException {
    return queries(new JsonObject(Files.readString(DASHBOARD)).getJsonArray("panels"));
  }

  private static List<String> queries(JsonArray panels) {
    List<String> queries = new ArrayList<>();
    for (int i = 0; i < panels.size(); i++) {
      JsonObject panel = panels.getJsonObject(i);
      JsonArray targets = panel.getJsonArray("targets", new JsonArray());
      for (int j = 0; j < targets.size(); j++) {
        queries.add(targets.getJsonObject(j).getString("expr"));
      }
      queries.addAll(queries(panel.getJsonArray("panels", new JsonArray())));
    }
    return queries;
  }

  /// The series of a query that the metrics lack.
  private static TreeSet<String> missing(String query, String metrics) {
    TreeSet<String> missing = new TreeSet<>();
    Matcher selector = SELECTOR.matcher(query);
    while (selector.find()) {
      String labels = selector.group(2) == null ? "" : selector.group(2);
      List<String> wanted =
          EXACT_LABEL.matcher(labels).results().map(label -> label.group()).toList();
      boolean found =
          metrics
              .lines()
              .filter(line -> line.matches(selector.group(1) + "[{ ].*"))
              .anyMatch(line -> wanted.stream().allMatch(line::contains));
      if (!found) {
        missing.add(selector.group());
      }
    }
    return missing;
  }
}

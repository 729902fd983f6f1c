package dev.parley.node.http;

import static dev.parley.node.http.FakeNetwork.id;
import static dev.parley.node.http.FakeNetwork.peers;
import static dev.parley.node.http.FakeNetwork.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.node.monitoring.NetworkMetrics;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Clients with made-up paths and peers with made-up ids cannot fill the metrics.
@Tag("slow")
class MetricLabelsAttackTest {

  private final FaultyStore store = new FaultyStore();

  @Test
  void invented_paths_and_methods_create_no_series() {
    try (HttpTestNode node = HttpTestNode.with(store, HttpTestNode.optionsWithMetrics())) {
      HttpTestUser mallory = new HttpTestUser(node);
      attack(node, mallory, 0);
      node.metrics();
      int before = series(node);
      attack(node, mallory, 200);

      assertThat(series(node)).isEqualTo(before);
      assertThat(node.metrics().body()).doesNotContain("invented").doesNotContain("0xfeed");
    }
  }

  @Test
  void peers_that_come_and_go_leave_no_series() {
    try (HttpTestNode node = HttpTestNode.with(store, HttpTestNode.options().withInstances(1))) {
      NetworkMetrics metrics = new NetworkMetrics(node.meters, InstantSource.system());
      metrics.update(state(false, peers(400, 0).toArray(Peer[]::new)));
      String before = node.meters.scrape();
      metrics.update(state(false, peers(400, 400).toArray(Peer[]::new)));
      String after = node.meters.scrape();

      assertThat(before.lines()).filteredOn(MetricLabelsAttackTest::isOfPeer).hasSize(4 * 50);
      assertThat(after.lines()).filteredOn(MetricLabelsAttackTest::isOfPeer).hasSize(4 * 50);
      assertThat(before).contains(id(1));
      assertThat(after).contains(id(401)).doesNotContain(id(1));
    }
  }

  private static boolean isOfPeer(String line) {
    return line.startsWith("parley_sync_equal_age_seconds{");
  }

  private static void attack(HttpTestNode node, HttpTestUser mallory, int from) {
    for (int i = from; i < from + 50; i++) {
      mallory.call("GET", "/invented" + i, null, Map.of());
      mallory.call("GET", "/dialogs/0xfeed" + i + "/messages", null, Map.of());
      mallory.call("GET", "/docs/start/invented" + i, null, Map.of());
      mallory.call("INVENTED" + i, "/node", null, Map.of());
      try (RawConnection connection = new RawConnection(node.port())) {
        connection.write("GET /node?invented" + i + " HTTP/1.1\r\nhost: invented\r\n\r\n");
        connection.readAnswer();
      }
    }
  }

  private static int series(HttpTestNode node) {
    // The JVM adds series of its own, such as after its first garbage collection.
    return (int) node.metrics().body().lines().filter(line -> line.startsWith("parley_")).count();
  }
}

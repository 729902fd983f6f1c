package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.sync.RangeDigest;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `stats --node` and `doctor`, on real nodes that do not meet.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class RunningNodesTest {

  @TempDir private Path directory;

  private TestNetwork network;
  private Parley ann;
  private Parley bob;

  @BeforeEach
  void start(Vertx vertx) {
    network = TestNetwork.empty(vertx, directory);
    ann = network.start("ann");
    bob = network.start("bob");
  }

  @AfterEach
  void stop() {
    network.close();
  }

  @Test
  void stats_show_a_node_and_its_addresses() {
    Result result = new InProcessCli().run("stats", "--node", url(ann));
    assertThat(result.code()).as(result.err()).isZero();
    assertThat(result.out())
        .startsWith("node  " + ann.peerId())
        .contains("      /ip4/127.0.0.1/tcp/")
        .contains("no peers");
  }

  @Test
  void stats_of_a_young_node_have_its_roots_and_no_empty_tables() {
    Result result = new InProcessCli().run("stats", "--data", directory.resolve("ann").toString());
    String emptyRoot = RangeDigest.EMPTY.hash().toHex();

    assertThat(result.lines())
        .contains("message   records=0 root=" + emptyRoot)
        .noneMatch(line -> line.matches("\\w+ +bytes=0"));
  }

  @Test
  void stats_as_json_equal_the_answer_of_the_node() {
    Result result = new InProcessCli().run("stats", "--node", url(ann), "--json");
    JsonObject json = new JsonObject(result.out());
    assertThat(json.getString("peer_id")).isEqualTo(ann.peerId().toString());
    assertThat(json.getJsonObject("network").getBoolean("catching_up")).isFalse();
  }

  @Test
  void doctor_reports_a_healthy_node_to_a_user_who_can_read_its_key() {
    String data = directory.resolve("ann").toString();
    Result result = new InProcessCli().run("doctor", "--node", url(ann), "--data", data);
    assertThat(result.code()).as(result.err()).isZero();
    assertThat(result.out()).startsWith("Healthy. No peer is connected. ");
    Result json = new InProcessCli().run("doctor", "--node", url(ann), "--data", data, "--json");
    assertThat(new JsonObject(json.out()).getString("state")).isEqualTo("well");
  }

  @Test
  void doctor_finds_the_port_of_the_node_in_its_data_directory() {
    Result result =
        new InProcessCli().run("doctor", "--data", directory.resolve("bob").toString(), "--json");
    assertThat(result.code()).as(result.err()).isZero();
    assertThat(result.out()).contains(bob.peerId().toString());
  }

  @Test
  void doctor_asks_for_a_key_that_is_not_in_the_data_directory() throws IOException {
    String data = directory.toString();
    Result missing = new InProcessCli().run("doctor", "--node", url(ann), "--data", data);
    assertThat(missing.err())
        .contains("there is no", "node.key_file")
        .doesNotContain("as the user");
    String key = directory.resolve("ann/node.key").toString();
    Files.copy(directory.resolve("ann/operator.secret"), directory.resolve("operator.secret"));
    Result named =
        new InProcessCli()
            .environment("PARLEY_NODE_KEY_FILE", key)
            .run("doctor", "--node", url(ann), "--data", data);
    assertThat(named.code()).as(named.err()).isZero();
  }

  @Test
  void doctor_reveals_nothing_to_other_users() {
    String data = directory.resolve("bob").toString();
    Result result = new InProcessCli().run("doctor", "--node", url(ann), "--data", data);
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains("is not an operator of", "`operators`").hasLineCount(1);
  }

  @Test
  void a_node_that_is_gone_is_a_failure_in_one_line() {
    String url = url(bob);
    await(bob.close());
    Result result = new InProcessCli().run("stats", "--node", url);
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err().lines()).hasSize(1);
  }

  @Test
  void options_that_do_not_go_together_are_a_usage_error() {
    assertThat(new InProcessCli().run("stats", "--watch").code()).isEqualTo(2);
  }

  private static String url(Parley node) {
    return "http://127.0.0.1:" + node.httpPort();
  }
}

package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.SystemMessages;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.http.NodeInfo;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.NodeId;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code stats --node} and {@code verify --node --against}, on real nodes that do not meet. */
@Tag("slow")
@ExtendWith(VertxExtension.class)
class RunningNodesTest {

  private Vertx vertx;
  private volatile Instant now = Instant.now();
  private final InstantSource clock = () -> now;

  @TempDir private Path directory;

  private Parley ann;
  private Parley bob;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    TestNetwork network = TestNetwork.empty(vertx, directory);
    ann = network.start("ann", options -> options.withClock(clock));
    bob = network.start("bob", options -> options.withClock(clock));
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
  void nodes_with_equal_records_pass_verify() {
    Result result = verify();
    assertThat(result.code()).as(result.err()).isZero();
    assertThat(result.lines()).hasSize(6);
    assertThat(result.lines().get(5)).startsWith("the same: all records up to ");
  }

  @Test
  void a_full_disk_fails_the_list_of_differences() throws IOException {
    send(ann);
    now = now.plus(Duration.ofMinutes(1));
    String[] words = {"verify", "--node", url(ann), "--against", url(bob)};
    Result result = new InProcessCli().runInto(SystemMessages.fullDevice(), words);
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).hasLineCount(1).contains(SystemMessages.diskFull());
  }

  @Test
  void a_record_that_a_node_lacks_is_named() {
    Receipt receipt = send(ann);
    now = now.plus(Duration.ofMinutes(1));
    Result result = verify();
    assertThat(result.err()).isEmpty();
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.lines().get(0))
        .startsWith("message " + receipt.key() + " only at " + url(ann) + " hlc=" + receipt.hlc());
    assertThat(result.out()).contains("message  records=1/0 differences=1");
  }

  @Test
  void a_record_that_a_node_lacks_is_named_as_json() {
    Receipt receipt = send(bob);
    now = now.plus(Duration.ofMinutes(1));
    Result result = verify("--json");
    assertThat(result.code()).as(result.err()).isEqualTo(1);
    assertThat(result.err()).isEmpty();
    List<String> lines = result.lines();
    JsonObject difference = new JsonObject(lines.get(0));
    assertThat(difference.getString("domain")).isEqualTo("message");
    assertThat(difference.getString("key")).isEqualTo(receipt.key().toHex());
    assertThat(difference.getValue("node")).isNull();
    assertThat(difference.getJsonObject("against").getString("origin"))
        .isEqualTo(bob.peerId().toString());
    JsonObject summary = new JsonObject(lines.get(1));
    assertThat(summary.getBoolean("equal")).isFalse();
    assertThat(summary.getJsonArray("domains").getJsonObject(0).getInteger("differences"))
        .isEqualTo(1);
  }

  @Test
  void a_node_is_not_compared_with_itself() {
    Result result = new InProcessCli().run("verify", "--node", url(ann), "--against", url(ann));
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).contains("are the same node");
  }

  @Test
  void a_node_without_addresses_for_peers_is_named() {
    try (ClientTestNode alone = ClientTestNode.start(directory.resolve("alone"))) {
      String url = alone.url().toString();
      Result result = new InProcessCli().run("verify", "--node", url(ann), "--against", url);
      assertThat(result.code()).isEqualTo(1);
      assertThat(result.err()).contains(url + " cannot be reached as a peer");
    }
  }

  @Test
  void a_node_that_is_gone_is_a_failure_in_one_line() {
    String url = url(bob);
    await(bob.close());
    Result result = new InProcessCli().run("verify", "--node", url(ann), "--against", url);
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err().lines()).hasSize(1);
    assertThat(new InProcessCli().run("stats", "--node", url).code()).isEqualTo(1);
  }

  @Test
  void options_that_do_not_go_together_are_a_usage_error() {
    InProcessCli shell = new InProcessCli();
    assertThat(shell.run("verify", "--node", url(ann)).code()).isEqualTo(2);
    assertThat(shell.run("verify", "--against", url(ann)).code()).isEqualTo(2);
    assertThat(shell.run("verify", "--node", "ftp://a", "--against", "ftp://b").code())
        .isEqualTo(2);
    assertThat(shell.run("stats", "--watch").code()).isEqualTo(2);
  }

  @Test
  void the_responding_host_is_tried_before_the_announced_addresses() {
    assertThat(addresses("http://192.0.2.7:3000", "/ip4/0.0.0.0/tcp/4001", "/ip4/10.0.0.1/tcp/9"))
        .containsExactly("/ip4/192.0.2.7/tcp/4001", "/ip4/192.0.2.7/tcp/9");
    assertThat(addresses("http://10.0.0.2:3000", "/ip4/10.0.0.1/tcp/4001"))
        .containsExactly("/ip4/10.0.0.2/tcp/4001", "/ip4/10.0.0.1/tcp/4001");
    assertThat(addresses("https://node.example.org", "/dns4/p2p.example.org/tcp/4001"))
        .containsExactly("/dns/node.example.org/tcp/4001", "/dns4/p2p.example.org/tcp/4001");
    assertThat(addresses("http://[::1]:3000", "/ip6/::1/tcp/4001"))
        .containsExactly("/ip6/::1/tcp/4001");
  }

  @Test
  void foreign_and_malformed_addresses_are_not_dialled() {
    assertThat(
            addresses(
                "http://192.0.2.7:3000",
                "no address",
                "/ip4/192.0.2.8/udp/4001/quic-v1",
                "/ip4/192.0.2.9/tcp/4001/p2p/" + bob.peerId()))
        .isEmpty();
  }

  /** The TCP addresses; the URL always follows them. */
  private List<String> addresses(String url, String... announced) {
    NodeId peer = ann.peerId();
    NodeInfo info = new NodeInfo(peer, List.of(announced), "p2p-mes-1", "test", Map.of(), false);
    List<Multiaddr> all = NodeComparison.addresses(URI.create(url), info);
    assertThat(all).last().isEqualTo(Multiaddr.ofUrl(URI.create(url)));
    return all.stream().filter(Multiaddr::isTcp).map(Multiaddr::toString).toList();
  }

  private Result verify(String... more) {
    List<String> words =
        new java.util.ArrayList<>(List.of("verify", "--node", url(ann), "--against", url(bob)));
    words.addAll(List.of(more));
    return new InProcessCli().run(words.toArray(String[]::new));
  }

  private Receipt send(Parley node) {
    ClientOptions options =
        ClientOptions.of(URI.create(url(node)), SigningKey.random()).withClock(clock);
    ParleyClient client = ParleyClient.create(vertx, options);
    return await(
        client.send(
            new Recipient.Peer(SigningKey.random().address()),
            Draft.text("hi"),
            WriteConcern.COMMITTED));
  }

  private static String url(Parley node) {
    return "http://127.0.0.1:" + node.httpPort();
  }
}

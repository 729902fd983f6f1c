package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The commands for operators, against private nodes.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class PrivateNodesTest {

  @TempDir private Path directory;

  private TestNetwork network;
  private String url;
  private String data;

  @BeforeEach
  void found(Vertx vertx) {
    network = TestNetwork.found(vertx, directory);
    url = TestNetwork.url(network.first()).toString();
    data = network.data("first").toString();
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private static String succeeds(String... words) {
    Result result = new InProcessCli().run(words);
    assertThat(result.code()).as(result.out() + result.err()).isZero();
    return result.out();
  }

  @Test
  void doctor_and_stats_work_with_the_data_directory() {
    assertThat(new InProcessCli().run("doctor", "--data", data).out()).startsWith("Running, but");
    assertThat(succeeds("stats", "--node", url, "--data", data)).contains("no peers");
  }

  @Test
  void doctor_s_headline_names_an_unsaved_root_key() {
    String backups = directory.resolve("backups").toString();
    awaitHeadline("Running, but with a single point of failure and an unsaved root key. ");

    network.addPerson(Role.ADMIN);
    succeeds("backup", "--data", data, "--to", backups);
    succeeds("backup", "--data", data, "--copied", backups);

    awaitHeadline("Running, but with an unsaved root key. ");
  }

  private void awaitHeadline(String headline) {
    await()
        .untilAsserted(() ->
            assertThat(new InProcessCli().run("doctor", "--data", data).out())
                .startsWith(headline));
  }

  @Test
  void stats_and_bench_say_what_to_do_without_a_key() {
    assertThat(new InProcessCli().run("stats", "--node", url).err())
        .contains("is private", "--data");
    assertThat(new InProcessCli().run("bench", "http", "--node", url).err())
        .contains("is private", "--spawn");
  }

  @Test
  void the_network_survives_compacting_and_rebuilding_its_database() {
    network.addPerson(Role.MEMBER);
    network.stop("first");

    succeeds("verify", "--data", data, "--signatures");
    succeeds("compact", "--data", data);
    succeeds("repair", "--data", data, "--rebuild");
    succeeds("verify", "--data", data);

    assertThat(network.roster(network.start("first")).members()).hasSize(2);
  }
}

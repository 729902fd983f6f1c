package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.LoadTarget;
import dev.parley.cli.load.TemporaryCertificate;
import dev.parley.client.WriteConcern;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BenchIT {

  @TempDir private Path directory;

  @Test
  void spawn_measures_a_node_of_the_launcher_over_tls() throws Exception {
    // Requests and responses of this size span several TLS records.
    String command =
        "bench http --spawn --json --seconds 2 --warmup 0 --rate 10 --connections 2 --users 2 --chats 1"
            + " --mode mixed --prefill 5 --size 20000 --jvm=-XX:TieredStopAtLevel=1";
    Jar.Result result =
        Jar.run(directory, Map.of("XDG_CACHE_HOME", "/dev/null"), command.split(" "));

    assertThat(result.code()).as(result.out() + result.err()).isZero();
    JsonObject report = new JsonObject(result.out());
    assertThat(report.getString("load")).endsWith("over TLS");
    assertThat(report.getString("node_command"))
        .contains("-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");
    assertThat(report.getJsonArray("runs").getJsonObject(0).getDouble("recovery_us")).isPositive();
  }

  @Test
  void a_prefill_over_tls_sends_each_message_once() throws Exception {
    TemporaryCertificate certificate = TemporaryCertificate.create(directory);
    Map<String, String> settings = new HashMap<>(certificate.nodeSettings());
    settings.putAll(LoadReport.LIMITS_OFF);
    try (JarNode node = JarNode.in(directory, settings)) {
      LoadPlan plan = Benchmarks.plan(LoadPlan.Mode.READS, WriteConcern.ACCEPTED, 2, 4, "gzip");
      LoadTarget target =
          new LoadTarget(
              node.httpsUrl(), node.id(), certificate.clientContext(), OptionalLong.empty());

      new LoadRun(plan, target, new PrintWriter(Writer.nullWriter())).prefill();

      assertThat(node.messages()).as("with the one that commits").isEqualTo(plan.prefill() + 1);
    }
  }

  @Test
  void an_untrusted_certificate_is_rejected() throws Exception {
    Map<String, String> settings = TemporaryCertificate.create(directory).nodeSettings();
    try (JarNode node = JarNode.in(directory, settings)) {
      assertThatThrownBy(() -> Benchmarks.load(LoadPlan.Mode.WRITES, node.httpsUrl(), node))
          .isInstanceOf(SSLHandshakeException.class);
    }
  }
}

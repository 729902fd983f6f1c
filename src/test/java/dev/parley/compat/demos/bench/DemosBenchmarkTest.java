package dev.parley.compat.demos.bench;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.compat.demos.DemosServerOptions;
import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class DemosBenchmarkTest {

  @TempDir private Path data;

  private static Result run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        DemosBenchmark.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err, true))
            .execute(words);
    return new Result(code, out.toString(), err.toString());
  }

  @Test
  @Tag("slow")
  void messages_between_clients_arrive_and_are_counted(Vertx vertx) {
    SignalingServerOptions signaling =
        SignalingServerOptions.DEFAULT.withSockets(
            new SocketOptions("127.0.0.1", 0, false, SocketLimits.DEFAULT));
    NodeOptions options =
        NodeOptions.at(data)
            .withRoles(Set.of())
            .withExtensions(List.of(DemosServerOptions.NONE.withSignaling(signaling)));
    Parley node = await(Parley.create(vertx, options));
    String server = node.listeners().get("demos-signaling").toString();

    Result result =
        run(
            "--server",
            server,
            "--clients",
            "40",
            "--in-flight",
            "8",
            "--seconds",
            "1",
            "--warmup",
            "0",
            "--json");

    assertThat(result.code()).as(result.err()).isZero();
    JsonObject report = new JsonObject(result.out());
    assertThat(report.getDouble("messages_per_second")).isPositive();
    assertThat(report.getInteger("lost_connections")).isZero();
    assertThat(report.getInteger("lost_messages")).isZero();
    assertThat(report.getString("refusal")).isEmpty();
  }

  @Test
  void an_unreachable_server_is_reported() {
    Result failed = run("--server", "ws://127.0.0.1:1");
    assertThat(failed.code()).isEqualTo(1);
    assertThat(failed.err()).contains("connection refused");
  }

  @Test
  void invalid_load_options_are_a_usage_error() {
    Result failed = run("--server", "ws://127.0.0.1:1", "--clients", "1");
    assertThat(failed.code()).isEqualTo(2);
    assertThat(failed.err()).contains("--clients must be");
  }
}

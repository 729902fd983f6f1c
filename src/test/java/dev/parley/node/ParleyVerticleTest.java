package dev.parley.node;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.WebClient;
import io.vertx.junit5.VertxExtension;
import io.vertx.launcher.application.VertxApplication;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A node that is deployed like any other verticle.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class ParleyVerticleTest {

  private static final String PORT_LINE = "clients connect to port ";

  @TempDir private Path directory;

  @Test
  void the_node_runs_with_the_configuration_of_its_deployment(Vertx vertx) {
    ParleyVerticle verticle = new ParleyVerticle();

    String deployment = await(vertx.deployVerticle(verticle, with(config())));

    assertThat(nodeInfo(vertx, verticle.node().httpPort()))
        .contains(verticle.node().peerId().toString());
    assertThat(directory.resolve("data/node.key")).exists();
    await(vertx.undeploy(deployment));
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  void a_node_without_a_port_serves_on_the_router_of_the_application(Vertx vertx) {
    ParleyVerticle verticle = new ParleyVerticle();
    await(
        vertx.deployVerticle(verticle, with(config().put("http", JsonObject.of("listen", false)))));
    Router router = Router.router(vertx);
    router.route().subRouter(verticle.node().router());

    int port =
        await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();

    assertThat(verticle.node().httpPort()).isEqualTo(-1);
    assertThat(nodeInfo(vertx, port)).contains(verticle.node().peerId().toString());
  }

  @Test
  void several_instances_run_one_node_and_release_its_directory(Vertx vertx) {
    DeploymentOptions three = with(config()).setInstances(3);

    for (int start = 0; start < 2; start++) {
      await(vertx.undeploy(await(vertx.deployVerticle(ParleyVerticle.class, three))));
    }

    assertThat(directory.resolve("data/db")).isNotEmptyDirectory();
  }

  @Test
  void a_misspelled_setting_fails_the_deployment_and_leaves_nothing_behind(Vertx vertx) {
    ParleyVerticle verticle = new ParleyVerticle();
    JsonObject config = config().put("store", JsonObject.of("retension_days", 7));

    Future<String> deployment = vertx.deployVerticle(verticle, with(config));

    assertThat(failure(deployment))
        .hasMessage(
            "store.retension_days (JSON) is not a setting; did you mean store.retention_days?");
    assertThatThrownBy(verticle::node).isInstanceOf(IllegalStateException.class);
    assertThat(vertx.deploymentIDs()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void a_port_for_peers_that_is_in_use_is_named_once(Vertx vertx) throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "/ip4/127.0.0.1/tcp/" + other.getLocalPort();
      JsonObject config = config().put("p2p", JsonObject.of("listen", List.of(address)));

      assertThat(failure(vertx.deployVerticle(new ParleyVerticle(), with(config))))
          .isInstanceOf(CannotStartException.class)
          .hasMessageStartingWith("cannot listen for peers on " + address + ": the port is in use");
    }
  }

  @Test
  void a_data_directory_that_cannot_be_opened_fails_with_a_stable_type(Vertx vertx)
      throws IOException {
    Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("db"), "a file");

    assertThat(failure(vertx.deployVerticle(new ParleyVerticle(), with(config()))))
        .isInstanceOf(CannotStartException.class)
        .hasMessageContaining(directory.resolve("data").toString());
  }

  @Test
  void the_launcher_of_vertx_starts_it(Vertx vertx) throws Exception {
    Path conf = Files.writeString(directory.resolve("parley.json"), config().encode());
    Path logging =
        Files.writeString(
            directory.resolve("logback.xml"),
            """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%msg%n</pattern></encoder>
              </appender>
              <root level="info"><appender-ref ref="out"/></root>
            </configuration>
            """);
    Process launcher =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + directory,
                "-Dlogback.configurationFile=" + logging,
                "-cp",
                System.getProperty("java.class.path"),
                VertxApplication.class.getName(),
                ParleyVerticle.class.getName(),
                "--conf",
                conf.toString(),
                "--instances",
                "2")
            .redirectErrorStream(true)
            .start();

    try (BufferedReader log = launcher.inputReader()) {
      String line =
          log.lines().filter(text -> text.startsWith(PORT_LINE)).findFirst().orElseThrow();

      assertThat(nodeInfo(vertx, Integer.parseInt(line.substring(PORT_LINE.length()))))
          .contains("16Uiu2");
    } finally {
      launcher.destroyForcibly().waitFor();
    }
  }

  private JsonObject config() {
    return JsonObject.of(
        "data", directory.resolve("data").toString(),
        "http", JsonObject.of("port", 0, "instances", 1),
        "p2p", JsonObject.of("listen", List.of("/ip4/127.0.0.1/tcp/0")));
  }

  private static DeploymentOptions with(JsonObject config) {
    return new DeploymentOptions().setConfig(config);
  }

  private static String nodeInfo(Vertx vertx, int port) {
    WebClient client = WebClient.create(vertx);
    try {
      return await(client.get(port, "127.0.0.1", "/node").send()).bodyAsString();
    } finally {
      client.close();
    }
  }
}

package dev.parley.node.turn;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.cli.InProcessCli;
import dev.parley.node.Parley;
import dev.parley.node.certificates.TestCertificate;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What `parley doctor` says about the real coturn.
@Tag("slow")
@ExtendWith(VertxExtension.class)
@NeedsLinux
class RelayDoctorTest {

  @TempDir private Path directory;
  private final int httpsPort = FreePort.next();
  private final JsonObject settings = new JsonObject();

  @Test
  void a_relay_without_a_firewall_works_but_leaks(Vertx vertx) throws IOException {
    enableHttps();
    try (Coturn coturn = new Coturn(directory)) {
      assertThat(checks(vertx, turn(coturn.port, Coturn.SECRET)))
          .contains(
              "ok: The relay works at turn:127.0.0.1:" + coturn.port + "?transport=udp",
              "ok: The relay works at turn:127.0.0.1:" + httpsPort + "?transport=tcp",
              "ok: The relay refuses strangers",
              "ok: The relay refuses to forward",
              "ok: The relay refuses to open TCP",
              "warning: Members can reach this machine's other UDP ports");
    }
  }

  @Test
  void an_open_relay_is_detected(Vertx vertx) throws IOException {
    try (Coturn coturn =
        new Coturn(directory, "use-auth", "static-auth", "denied-peer", "no-tcp-relay")) {
      assertThat(checks(vertx, turn(coturn.port, Coturn.SECRET)))
          .contains(
              "warning: Anybody can use the relay",
              "warning: The relay forwards to private",
              "warning: The relay opens TCP");
    }
  }

  @Test
  void a_relay_that_denies_its_own_address_is_safe_but_useless(Vertx vertx) throws IOException {
    try (Coturn coturn = new Coturn(directory, "allowed-peer")) {
      assertThat(checks(vertx, turn(coturn.port, Coturn.SECRET)))
          .contains("passes no packets", "ok: The relay cannot reach a test port");
    }
  }

  @Test
  void a_wrong_secret_is_told_from_a_crash(Vertx vertx) throws IOException {
    JsonObject turn;
    try (Coturn coturn = new Coturn(directory)) {
      turn = turn(coturn.port, "not-" + Coturn.SECRET);
      assertThat(checks(vertx, turn))
          .contains("rejects this node's credentials")
          .doesNotContain("ok: The relay");
    }
    assertThat(checks(vertx, turn))
        .contains("Check that coturn runs")
        .doesNotContain("ok: The relay", "rejects");
  }

  @Test
  void having_no_relay_is_no_failure(Vertx vertx) throws IOException {
    assertThat(doctor(vertx, new JsonObject(), 0)).contains("- This node offers no relay");
  }

  @Test
  void the_check_can_be_skipped(Vertx vertx) throws IOException {
    JsonObject stopped = turn(FreePort.next(), Coturn.SECRET);
    assertThat(doctor(vertx, stopped, 0, "--no-relay-check")).doesNotContain("relay");
  }

  private JsonObject turn(int port, String secret) throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), secret + "\n");
    return JsonObject.of("backend", "127.0.0.1:" + port, "secret_file", file.toString());
  }

  private void enableHttps() throws IOException {
    TestCertificate own = TestCertificate.of("chat.example.org");
    JsonObject https =
        JsonObject.of("host", "127.0.0.1", "port", httpsPort, "redirect_port", 0)
            .put(
                "certificate",
                Files.writeString(directory.resolve("chain.pem"), own.certificate()).toString())
            .put("key", Files.writeString(directory.resolve("key.pem"), own.key()).toString());
    settings.put("domain", "chat.example.org").put("https", https);
  }

  /// Returns all checks of a faulty relay, also the passed ones, which only the JSON has.
  private String checks(Vertx vertx, JsonObject turn) throws IOException {
    return new JsonObject(doctor(vertx, turn, 1, "--json"))
        .getJsonArray("calls").stream()
            .map(JsonObject.class::cast)
            .map(one ->
                one.getString("risk") + ": " + one.getString("text") + " " + one.getString("step"))
            .collect(Collectors.joining(" "));
  }

  private String doctor(Vertx vertx, JsonObject turn, int exitCode, String... options)
      throws IOException {
    String data = directory.resolve("data").toString();
    settings
        .put("data", data)
        .put("turn", turn)
        .put("http", JsonObject.of("port", 0, "instances", 1))
        .put("p2p", JsonObject.of("listen", List.of()));
    Parley node = await(Parley.create(vertx, NodeOptions.fromJson(settings)));
    try {
      Stream<String> words = Stream.concat(Stream.of("doctor", "--data", data), Stream.of(options));
      InProcessCli.Result result = new InProcessCli().run(words.toArray(String[]::new));
      assertThat(result.code()).as(result.toString()).isEqualTo(exitCode);
      assertThat(result.out()).doesNotContain(Coturn.SECRET);
      return result.out().replaceAll("\\s+", " ");
    } finally {
      await(node.close());
    }
  }
}

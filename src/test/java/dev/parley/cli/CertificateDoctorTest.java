package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.client.e2ee.TestClock;
import dev.parley.node.Parley;
import dev.parley.node.certificates.TestCertificate;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What the operator of a private node learns about its certificate.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class CertificateDoctorTest {

  private static final String NAME = "chat.example.org";

  private final TestClock clock = new TestClock();
  @TempDir private Path directory;

  @Test
  void doctor_names_an_authority_that_is_down(Vertx vertx) {
    String authority = "127.0.0.1:" + FreePort.next();
    Parley node = start(vertx, JsonObject.of("acme_url", "https://" + authority + "/dir"));

    awaitDoctor("HTTPS has no valid certificate", "authority " + authority + " cannot be reached");
    await(node.close());
  }

  @Test
  void a_node_that_stops_does_not_wait_for_a_silent_authority(Vertx vertx) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      silent.setSoTimeout(60_000);
      String url = "https://127.0.0.1:" + silent.getLocalPort() + "/dir";
      Parley node = start(vertx, JsonObject.of("acme_url", url));
      try (Socket asking = silent.accept()) {
        await(node.close());
        asking.setSoTimeout(60_000);
        asking.getInputStream().readAllBytes();
      }
    }

    // Had it waited for the timeout, that failure would be recorded.
    assertThat(directory.resolve("data/https/attempts.json")).content().doesNotContain("detail");
  }

  @Test
  void a_wrong_key_stops_the_start_and_later_is_a_warning(Vertx vertx) throws IOException {
    TestCertificate own = TestCertificate.of(NAME);
    String wrongKey = TestCertificate.of(NAME).key();
    Path chain = Files.writeString(directory.resolve("chain.pem"), own.certificate());
    Path key = Files.writeString(directory.resolve("key.pem"), wrongKey);
    JsonObject files = JsonObject.of("certificate", chain.toString(), "key", key.toString());
    String why = "its first certificate does not belong to the private key";
    assertThatThrownBy(() -> start(vertx, files)).hasMessageContaining(why);

    Files.writeString(key, own.key());
    Parley node = start(vertx, files);
    Files.writeString(key, wrongKey);
    clock.advance(Duration.ofSeconds(10));

    awaitDoctor(why, "keeps the certificate");
    await(node.close());
  }

  private Parley start(Vertx vertx, JsonObject https) {
    JsonObject settings =
        new JsonObject()
            .put("data", directory.resolve("data").toString())
            .put("domain", NAME)
            .put("http", JsonObject.of("port", 0, "instances", 1))
            .put("p2p", JsonObject.of("listen", List.of("/ip4/127.0.0.1/tcp/0")))
            .put("https", https.put("host", "127.0.0.1").put("port", 0).put("redirect_port", 0));
    return await(Parley.create(vertx, NodeOptions.fromJson(settings).withClock(clock)));
  }

  private void awaitDoctor(String... texts) {
    String data = directory.resolve("data").toString();
    await()
        .untilAsserted(() -> {
          String said = new InProcessCli().run("doctor", "--data", data).out();
          System.out.println(said);
          assertThat(said.replaceAll("\\s+", " ")).contains(texts);
        });
  }
}

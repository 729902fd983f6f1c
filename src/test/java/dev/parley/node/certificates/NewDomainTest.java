package dev.parley.node.certificates;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.Programs;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node gets another domain, and serves the old one for as long as that leads to it.
@Tag("slow")
class NewDomainTest {

  private static final String OLD = "chat.example.org";
  private static final String NEW = "talk.example.org";

  private static Pebble pebble;

  @TempDir private Path data;
  private DomainNode node;

  @BeforeAll
  static void startPebble(@TempDir Path shared) throws Exception {
    Programs.assumeInstalled("pebble", "pebble-challtestsrv");
    pebble = new Pebble(shared);
    pebble.startDns();
    pebble.start(
        "pebble", JsonObject.of("certificateValidityPeriod", Duration.ofDays(90).toSeconds()));
    pebble.addName(NEW);
  }

  @AfterAll
  static void stopPebble() {
    if (pebble != null) {
      pebble.close();
    }
  }

  @BeforeEach
  void createNode() throws Exception {
    pebble.removeName(OLD);
    pebble.addName(OLD);
    node = new DomainNode(data, pebble);
    node.https.put("redirect_port", pebble.httpPort);
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  @Test
  void both_names_are_served_and_renewed_also_after_a_restart() throws Exception {
    node.more.put("http", JsonObject.of("cors_origins", List.of("https://app.example.org")));
    X509Certificate old = startAs(OLD);
    assertThat(formerUrls()).isNull();
    X509Certificate next = startAs(NEW);
    assertThat(node.certificate(OLD)).isEqualTo(old);

    node.start(NEW);

    assertThat(node.certificate(OLD)).isEqualTo(old);
    assertThat(node.certificate(NEW)).isEqualTo(next);
    assertThat(node.get("/node").getString("url")).isEqualTo(url(NEW));
    assertThat(formerUrls()).containsExactly(url(OLD));
    try (Socket plain = new Socket("127.0.0.1", pebble.httpPort)) {
      assertThat(node.ask(plain, "/docs", "Host: " + OLD))
          .contains("location: " + url(OLD) + "/docs");
    }
    try (Socket secure = node.connect()) {
      assertThat(node.ask(secure, "/health/live", "Host: " + NEW + "\r\nOrigin: " + url(OLD)))
          .contains("access-control-allow-origin: " + url(OLD));
    }

    node.clock.advance(Duration.ofDays(73));

    await().until(() -> !node.certificate(OLD).equals(old) && !node.certificate(NEW).equals(next));
    node.connect(OLD, "TLSv1.3").close();
  }

  @Test
  void a_name_that_leads_elsewhere_is_no_warning_and_ends_with_its_certificate() throws Exception {
    X509Certificate old = startAs(OLD);
    X509Certificate next = startAs(NEW);
    pebble.removeName(OLD);
    // Pebble reuses 1% of authorizations even if told not to. A new account has none.
    Files.delete(data.resolve("https/account.pem"));

    node.clock.advance(Duration.ofDays(73));

    Path attempts = data.resolve("https/former/" + OLD + ".json");
    await().ignoreExceptions().until(() -> Files.readString(attempts).contains("CERTIFICATE_DNS"));
    assertThat(node.certificate(NEW)).isNotEqualTo(next);
    assertThat(node.certificate(OLD)).isEqualTo(old);
    assertThat(node.warnings()).isEmpty();

    node.clock.advance(Duration.ofDays(18));

    awaitPublicUrls(NEW);
    assertThat(formerUrls()).isNull();
    assertThat(attempts.getParent()).isEmptyDirectory();
    assertThatThrownBy(() -> node.certificate(OLD)).isInstanceOf(SSLHandshakeException.class);
  }

  @Test
  void a_mistyped_name_is_told_to_nobody_and_never_becomes_a_former_one() throws Exception {
    node.more.put("access", "private");
    node.start(OLD);
    awaitPublicUrls(OLD);
    X509Certificate old = node.certificate();
    await().until(node::listedUrl, URI.create(url(OLD))::equals);

    node.start("tlak.example.org");

    Path attempts = data.resolve("https/attempts.json");
    await().until(() -> Files.readString(attempts).contains("CERTIFICATE_DNS"));
    assertThat(node.certificate(OLD)).isEqualTo(old);
    assertThat(formerUrls()).isNull();
    assertThat(node.listedUrl()).hasToString(url(OLD));

    node.start(NEW);

    await().until(node::listedUrl, URI.create(url(NEW))::equals);
    assertThat(formerUrls()).containsExactly(url(OLD));
  }

  @Test
  void going_back_uses_the_stored_certificates() throws Exception {
    X509Certificate old = startAs(OLD);
    X509Certificate next = startAs(NEW);

    node.start(OLD);

    assertThat(node.certificate(OLD)).isEqualTo(old);
    assertThat(node.certificate(NEW)).isEqualTo(next);
    assertThat(formerUrls()).containsExactly(url(NEW));
  }

  /// Returns when the name is the first in the file, and so has a certificate.
  private X509Certificate startAs(String name) throws IOException {
    node.start(name);
    await().ignoreExceptions().until(() -> publicUrls().getFirst().equals(url(name)));
    return node.certificate();
  }

  private void awaitPublicUrls(String only) {
    await().ignoreExceptions().until(this::publicUrls, List.of(url(only))::equals);
  }

  private List<String> publicUrls() throws IOException {
    return Files.readAllLines(data.resolve("public-urls"));
  }

  private JsonArray formerUrls() throws IOException {
    return node.get("/node").getJsonArray("former_urls");
  }

  private static String url(String name) {
    return "https://" + name + ":" + pebble.tlsPort;
  }
}

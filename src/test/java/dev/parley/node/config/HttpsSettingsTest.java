package dev.parley.node.config;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.base.netty.PortUnavailableException;
import dev.parley.node.CannotStartException;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.Parley;
import dev.parley.protocol.Access;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What follows from a domain, and which settings cannot go with it.
@ExtendWith(VertxExtension.class)
class HttpsSettingsTest {

  private static final String NAME = "chat.example.org";

  @TempDir private Path data;

  private static NodeOptions read(Map<String, String> flags) {
    return HttpsSettings.followDomain(NodeConfig.load(null, Map.of(), flags).options());
  }

  /// Its authority is a closed port of this machine, so it never gets a certificate.
  private NodeOptions withoutCertificate(int port, String access) {
    JsonObject https = JsonObject.of("host", "127.0.0.1", "port", port, "redirect_port", 0);
    https.put("acme_url", "https://127.0.0.1:1/");
    JsonObject json = JsonObject.of("data", data.toString(), "access", access, "https", https);
    json.put("roles", JsonArray.of("store", "http")).put("http", JsonObject.of("port", 0));
    return NodeOptions.fromJson(json).withDomain("localhost");
  }

  @ParameterizedTest
  @CsvSource({
    "Chat.Example.ORG., https://chat.example.org, true",
    "bücher.example, https://xn--bcher-kva.example, true",
    "192.0.2.1, https://192.0.2.1, false",
    "2001:DB8:0:0::1, https://[2001:db8::1], false",
    "[2001:db8::1], https://[2001:db8::1], false"
  })
  void the_url_and_the_contact_follow_from_the_domain(String domain, String url, boolean isName) {
    NodeOptions options = read(Map.of("domain", domain));

    assertThat(options.membership().url()).hasToString(url);
    assertThat(options.push().contact()).isEqualTo(isName ? url : "");
    assertThat(options.http().isLocal()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "https://node.example.org/chat, https://node.example.org",
    "http://127.0.0.1:3000, mailto:nobody@example.org",
    "https://localhost, mailto:nobody@example.org",
    "https://club.local:8443, mailto:nobody@example.org"
  })
  void behind_a_proxy_the_vapid_subject_follows_the_url_unless_apple_would_refuse_that(
      String url, String subject) {
    assertThat(read(Map.of("http.url", url)).push().subject()).isEqualTo(subject);
  }

  @Test
  void settings_win_over_what_follows() {
    String url = "https://chat.example.org:8443";
    String contact = "mailto:me@example.org";
    NodeOptions set = read(Map.of("domain", NAME, "http.url", url, "http.push_contact", contact));

    assertThat(set.membership().url()).hasToString(url);
    assertThat(set.push().contact()).isEqualTo(contact);
    assertThat(read(Map.of("domain", NAME, "https.port", "8443")).membership().url())
        .hasToString(url);
  }

  @ParameterizedTest
  @CsvSource({
    "domain, https://chat.example.org, without https://",
    "domain, chat.example.org:443, and a port",
    "domain, *.example.org, must be a name",
    "domain, 192.0.2.300, must be a name",
    "domain, 0.0.0.0, must be a name",
    "https.redirect_port, 443, must differ from https.port",
    "https.certificate, chain.pem, needs https.key",
    "https.key, key.pem, needs https.certificate",
    "https.acme_url, http://example.org, begins with https://",
    "https.email, nobody, you@example.org",
    "https.port, 3000, https.port and http.port",
    "http.metrics_listen, 0.0.0.0:443, https.port and http.metrics_listen",
    "http.trust_forwarded_for, true, could forge their address"
  })
  void a_wrong_setting_is_named(String name, String value, String advice) {
    Map<String, String> flags =
        name.equals("domain") ? Map.of(name, value) : Map.of("domain", NAME, name, value);

    assertThatThrownBy(() -> read(flags))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageContainingAll(name, advice);
  }

  @Test
  void a_node_with_a_domain_is_private_and_its_links_lead_to_the_https_port(Vertx vertx) {
    Parley node = await(Parley.create(vertx, withoutCertificate(0, "auto")));

    assertThat(node.access()).isEqualTo(Access.PRIVATE);
    assertThat(node.firstLink().url().toString())
        .startsWith("https://localhost:" + node.httpsPort() + "/#join=");
    assertThat(node.httpPort()).isPositive().isNotEqualTo(node.httpsPort());
    assertThat(node.certified().isComplete()).isFalse();
    await(node.close());
  }

  @Test
  void a_node_with_a_domain_cannot_be_local(Vertx vertx) {
    assertThat(failure(Parley.create(vertx, withoutCertificate(0, "local"))))
        .hasMessageContaining("domain is localhost");
  }

  @Test
  void a_port_that_is_taken_says_what_to_do(Vertx vertx) throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      NodeOptions options = withoutCertificate(other.getLocalPort(), "open");

      assertThat(failure(Parley.create(vertx, options)))
          .isInstanceOf(CannotStartException.class)
          .hasMessageContainingAll(
              "HTTPS on 127.0.0.1:" + other.getLocalPort(), "another program", "http.url");
    }
  }

  @Test
  void a_port_that_needs_rights_says_what_to_do() {
    PortUnavailableException failure =
        PortUnavailableException.diagnose("0.0.0.0", 443, new BindException());
    assumeTrue(
        failure.reason() == PortUnavailableException.Reason.PRIVILEGED,
        "this user may open port 443");

    assertThat(HttpsSettings.cannotListen(failure))
        .hasMessageContainingAll("0.0.0.0:443", "may not open", "ip_unprivileged_port_start");
  }
}

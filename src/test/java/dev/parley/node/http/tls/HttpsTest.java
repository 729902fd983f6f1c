package dev.parley.node.http.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.crypto.SigningKey;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.operator.OperatorOptions;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The API and the pages over TLS, with both versions of HTTP.
@Tag("slow")
class HttpsTest {

  private static final String GET = "GET /node HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";

  private static final SigningKey OPERATOR = SigningKey.random();

  private static HttpTestNode node;

  @BeforeAll
  static void start(@TempDir Path directory) {
    OperatorOptions operators = new OperatorOptions(List.of(OPERATOR.address()), null, null, null);
    node = HttpTestNode.withStore(directory, TestTls.options().withInstances(2), operators);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void useFirstCertificate() {
    node.certificates().set(TestTls.FIRST);
  }

  @ParameterizedTest
  @EnumSource(Version.class)
  void long_messages_are_sent_and_read(Version version) {
    TestTls.use(node, version);
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);

    for (int i = 0; i < 3; i++) {
      HttpTestUser.Reply sent = alice.control(bob.address(), 200, new byte[60_000]);
      assertThat(sent.status()).as(sent.body()).isBetween(200, 202);
    }
    alice.send(bob.address(), "the last one", "?wait=committed");
    HttpTestUser.Reply read = bob.get("/dialogs/" + alice.address() + "/messages");

    assertThat(read.response().version()).isEqualTo(version);
    assertThat(read.body()).hasSizeGreaterThan(3 * 60_000).contains("the last one");
  }

  @ParameterizedTest
  @EnumSource(Version.class)
  void an_event_stream_gets_live_events_beside_other_requests(Version version) throws Exception {
    HttpClient client = TestTls.use(node, version);
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);
    HttpRequest.Builder events = HttpRequest.newBuilder(URI.create(node.url("/events")));
    bob.requestHeaders("GET", "/events", "", bob.ts).forEach(events::header);

    try (InputStream body =
        client.send(events.build(), HttpResponse.BodyHandlers.ofInputStream()).body()) {
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
      assertThat(lines.lines().anyMatch("event: ready"::equals)).isTrue();
      for (int i = 0; i < 2; i++) {
        alice.send(bob.address(), "hello");
        assertThat(lines.lines().anyMatch("event: message"::equals)).isTrue();
      }
    }
    assertThat(bob.get("/conversations").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @EnumSource(Version.class)
  void limits_and_errors_are_the_same_as_without_tls(Version version) {
    TestTls.use(node, version);
    HttpTestUser user = new HttpTestUser(node);

    assertThat(user.call("GET", "/metrics", null, Map.of()).status()).isEqualTo(404);
    assertThat(user.call("HEAD", "/node", null, Map.of()).status()).isEqualTo(200);
    assertThat(user.call("GET", "/conversations", null, Map.of()).status()).isEqualTo(401);
    assertThat(user.signed("POST", "/identities", "x".repeat(270_000)).code())
        .isEqualTo("too_large");
    assertThat(user.get("/node?" + "x".repeat(5_000)).code()).isEqualTo("uri_too_long");
    assertThat(user.call("GET", "/node", null, Map.of("x", "x".repeat(9_000))).code())
        .isEqualTo("headers_too_large");
  }

  @Test
  void the_operator_sees_the_issuer_and_the_end_of_the_certificate() {
    TestTls.use(node, Version.HTTP_2);

    JsonObject shown =
        new HttpTestUser(node, OPERATOR).get("/operator").json().getJsonObject("certificate");

    assertThat(shown.getString("issuer")).isEqualTo("test");
    assertThat(shown.getLong("expires"))
        .isEqualTo(TestTls.FIRST.certificate().getNotAfter().getTime());
  }

  @Test
  void a_new_certificate_is_used_at_once_and_leaves_connections_open() throws IOException {
    try (RawConnection before = new RawConnection(TestTls.connect(node, "TLSv1.3"))) {
      node.certificates().set(TestTls.SECOND);

      assertThat(shown("TLSv1.3", "h2")).isEqualTo(TestTls.SECOND.certificate());
      assertThat(before.write(GET).readAnswer()).startsWith("HTTP/1.1 200");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void only_the_authority_sees_the_certificate_of_a_challenge(String version) throws IOException {
    node.certificates().setChallenge(TestTls.SECOND);

    assertThat(shown(version, "http/1.1")).isEqualTo(TestTls.FIRST.certificate());
    try (SSLSocket authority = TestTls.connect(node, version, "acme-tls/1")) {
      assertThat(authority.getApplicationProtocol()).isEqualTo("acme-tls/1");
      assertThat(authority.getSession().getPeerCertificates()[0])
          .isEqualTo(TestTls.SECOND.certificate());
      assertThat(new RawConnection(authority).readAll()).isEmpty();
    }
    node.certificates().clearChallenge();
    assertThatThrownBy(() -> shown(version, "acme-tls/1"))
        .isInstanceOf(SSLHandshakeException.class);
  }

  @Test
  void handshakes_fail_until_there_is_a_certificate(@TempDir Path directory) throws IOException {
    try (HttpTestNode fresh = HttpTestNode.withStore(directory, TestTls.options().withoutPort())) {
      assertThat(fresh.port()).isEqualTo(-1);
      assertThatThrownBy(() -> TestTls.connect(fresh, "TLSv1.3", "h2"))
          .isInstanceOf(SSLHandshakeException.class);
      assertThat(fresh.certificates().first().isComplete()).isFalse();

      fresh.certificates().set(TestTls.FIRST);

      TestTls.connect(fresh, "TLSv1.3", "h2").close();
      assertThat(fresh.certificates().first().succeeded()).isTrue();
    }
  }

  @Test
  void browsers_are_held_to_https_only_for_a_name_on_the_standard_port() {
    HttpsOptions named = HttpsOptions.OFF.withDomain("chat.example.org");

    assertThat(named.isStrict()).isTrue();
    assertThat(named.withPorts("::", 8443, 0).isStrict()).isFalse();
    assertThat(named.withDomain("192.0.2.1").isStrict()).isFalse();
    assertThat(named.withDomain("localhost").isStrict()).isFalse();
  }

  private static Certificate shown(String version, String protocol) throws IOException {
    try (SSLSocket socket = TestTls.connect(node, version, protocol)) {
      return socket.getSession().getPeerCertificates()[0];
    }
  }
}

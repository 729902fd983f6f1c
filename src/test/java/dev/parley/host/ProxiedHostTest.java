package dev.parley.host;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.node.http.server.ClientIp;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/// The rate limits of an application behind a reverse proxy on the same machine.
class ProxiedHostTest {

  @TempDir private Path data;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterEach
  void stop() {
    http.shutdownNow();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_stranger_cannot_exhaust_the_rate_limit_of_the_application(boolean trustsProxy) {
    JsonObject settings =
        TestHost.settings(data)
            .put("http.trust_forwarded_for", trustsProxy)
            .put("http.limits.ip_rate", 100);
    try (TestHost test = new TestHost(settings)) {
      URI chat = test.sessionOf(null);
      send(forged(test, chat));
      await().until(() -> send(forged(test, chat)) == 429);

      URI ownPort = URI.create("http://127.0.0.1:" + test.node.httpPort() + "/node");
      assertThat(send(HttpRequest.newBuilder(ownPort))).isEqualTo(200);
      test.put("anna");
    }
  }

  @Test
  void forwarded_requests_cause_one_warning_that_names_the_setting() {
    Logger log = (Logger) LoggerFactory.getLogger(ClientIp.class);
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    log.addAppender(logged);
    try (TestHost test = new TestHost(data)) {
      HttpRequest.Builder request = HttpRequest.newBuilder(test.sessionOf(null).resolve("node"));
      send(request);
      assertThat(logged.list).isEmpty();

      send(request.header("X-Forwarded-For", "192.0.2.1"));
      send(request);

      assertThat(logged.list)
          .singleElement()
          .extracting(ILoggingEvent::getFormattedMessage)
          .asString()
          .contains("http.trust_forwarded_for");
    } finally {
      log.detachAppender(logged);
    }
  }

  /// A large request with an invalid signature, which claims to come from this machine.
  private static HttpRequest.Builder forged(TestHost test, URI chat) {
    return HttpRequest.newBuilder(chat.resolve("identities"))
        .POST(HttpRequest.BodyPublishers.ofString(" ".repeat(256 * 1024)))
        .header("Content-Type", "application/json")
        .header("X-Forwarded-For", "127.0.0.1")
        .header("X-User", test.host.chat().address().toString())
        .header("X-Ts", Long.toString(System.currentTimeMillis()))
        .header("X-Node", test.node.peerId().toString())
        .header("X-Sig", "11".repeat(64) + "00")
        .header("X-Sig-Version", "1");
  }

  private int send(HttpRequest.Builder request) {
    return await(http.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding()))
        .statusCode();
  }
}

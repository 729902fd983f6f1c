package dev.parley.node.certificates;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.Programs;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// IP addresses, profiles and renewal information, which the Pebble of Debian 12 lacks.
/// `.ci/release-tests pebble` runs it.
@Tag("release")
class NewerPebbleTest {

  private static final Duration SHORT = Duration.ofHours(160);

  @TempDir private Path directory;

  @ParameterizedTest(name = "by port 80: {0}")
  @ValueSource(booleans = {false, true})
  void an_ip_address_gets_and_renews_a_short_lived_certificate(boolean byHttp) throws Exception {
    String program = System.getProperty("parley.pebble");
    Programs.assumeInstalled(program != null, "-Dparley.pebble does not name a Pebble 2.10");
    JsonObject profiles =
        JsonObject.of("default", profile(Duration.ofDays(90)), "shortlived", profile(SHORT));
    try (Pebble pebble = new Pebble(directory)) {
      pebble.start(
          program,
          JsonObject.of("profiles", profiles, "retryAfter", JsonObject.of("authz", 1, "order", 1)));
      try (DomainNode node = new DomainNode(directory.resolve("data"), pebble)) {
        if (byHttp) {
          node.https.put("port", FreePort.next()).put("redirect_port", pebble.httpPort);
        }
        node.start("127.0.0.1");
        X509Certificate first = node.awaitCertificate();
        assertThat(first.getNotAfter())
            .isCloseTo(first.getNotBefore().toInstant().plus(SHORT), 5_000);
        await().until(() -> node.warnings().isEmpty());

        node.clock.advance(Duration.ofHours(130));

        await().until(() -> !node.certificate().equals(first));
        assertThat(pebble.logged("GET /draft-ietf-acme-ari")).isOne();
        assertThat(pebble.logged("is a replacement of")).isPositive();
      }
    }
  }

  private static JsonObject profile(Duration lifetime) {
    return JsonObject.of("description", "for a test", "validityPeriod", lifetime.toSeconds());
  }
}

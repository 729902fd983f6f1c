package dev.parley.node.certificates;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.Programs;
import dev.parley.base.SecretFile;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A whole node gets and renews its certificate from a real authority.
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PebbleTest {

  private static final String NAME = "chat.example.org";

  private static Pebble pebble;

  @TempDir private Path directory;
  private DomainNode node;

  @BeforeAll
  static void startPebble(@TempDir Path shared) throws Exception {
    Programs.assumeInstalled("pebble", "pebble-challtestsrv");
    pebble = new Pebble(shared);
    pebble.startDns();
    pebble.start(
        "pebble", JsonObject.of("certificateValidityPeriod", Duration.ofDays(90).toSeconds()));
    pebble.addName(NAME);
  }

  @AfterAll
  static void stopPebble() {
    if (pebble != null) {
      pebble.close();
    }
  }

  @BeforeEach
  void createNode() throws Exception {
    pebble.forgetLog();
    node = new DomainNode(directory.resolve("data"), pebble);
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  @Test
  void port_443_is_enough_and_a_restart_asks_only_for_a_new_domain() throws Exception {
    try (ServerSocket taken =
        new ServerSocket(pebble.httpPort, 1, InetAddress.getLoopbackAddress())) {
      node.https.put("redirect_port", taken.getLocalPort()).put("email", "me@example.org");
      node.start(NAME);
      X509Certificate first = node.awaitCertificate();
      await().until(() -> node.warnings().isEmpty());
      long requests = pebble.logged("calling handler");

      node.start(NAME);
      assertThat(node.certificate()).isEqualTo(first);
      assertThat(pebble.logged("calling handler")).isEqualTo(requests).isPositive();

      pebble.addName("other.example.org");
      node.https.put("email", "you@example.org");
      node.start("other.example.org");
      assertThat(node.awaitCertificate()).isNotEqualTo(first);
    }
    assertThat(pebble.logged("accounts in memory")).isOne();
    assertThat(SecretFile.isOpenToOthers(directory.resolve("data/https/certificate.pem")))
        .isFalse();
    assertThat(Security.getProvider("BC")).isNull();
  }

  @Test
  void port_80_is_used_if_443_is_closed_and_redirects_to_https() throws Exception {
    int port = FreePort.next();
    node.https.put("port", port).put("redirect_port", pebble.httpPort);
    node.start(NAME);

    node.awaitCertificate();

    assertThat(pebble.logged("orders in the db")).isEqualTo(2);
    try (Socket plain = new Socket("127.0.0.1", pebble.httpPort)) {
      assertThat(node.ask(plain, "/docs?a=b"))
          .startsWith("HTTP/1.1 308")
          .contains("location: https://" + NAME + ":" + port + "/docs?a=b");
    }
  }

  @Test
  void a_missing_dns_record_is_named_and_the_next_attempt_succeeds() throws Exception {
    node.https.put("redirect_port", pebble.httpPort);
    node.start("new.example.org");

    assertThat(node.awaitWarning("certificate_dns"))
        .contains("cannot find new.example.org in DNS", "tries again at");
    assertThat(node.warnings()).containsOnlyKeys("certificate_dns", "no_certificate");

    pebble.addName("new.example.org");
    node.clock.advance(Duration.ofMinutes(2));
    node.awaitCertificate();
    await().until(() -> node.warnings().isEmpty());
  }

  @Test
  void a_closed_port_is_named_and_a_restart_loop_stays_within_the_limit() throws Exception {
    node.https.put("port", FreePort.next()).put("redirect_port", FreePort.next());
    node.start(NAME);
    assertThat(node.awaitWarning("certificate_port"))
        .contains("port 443 of " + NAME, "must be forwarded", "port 80 failed too");

    node.clock.advance(Duration.ofSeconds(15));
    node.start(NAME);
    await().until(() -> pebble.logged("orders in the db") == 4);
    await().until(() -> node.awaitWarning("certificate_port").contains("tries again at"));

    node.clock.advance(Duration.ofMinutes(10));
    node.start(NAME);
    assertThat(node.warnings().get("certificate_port")).contains("tries again at");
    assertThat(pebble.logged("orders in the db")).isEqualTo(4);
  }

  @Test
  @Order(Integer.MAX_VALUE) // It stops Pebble.
  void the_old_certificate_is_served_while_the_authority_is_down() throws Exception {
    node.start(NAME);
    X509Certificate first = node.awaitCertificate();
    await().until(() -> node.warnings().isEmpty());
    pebble.close();

    node.clock.advance(Duration.ofDays(80));

    assertThat(node.awaitWarning("certificate_authority")).contains("cannot be reached");
    assertThat(node.warnings()).containsOnlyKeys("certificate_authority", "certificate_expiring");
    assertThat(node.certificate()).isEqualTo(first);
  }

  @Test
  void a_renewal_under_load_fails_no_request() throws Exception {
    node.start(NAME);
    X509Certificate first = node.awaitCertificate();
    await().until(() -> node.warnings().isEmpty());
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<Integer>> clients = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        SSLSocket kept = node.connect();
        clients.add(threads.submit(() -> askUntilRenewed(kept, first)));
      }

      node.clock.advance(Duration.ofDays(61));

      await().until(() -> clients.stream().allMatch(Future::isDone));
      for (Future<Integer> client : clients) {
        assertThat(client.get()).isPositive();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(pebble.logged("orders in the db")).isEqualTo(2);
  }

  /// Asks on new connections and on one that stays open, and returns how often.
  private int askUntilRenewed(SSLSocket kept, X509Certificate old) throws IOException {
    try (kept) {
      for (int requests = 2; ; requests += 2) {
        try (SSLSocket fresh = node.connect()) {
          assertThat(node.ask(fresh, "/health/live")).startsWith("HTTP/1.1 200");
          assertThat(node.ask(kept, "/health/live")).startsWith("HTTP/1.1 200");
          if (!fresh.getSession().getPeerCertificates()[0].equals(old)) {
            return requests;
          }
        }
      }
    }
  }
}

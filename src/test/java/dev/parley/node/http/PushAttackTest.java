package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.push.PublicAddress;
import dev.parley.node.push.PushNetwork;
import dev.parley.node.push.PushOptions;
import java.net.InetAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Users who want the node to send requests to others, and strangers who want to be noticed.
@Tag("slow")
class PushAttackTest {

  @TempDir private Path directory;
  private LocalPushService service;
  private HttpTestNode node;

  @BeforeEach
  void start() throws Exception {
    service = new LocalPushService(directory);
  }

  @AfterEach
  void stop() {
    node.close();
    service.close();
  }

  private void open(PushOptions options) {
    node = HttpTestNode.withPush(directory.resolve("db"), options);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://victim.example.org/x",
        "https://127.0.0.1/x",
        "https://[::1]/x",
        "https://fcm.googleapis.com.example.org/x",
        "https://example.org/push.example.org",
        "https://push.example.org@example.org/x",
        "https://user@push.example.org/x",
        "https://push.example.org:22/x",
        "https://evilpush.services.mozilla.com.example.org/x",
        "http://push.example.org/x",
        "//push.example.org/x",
        "https:push.example.org",
        "https://push.example.org/x y",
        "https://push.example.org/x\\r\\nHost: victim",
        "https://push.example.org/ü",
        ""
      })
  void only_known_push_services_are_endpoints(String endpoint) {
    open(service.options(directory));
    Reply refused = Notified.subscribe(new HttpTestUser(node), endpoint.replace("\\r\\n", "\r\n"));
    assertThat(refused.code()).isEqualTo("validation");
    assertThat(refused.field()).isEqualTo("endpoint");
  }

  @Test
  void a_name_that_leads_into_a_private_network_gets_no_request() throws Exception {
    PushNetwork real = service.network();
    InetAddress[] rebound = {InetAddress.getByName("9.9.9.9"), InetAddress.getByName("127.0.0.1")};
    open(
        OptionsEditor.with(
            service.options(directory),
            "network",
            new PushNetwork(_ -> rebound, PublicAddress::test, real.port(), real.trust())));
    HttpTestUser attacker = new HttpTestUser(node);
    HttpTestUser helper = new HttpTestUser(node);
    Notified.subscribe(attacker, Notified.ENDPOINT + "/x");
    attacker.send(helper.address(), "write to me");
    await()
        .until(() -> {
          helper.send(attacker.address(), "hi");
          return count("unreachable") > 0;
        });
    assertThat(service.notifications).isEmpty();
  }

  @Test
  void a_redirect_is_not_followed() {
    open(service.options(directory));
    Notified.at(service, node, LocalPushService.REDIRECT);
    await().until(() -> count("refused") > 0);
    assertThat(service.count("/elsewhere")).isZero();
  }

  @Test
  void a_flood_of_strangers_notifies_nobody_and_hides_no_friend() {
    open(service.options(directory));
    Notified victim = Notified.at(service, node, "/victim");
    Notified marker = Notified.at(service, node, "/marker");

    victim.getsNoneBy(() -> flood(victim), marker);

    long before = victim.count();
    flood(victim);
    victim.write();
    flood(victim);
    await().until(() -> victim.count() > before);
  }

  @Test
  void a_flood_of_a_friend_shares_pushes_and_later_messages_still_notify() {
    open(service.options(directory));
    long began = System.nanoTime();
    Notified victim = Notified.at(service, node, "/victim");
    for (int i = 0; i < 100; i++) {
      victim.write();
    }

    victim.writeAndAwait();

    assertThat(victim.count())
        .isLessThanOrEqualTo(31 + (System.nanoTime() - began) / 1_000_000_000);
  }

  private void flood(Notified victim) {
    for (int i = 0; i < 100; i++) {
      new HttpTestUser(node).send(victim.user().address(), "look at me");
    }
  }

  private double count(String result) {
    return node.meters.get("parley.push.notifications").tag("result", result).counter().count();
  }
}

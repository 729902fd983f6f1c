package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.push.PushOptions;
import dev.parley.protocol.records.Directive;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How a node deals with push services: their rules, their failures, and test pushes.
@Tag("slow")
class PushDeliveryTest {

  private static final int REACTION = 11;

  @TempDir private Path directory;
  private LocalPushService service;
  private HttpTestNode node;

  @BeforeEach
  void start() throws Exception {
    service = new LocalPushService(directory);
    PushOptions withoutContact =
        service.options(directory).withServices(List.of(LocalPushService.HOST), "");
    node = HttpTestNode.withPush(directory.resolve("db"), withoutContact);
  }

  @AfterEach
  void stop() {
    node.close();
    service.close();
  }

  private static Reply test(HttpTestUser user, String id) {
    return user.signed("POST", "/push/" + id + "/test", "{}");
  }

  private static String subscribe(HttpTestUser user, String endpoint) {
    return Notified.subscribe(user, endpoint).json().getString("id");
  }

  @Test
  void a_node_without_a_contact_sends_a_subject_and_reuses_its_token() {
    Notified.at(service, node, "/alice").writeAndAwait();

    List<String> tokens =
        service.notifications.stream()
            .map(one -> one.headers().get("Authorization"))
            .distinct()
            .toList();
    assertThat(tokens).hasSize(1);
    byte[] claims = Base64.getUrlDecoder().decode(tokens.getFirst().split("\\.")[1]);
    assertThat(new JsonObject(new String(claims, StandardCharsets.UTF_8)).getString("sub"))
        .startsWith("mailto:");
    assertThat(service.notifications.peek().headers().get("Topic").length() % 4)
        .as("Apple refuses a topic that is no base64")
        .isNotEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void a_temporary_failure_is_retried(int status) {
    Notified alice = Notified.at(service, node, "/alice");
    long before = alice.count();
    service.failures.addAll(List.of(status, status));

    alice.write();

    await().until(() -> alice.count() >= before + 3);
    assertThat(node.warnings()).isEmpty();
  }

  @Test
  void the_retries_end_and_the_operator_is_warned_until_a_push_is_accepted() {
    Notified alice = Notified.at(service, node, "/alice");
    service.failures.addAll(Collections.nCopies(100, 503));

    alice.write();

    await().until(() -> !node.warnings().isEmpty());
    assertThat(service.failures).hasSizeGreaterThan(80);
    assertThat(node.warnings().getFirst().detail()).contains(LocalPushService.HOST, "503");
    service.failures.clear();
    alice.write();
    await().until(() -> node.warnings().isEmpty());
  }

  @Test
  void an_update_of_a_notification_waits_at_apple_but_a_new_text_does_not() {
    Notified alice = Notified.at(service, node, "/alice");
    subscribe(alice.user(), "https://" + LocalPushService.APPLE + "/iphone");
    alice.writeAndAwait();
    await().until(() -> service.count("/iphone") == 1);

    alice.getsOneBy(() ->
        alice
            .friend()
            .send(alice.friend().message(alice.user().address(), REACTION, Directive.NONE)));
    Notified.at(service, node, "/marker").writeAndAwait();
    assertThat(service.count("/iphone")).isOne();

    alice.write();
    await().until(() -> service.count("/iphone") == 2);
  }

  @Test
  void a_test_push_reports_the_answer_of_the_service() {
    HttpTestUser alice = new HttpTestUser(node);
    String id = subscribe(alice, Notified.ENDPOINT + "/alice");

    assertThat(test(alice, id).json())
        .isEqualTo(JsonObject.of("host", LocalPushService.HOST, "result", "sent"));
    service.failures.add(403);
    JsonObject refused = test(alice, id).json();

    assertThat(refused.getString("result")).isEqualTo("refused");
    assertThat(refused.getInteger("status")).isEqualTo(403);
    assertThat(refused.getString("reason")).contains("BadJwtToken").matches("[ -~]{1,120}");
    assertThat(node.warnings().getFirst().detail()).contains("403", "BadJwtToken");
    assertThat(service.count("/alice")).isEqualTo(2);
  }

  @Test
  void a_test_push_to_an_ended_subscription_removes_it() {
    HttpTestUser alice = new HttpTestUser(node);
    String id = subscribe(alice, Notified.ENDPOINT + LocalPushService.GONE);

    assertThat(test(alice, id).json().getString("result")).isEqualTo("gone");
    assertThat(test(alice, id).code()).isEqualTo("not_found");
  }

  @Test
  void only_its_owner_can_test_a_subscription_and_not_often() {
    HttpTestUser alice = new HttpTestUser(node);
    String id = subscribe(alice, Notified.ENDPOINT + "/alice");

    assertThat(test(new HttpTestUser(node), id).code()).isEqualTo("not_found");
    assertThat(service.notifications).isEmpty();
    await().until(() -> test(alice, id).status() == 429);
  }

  @Test
  void the_services_of_apple_and_of_chromium_are_known() {
    HttpTestUser alice = new HttpTestUser(node);

    assertThat(subscribe(alice, "https://api.push.apple.com/abc")).isNotNull();
    assertThat(subscribe(alice, "https://jmt17.google.com/fcm/send/a-b:c_d")).isNotNull();
    assertThat(Notified.subscribe(alice, "https://jmt17.google.com/fcm/send/../../other").code())
        .isEqualTo("validation");
  }
}

package dev.parley.node.http;

import static dev.parley.node.http.FakeNetwork.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.http.request.Endpoint;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Others send what only an operator may, or what an operator sent before.
class OperatorRequestAttackTest {

  private final SigningKey key = SigningKey.random();
  private final AtomicInteger commands = new AtomicInteger();

  @AutoClose
  private final HttpTestNode node =
      HttpTestNode.with(
          new FaultyStore(),
          HttpTestNode.options(),
          new OperatorOptions(List.of(key.address()), null, null, null));

  private final HttpTestUser operator = new HttpTestUser(node, key);

  OperatorRequestAttackTest() {
    node.peers(message -> {
      commands.incrementAndGet();
      message.reply(id(1));
    });
  }

  @Test
  void only_operators_reach_any_of_the_endpoints() {
    HttpTestUser mallory = new HttpTestUser(node);
    List<Endpoint> all =
        Stream.of(Endpoint.values())
            .filter(endpoint -> endpoint.template().startsWith("/operator"))
            .filter(endpoint -> endpoint != Endpoint.OPERATOR_CODE)
            .toList();
    assertThat(all).hasSizeGreaterThan(8);
    for (Endpoint endpoint : all) {
      String path =
          endpoint
              .template()
              .replace("{address}", key.address().toString())
              .replace("{peer_id}", id(1));
      String body = endpoint.method().equals(HttpMethod.POST) ? "{}" : null;
      Reply reply = mallory.signed(endpoint.method().name(), path, body);
      assertThat(reply.code()).as(path).isEqualTo("not_operator");
      assertThat(reply.json().getBoolean("claimable")).isFalse();
    }
    assertThat(commands).hasValue(0);
  }

  @Test
  void a_replayed_request_changes_nothing() {
    String body = new JsonObject().put("peer_id", id(1)).encode();
    Map<String, String> headers =
        operator.requestHeaders("POST", "/operator/blocked", body, ++operator.ts);
    assertThat(operator.post("/operator/blocked", body, headers).status()).isEqualTo(200);
    assertThat(operator.post("/operator/blocked", body, headers).code()).isEqualTo("repeated");

    // The last byte of a signature can be turned by anybody.
    Map<String, String> turned = new HashMap<>(headers);
    String signature = headers.get("X-Sig");
    int last = Integer.parseInt(signature.substring(128), 16);
    turned.put(
        "X-Sig",
        signature.substring(0, 128) + String.format(Locale.ROOT, "%02x", (last + 27) % 54));
    assertThat(operator.post("/operator/blocked", body, turned).status()).isNotEqualTo(200);
    assertThat(commands).hasValue(1);
  }

  @Test
  void a_request_from_before_a_restart_is_refused() {
    String body = new JsonObject().put("peer_id", id(1)).encode();
    long before = System.currentTimeMillis() - 20_000;
    Map<String, String> old = operator.requestHeaders("POST", "/operator/blocked", body, before);
    assertThat(operator.post("/operator/blocked", body, old).code()).isEqualTo("repeated");
    assertThat(commands).hasValue(0);
  }

  @Test
  void a_page_of_another_origin_gets_no_answer() {
    Map<String, String> headers = operator.requestHeaders("GET", "/operator", "", ++operator.ts);
    headers.put("Origin", "https://evil.example");
    assertThat(operator.call("GET", "/operator", null, headers).code()).isEqualTo("foreign_page");
  }

  @Test
  void oversized_malformed_and_unknown_input_is_refused_early() {
    String huge = "1".repeat(100_000);
    for (String body :
        List.of(
            "{\"peer_id\":\"" + huge + "\"}",
            "{\"peer_id\":7}",
            "{\"peer_id\":\"a\",\"more\":1}",
            "{}",
            "[]",
            "{\"peer_id\":\"a\"")) {
      Reply reply = operator.signed("POST", "/operator/blocked", body);
      assertThat(reply.code()).isEqualTo("validation");
    }
    Reply minutes =
        operator.signed("POST", "/operator/log", "{\"level\":\"trace\",\"minutes\":100000}");
    assertThat(minutes.code()).isEqualTo("validation");
    assertThat(commands).hasValue(0);
  }
}

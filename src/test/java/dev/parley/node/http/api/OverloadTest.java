package dev.parley.node.http.api;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Refusal;
import dev.parley.node.http.FaultyStore;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.IdentitiesSize;
import dev.parley.node.http.server.RateLimit;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// An overloaded node refuses requests, and says when to try again.
@Tag("slow")
class OverloadTest {

  private final FaultyStore store = new FaultyStore();

  @ParameterizedTest
  @EnumSource(
      value = Refusal.class,
      names = {"OVERLOADED", "UNAVAILABLE"})
  void an_overloaded_store_gives_503(Refusal fault) {
    try (HttpTestNode node = HttpTestNode.with(store, HttpTestNode.options())) {
      HttpTestUser alice = new HttpTestUser(node);
      store.fault.set(fault);

      String code = fault.name().toLowerCase(Locale.ROOT);
      refused(alice.send(stranger(node), "hi"), code);
      refused(alice.send(stranger(node), "hi", "?wait=committed"), code);
      refused(alice.get("/conversations"), code);
      // A node that is only busy stays ready.
      assertThat(open(alice, "/health/ready").status())
          .isEqualTo(fault == Refusal.OVERLOADED ? 200 : 503);
      assertThat(open(alice, "/health/live").status()).isEqualTo(200);

      store.fault.set(null);
      assertThat(alice.send(stranger(node), "hi").status()).isEqualTo(202);
      assertThat(open(alice, "/health/ready").status()).isEqualTo(200);
    }
  }

  @Test
  void ops_that_the_store_does_not_take_are_rejected_with_503() {
    try (HttpTestNode node = HttpTestNode.with(store, HttpTestNode.options())) {
      HttpTestUser alice = new HttpTestUser(node);
      store.fault.set(Refusal.OVERLOADED);
      Bytes nonce = Bytes.of(new byte[16]);
      Hash chat = Ids.groupChat(alice.address(), ChatKind.GROUP, nonce);

      Reply reply = alice.ops(chat, alice.create(chat, nonce, ChatKind.GROUP, ""));
      JsonObject result = reply.json().getJsonArray("results").getJsonObject(0);
      assertThat(reply.status()).isEqualTo(503);
      assertThat(reply.header("retry-after")).isEqualTo("1");
      assertThat(result.getString("code")).isEqualTo("overloaded");
    }
  }

  @Test
  void requests_above_the_limit_in_flight_are_refused_until_others_are_answered() {
    HttpOptions options =
        HttpTestNode.options().withInstances(1).withLimits(HttpLimits.defaults().withInFlight(3));
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      store.hold();
      List<CompletableFuture<Reply>> waiting =
          IntStream.range(0, 3)
              .mapToObj(_ ->
                  CompletableFuture.supplyAsync(
                      () -> new HttpTestUser(node).send(alice.address(), "hold")))
              .toList();
      await().until(() -> store.taken.size() == 3);

      overloaded(alice.send(stranger(node), "one too many"));
      assertThat(open(alice, "/node").status()).isEqualTo(200);

      store.release();
      assertThat(waiting).allSatisfy(reply -> assertThat(reply.join().status()).isEqualTo(202));
      assertThat(alice.send(stranger(node), "again").status()).isEqualTo(202);
    }
  }

  @Test
  void a_client_that_disconnects_frees_its_slot() {
    HttpOptions options =
        HttpTestNode.options().withInstances(1).withLimits(HttpLimits.defaults().withInFlight(1));
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      store.hold();
      try (RawConnection connection = new RawConnection(node.port())) {
        connection.write(rawIdentity(alice));
        await().until(() -> store.held() == 1);
      }
      store.release();

      assertThat(alice.send(stranger(node), "next").status()).isEqualTo(202);
    }
  }

  @Test
  void a_user_who_calls_too_often_is_rate_limited() {
    HttpOptions options = HttpTestNode.options().withRates(new RateLimit(1, 3), RateLimit.OFF);
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      for (int i = 0; i < 3; i++) {
        assertThat(alice.send(stranger(node), "hi").status()).isEqualTo(202);
      }

      limited(alice.send(stranger(node), "hi"));
      assertThat(new HttpTestUser(node).send(alice.address(), "other").status()).isEqualTo(202);
    }
  }

  @Test
  void answers_show_the_remaining_rate_limit() {
    RateLimit limit = new RateLimit(1, 3);
    try (HttpTestNode node =
        HttpTestNode.with(store, HttpTestNode.options().withRates(limit, limit))) {
      HttpTestUser alice = new HttpTestUser(node);
      Reply sent = alice.send(stranger(node), "hi");

      assertThat(sent.header("ratelimit-policy")).isEqualTo("\"address\";q=3;w=3");
      assertThat(sent.header("ratelimit")).isEqualTo("\"address\";r=2;t=1");
      assertThat(open(alice, "/node").header("ratelimit")).startsWith("\"ip\";r=");
    }
  }

  @Test
  void an_unauthenticated_request_spends_no_tokens_of_the_user() {
    HttpOptions options = HttpTestNode.options().withRates(new RateLimit(1, 3), RateLimit.OFF);
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      Map<String, String> forged = alice.requestHeaders("GET", "/elsewhere", "", alice.ts);
      for (int i = 0; i < 10; i++) {
        assertThat(alice.call("GET", "/conversations", null, forged).status()).isEqualTo(401);
      }

      assertThat(alice.send(stranger(node), "hi").status()).isEqualTo(202);
    }
  }

  @Test
  void an_ip_address_that_calls_too_often_is_rate_limited_except_for_monitoring() {
    HttpOptions options = HttpTestNode.options().withRates(RateLimit.OFF, new RateLimit(1, 5));
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      List<Integer> statuses =
          IntStream.range(0, 6).mapToObj(_ -> open(alice, "/nothing").status()).toList();

      assertThat(statuses).contains(404, 429);
      limited(alice.send(stranger(node), "hi"));
      assertThat(open(alice, "/health/live").status()).isEqualTo(200);
    }
  }

  @Test
  void an_ip_address_pays_for_each_op_of_a_request() {
    HttpOptions options = HttpTestNode.options().withRates(RateLimit.OFF, new RateLimit(1, 100));
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      Hash chat = Hash.of(new byte[Hash.LENGTH]);
      HttpTestUser alice = new HttpTestUser(node);
      JsonObject[] ops = new JsonObject[90];
      Arrays.fill(ops, alice.title(chat, ChatKind.GROUP, "Tea"));
      assertThat(alice.ops(chat, ops).status()).isEqualTo(202);

      HttpTestUser bob = new HttpTestUser(node);
      Arrays.fill(ops, bob.title(chat, ChatKind.GROUP, "Tea"));
      assertThat(bob.ops(chat, ops).code()).isEqualTo("rate_limited");
    }
  }

  @Test
  void an_ip_address_pays_more_for_many_identities_than_for_one() {
    HttpOptions options = HttpTestNode.options().withRates(RateLimit.OFF, new RateLimit(1, 16));
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      List<String> addresses =
          IntStream.range(0, IdentitiesSize.MAX_USERS)
              .mapToObj(number -> String.format(Locale.ROOT, "0x%040x", number))
              .toList();
      String body = new JsonObject().put("addresses", addresses).encode();

      assertThat(new HttpTestUser(node).signed("POST", "/identities", body).status())
          .isEqualTo(200);
      limited(new HttpTestUser(node).signed("POST", "/identities", body));
    }
  }

  @Test
  void behind_a_trusted_proxy_the_forwarded_address_counts() {
    HttpOptions options =
        OptionsEditor.with(
            HttpTestNode.options().withRates(RateLimit.OFF, new RateLimit(1, 2)),
            "trustForwardedFor",
            true);
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      for (int i = 0; i < 2; i++) {
        assertThat(forwarded(alice, "9.9.9.9, 10.0.0.1").status()).isEqualTo(200);
      }

      assertThat(forwarded(alice, "8.8.8.8, 10.0.0.1").status()).isEqualTo(429);
      assertThat(forwarded(alice, "9.9.9.9, 10.0.0.2").status()).isEqualTo(200);
    }
  }

  @Test
  void untrusted_forwarding_headers_change_nothing() {
    HttpOptions options =
        HttpTestNode.options()
            .withAccess(Access.OPEN)
            .withRates(RateLimit.OFF, new RateLimit(1, 3));
    try (HttpTestNode node = HttpTestNode.with(store, options)) {
      HttpTestUser alice = new HttpTestUser(node);
      List<Integer> statuses =
          IntStream.range(0, 4).mapToObj(i -> forwarded(alice, "10.0.0." + i).status()).toList();

      assertThat(statuses).contains(429);
    }
  }

  private static Reply forwarded(HttpTestUser user, String value) {
    return user.call("GET", "/node", null, Map.of("X-Forwarded-For", value));
  }

  private static Reply open(HttpTestUser user, String path) {
    return user.call("GET", path, null, Map.of());
  }

  private static Address stranger(HttpTestNode node) {
    return new HttpTestUser(node).address();
  }

  private static String rawIdentity(HttpTestUser user) {
    String path = "/identity/" + user.address();
    StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\nhost: localhost\r\n");
    user.requestHeaders("GET", path, "", user.ts)
        .forEach((name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
    return request.append("\r\n").toString();
  }

  private static void overloaded(Reply reply) {
    refused(reply, "overloaded");
  }

  private static void refused(Reply reply, String code) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(503);
    assertThat(reply.code()).isEqualTo(code);
    assertThat(reply.header("retry-after")).isEqualTo(code.equals("overloaded") ? "1" : "5");
  }

  private static void limited(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(429);
    assertThat(reply.code()).isEqualTo("rate_limited");
    assertThat(Integer.parseInt(reply.header("retry-after"))).isPositive();
  }
}

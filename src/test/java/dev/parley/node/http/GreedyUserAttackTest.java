package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.server.HttpLimits;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One user tries to take all the memory for requests and responses.
@Tag("slow")
class GreedyUserAttackTest {

  private static final long MEMORY = 16 << 20;

  @TempDir private Path directory;

  private final List<RawConnection> open = new ArrayList<>();

  private static HttpOptions options() {
    return HttpTestNode.options()
        .withInstances(1)
        .withLimits(HttpLimits.defaults().withMemoryBytes(MEMORY));
  }

  private static double memory(HttpTestNode node) {
    return node.meters.get("parley.http.memory").gauge().value();
  }

  private static String read(HttpTestUser user, HttpTestUser peer) {
    String path = "/dialogs/" + peer.address() + "/messages?limit=500";
    StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\nhost: localhost\r\n");
    user.requestHeaders("GET", path, "", user.ts)
        .forEach((name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
    return request.append("\r\n").toString();
  }

  @AfterEach
  void closeAll() {
    open.forEach(RawConnection::close);
  }

  @Test
  void unread_long_answers_stay_within_the_budget_and_others_are_served() {
    try (HttpTestNode node = HttpTestNode.withStore(directory, options())) {
      HttpTestUser greedy = new HttpTestUser(node);
      HttpTestUser peer = new HttpTestUser(node);
      for (int i = 0; i < 8; i++) {
        greedy.send(peer.address(), "x".repeat(64 * 1024));
      }
      String request = read(greedy, peer);
      for (int i = 0; i < 30; i++) {
        // More than the kernel's buffers take.
        open.add(new RawConnection(node.port()).write(request.repeat(40)));
      }

      HttpTestUser other = new HttpTestUser(node);
      for (int i = 0; i < 20; i++) {
        assertThat(other.send(peer.address(), "hi " + i).status()).isEqualTo(202);
        assertThat(memory(node)).isLessThanOrEqualTo(MEMORY);
      }
      assertThat(other.get("/dialogs/" + peer.address() + "/messages").status()).isEqualTo(200);

      open.forEach(RawConnection::close);
      await().untilAsserted(() -> assertThat(memory(node)).isZero());
    }
  }

  @Test
  void a_client_that_does_not_read_is_disconnected_when_others_wait() {
    HttpOptions patient =
        options()
            .withLimits(
                HttpLimits.defaults()
                    .withMemoryBytes(4 << 20)
                    .withTimes(Duration.ofHours(1), Duration.ofSeconds(10)));
    try (HttpTestNode node = HttpTestNode.withStore(directory, patient)) {
      HttpTestUser greedy = new HttpTestUser(node);
      HttpTestUser peer = new HttpTestUser(node);
      for (int i = 0; i < 8; i++) {
        greedy.send(peer.address(), "x".repeat(64 * 1024));
      }
      String request = read(greedy, peer);
      for (int i = 0; i < 10; i++) {
        open.add(new RawConnection(node.port()).write(request.repeat(40)));
      }

      await().until(() -> node.meters.get("parley.http.connections").gauge().value() < open.size());
    }
  }

  @Test
  void endless_large_writes_of_one_user_do_not_block_another() {
    FaultyStore store = new FaultyStore();
    try (HttpTestNode node = HttpTestNode.with(store, options())) {
      HttpTestUser greedy = new HttpTestUser(node);
      HttpTestUser peer = new HttpTestUser(node);
      store.hold();
      for (int i = 0; i < 100; i++) {
        String text = "x".repeat(60_000) + i;
        open.add(new RawConnection(node.port()).write(write(greedy, peer, text)));
      }
      await().until(() -> store.taken.size() > 5);

      HttpTestUser other = new HttpTestUser(node);
      open.add(new RawConnection(node.port()).write(write(other, peer, "hi")));
      await().until(() -> store.taken.stream().anyMatch(it -> it.author().equals(other.address())));
      assertThat(store.taken).hasSizeLessThan(60);
      assertThat(memory(node)).isLessThanOrEqualTo(MEMORY);
      store.release();
      assertThat(open.get(100).readAnswer()).startsWith("HTTP/1.1 202");
    }
  }

  private static String write(HttpTestUser user, HttpTestUser peer, String text) {
    Message message =
        Message.dialog(peer.address(), 0, text, Bytes.EMPTY, user.unsigned(++user.ts));
    String path = "/dialogs/" + peer.address() + "/messages";
    return HttpProtocolTest.raw(user, path, message, text, "");
  }

  @Test
  void a_client_that_sends_requests_but_never_reads_is_paused() {
    try (HttpTestNode node = HttpTestNode.with(new FaultyStore(), options())) {
      String requests = "GET /openapi.json HTTP/1.1\r\nhost: localhost\r\n\r\n".repeat(1_000);
      RawConnection deaf = new RawConnection(node.port());
      open.add(deaf);
      Thread asking =
          new Thread(() -> {
            for (int i = 0; i < 100 && deaf.tryWrite(requests); i++) {}
          });
      asking.setDaemon(true);
      asking.start();

      await().until(() -> memory(node) > 0);
      HttpTestUser other = new HttpTestUser(node);
      assertThat(other.send(other.address(), "hi").status()).isEqualTo(202);
      assertThat(memory(node)).isLessThan(1 << 20);
    }
  }

  @Test
  void the_longest_identities_fit_into_the_memory_that_is_reserved_before_the_request_is_read() {
    try (HttpTestNode node = HttpTestNode.withStore(directory, options())) {
      JsonArray users = new JsonArray();
      for (int i = 0; i < 80; i++) {
        HttpTestUser user = new HttpTestUser(node);
        assertThat(user.publish(new byte[Limits.BLOB_BYTES]).status()).isLessThan(300);
        users.add(user.address().toString());
      }
      HttpTestUser greedy = new HttpTestUser(node);
      String body = JsonObject.of("addresses", users).encode();
      await()
          .until(() ->
              greedy.signed("POST", "/identities", body).json().getJsonArray("identities").size()
                  == 80);
      int answerBytes = greedy.signed("POST", "/identities", body).body().length();
      await().until(() -> memory(node) == 0);

      StringBuilder head = new StringBuilder("POST /identities HTTP/1.1\r\nhost: localhost\r\n");
      head.append("content-type: application/json\r\ncontent-length: " + body.length() + "\r\n");
      greedy
          .requestHeaders("POST", "/identities", body, greedy.ts)
          .forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
      open.add(new RawConnection(node.port()).write(head + "\r\n"));

      await().untilAsserted(() -> assertThat(memory(node)).isGreaterThan(answerBytes));
    }
  }
}

package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.server.HttpLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Connections that send almost nothing are closed, and others are served meanwhile.
@Tag("slow")
class SlowlorisAttackTest {

  private static final HttpOptions OPTIONS =
      HttpTestNode.options()
          .withLimits(
              HttpLimits.defaults()
                  .withInFlight(2)
                  .withTimes(Duration.ofSeconds(30), Duration.ofMillis(600)));

  private final FaultyStore store = new FaultyStore();

  @Test
  void a_slow_request_head_is_closed_with_408() {
    try (HttpTestNode node = HttpTestNode.with(store, OPTIONS);
        RawConnection connection = new RawConnection(node.port())) {
      connection.write("GET /node HTTP/1.1\r\n");
      drip(connection, "x-slow: y\r\n");

      assertThat(connection.readAll())
          .startsWith("HTTP/1.1 408")
          .contains("request_timeout", "x-request-id: ");
    }
  }

  @Test
  void a_slow_body_is_closed_with_408_and_not_stored() {
    try (HttpTestNode node = HttpTestNode.with(store, OPTIONS);
        RawConnection connection = new RawConnection(node.port())) {
      connection.write(unfinished(node));
      drip(connection, " ");

      assertThat(connection.readAll()).startsWith("HTTP/1.1 408");
      assertThat(store.taken).isEmpty();
    }
  }

  @Test
  void a_second_request_on_a_connection_has_no_more_time_than_the_first() {
    try (HttpTestNode node = HttpTestNode.with(store, OPTIONS);
        RawConnection connection = new RawConnection(node.port())) {
      connection.write("GET /node HTTP/1.1\r\nhost: localhost\r\n\r\n");
      assertThat(connection.readAnswer()).startsWith("HTTP/1.1 200");
      connection.write("GET /node HTTP/1.1\r\n");
      drip(connection, "x-slow: y\r\n");

      assertThat(connection.readAll()).startsWith("HTTP/1.1 408");
    }
  }

  @Test
  void slow_senders_take_no_slots_from_others() {
    List<RawConnection> slow = new ArrayList<>();
    try (HttpTestNode node = HttpTestNode.with(store, OPTIONS)) {
      for (int i = 0; i < 200; i++) {
        slow.add(new RawConnection(node.port()).write(unfinished(node)));
      }

      HttpTestUser alice = new HttpTestUser(node);
      assertThat(alice.send(new HttpTestUser(node).address(), "hi").status()).isEqualTo(202);
      assertThat(slow)
          .allSatisfy(connection -> assertThat(connection.readAll()).startsWith("HTTP/1.1 408"));
    } finally {
      slow.forEach(RawConnection::close);
    }
  }

  @Test
  void stalled_long_bodies_are_evicted_for_others() {
    HttpOptions little =
        HttpTestNode.options()
            .withInstances(1)
            .withLimits(HttpLimits.defaults().withMemoryBytes(4 << 20));
    List<RawConnection> slow = new ArrayList<>();
    try (HttpTestNode node = HttpTestNode.with(store, little)) {
      for (int i = 0; i < 30; i++) {
        String begun = unfinished(node).replace("length: 1000", "length: 250000");
        slow.add(new RawConnection(node.port()).write(begun));
      }

      HttpTestUser alice = new HttpTestUser(node);
      assertThat(alice.send(new HttpTestUser(node).address(), "hi").status()).isEqualTo(202);
      String largest = "x".repeat(64 * 1024);
      assertThat(alice.send(new HttpTestUser(node).address(), largest).status()).isEqualTo(202);
    } finally {
      slow.forEach(RawConnection::close);
    }
  }

  /// Sends a little again and again, for as long as the other side lets it.
  private static void drip(RawConnection connection, String drop) {
    Thread dripping =
        new Thread(() -> {
          while (connection.tryWrite(drop)) {
            java.util.concurrent.locks.LockSupport.parkNanos(50_000_000);
          }
        });
    dripping.setDaemon(true);
    dripping.start();
  }

  private static String unfinished(HttpTestNode node) {
    HttpTestUser user = new HttpTestUser(node);
    String path = "/dialogs/" + user.address() + "/messages";
    StringBuilder head = new StringBuilder("POST " + path + " HTTP/1.1\r\nhost: localhost\r\n");
    user.requestHeaders("POST", path, "", user.ts)
        .forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    return head.append("content-type: application/json\r\ncontent-length: 1000\r\n\r\n{")
        .toString();
  }
}

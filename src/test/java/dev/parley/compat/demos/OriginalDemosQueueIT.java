package dev.parley.compat.demos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs that are written as the documentation of the original clients says: they listen only
/// once they are connected, and send one message right after the other.
@Order(1)
@Tag("release")
class OriginalDemosQueueIT {

  private static final int RUNS = TestSize.of(2, 20);
  private static final int MESSAGES = 30;

  @TempDir static Path data;

  private static JarNode node;

  @BeforeAll
  static void start() throws Exception {
    node =
        JarNode.in(
            data,
            Map.of(
                "PARLEY_DEMOS_SIGNALING_PORT",
                "0",
                "PARLEY_DEMOS_L2PS_PORT",
                "0",
                "PARLEY_DEMOS_L2PS_NETWORKS",
                "one",
                "PARLEY_DEMOS_L2PS_REGISTRATIONS_PER_MINUTE",
                "0"),
            "--data",
            data.resolve("node").toString(),
            "--roles",
            "demos-signaling,demos-l2ps");
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  private static String url(String role) throws IOException {
    return node.output().replaceAll("(?s).*" + role + "=(ws://[^ ]+).*", "$1");
  }

  private static JsonObject texts(String to, int run) {
    JsonArray texts = new JsonArray();
    IntStream.range(0, MESSAGES).forEach(number -> texts.add(text(run, number)));
    return new JsonObject().put("to", to).put("texts", texts);
  }

  private static String text(int run, int number) {
    return run + "." + number;
  }

  private static void hearsAll(OriginalDemosClient client, int run) {
    for (int number = 0; number < MESSAGES; number++) {
      assertThat(client.event("message").getString("text")).isEqualTo(text(run, number));
    }
  }

  @Test
  void all_messages_to_an_offline_peer_are_sent_and_arrive_in_order() throws Exception {
    try (OriginalDemosClient alice = OriginalDemosClient.start();
        OriginalDemosClient bob = OriginalDemosClient.start()) {
      JsonObject toBob = signaling("bob", "b2");
      alice.does("connectThenListen", signaling("alice", "a1"));
      // His key is known from now on.
      bob.does("connectThenListen", toBob);
      for (int run = 0; run < RUNS; run++) {
        bob.does("disconnect", new JsonObject());
        assertThat(alice.event("left").getString("peer")).isEqualTo("bob");
        alice.does("sendAll", texts("bob", run));
        for (int number = 0; number < MESSAGES; number++) {
          assertThat(alice.event("queued").getString("peer")).isEqualTo("bob");
        }
        bob.does("connectThenListen", toBob);
        hearsAll(bob, run);
      }
    }
  }

  private static JsonObject signaling(String id, String seed) throws IOException {
    return new JsonObject()
        .put("url", url("demos-signaling"))
        .put("id", id)
        .put("seed", seed.repeat(64));
  }

  @Test
  void all_messages_on_an_l2ps_network_arrive_in_order() throws Exception {
    try (OriginalDemosClient alice = OriginalDemosClient.startL2ps();
        OriginalDemosClient bob = OriginalDemosClient.startL2ps()) {
      alice.does("connectThenListen", l2ps("a1"));
      for (int run = 0; run <= RUNS; run++) {
        String address = bob.does("connectThenListen", l2ps("b2")).getString("result");
        if (run > 0) {
          hearsAll(bob, run);
        }
        bob.does("disconnect", new JsonObject());
        alice.does("sendAll", texts(address, run + 1));
      }
    }
  }

  private static JsonObject l2ps(String seed) throws IOException {
    return new JsonObject()
        .put("url", url("demos-l2ps"))
        .put("network", "one")
        .put("seed", seed.repeat(32));
  }
}

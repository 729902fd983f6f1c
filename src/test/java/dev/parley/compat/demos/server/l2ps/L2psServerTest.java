package dev.parley.compat.demos.server.l2ps;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class L2psServerTest {

  @TempDir private Path data;

  private RunningServer server;

  @BeforeEach
  void start() {
    server = RunningServer.start(data);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void a_new_client_gets_the_peer_list_and_peers_are_told_of_joins_and_leaves() {
    try (Peer ann = Peer.registered(server, 1)) {
      try (Peer bob = Peer.connect(server, 2)) {
        JsonObject registered = bob.ask(bob.registration(RunningServer.NETWORK));
        assertThat(registered.getJsonObject("payload").getJsonArray("onlinePeers"))
            .isEqualTo(new JsonArray().add(ann.address));
        assertThat(ann.read("peer_joined")).isEqualTo(key(bob));
      }
      assertThat(ann.read("peer_left").getString("publicKey")).hasSize(64);
      ann.hasHeardAll();
    }
  }

  @Test
  void networks_do_not_see_each_other() {
    try (Peer ann = Peer.registered(server, 1);
        Peer bob = Peer.connect(server, 2)) {
      JsonObject registered = bob.ask(bob.registration("other"));
      assertThat(registered.getJsonObject("payload").getJsonArray("onlinePeers")).isEmpty();
      assertThat(ann.send(bob.address, "h").getString("type")).isEqualTo("message_queued");
      bob.hasHeardAll();
      ann.hasHeardAll();
    }
  }

  @Test
  void a_letter_reaches_an_online_recipient_unchanged_and_its_sender_is_told() {
    try (Peer ann = Peer.registered(server, 1);
        Peer bob = Peer.registered(server, 2)) {
      ann.read("peer_joined");
      JsonObject frame = Peer.letter(bob.address, "h", "Y3Q=");
      JsonObject encrypted = frame.getJsonObject("payload").getJsonObject("encrypted");
      encrypted.put("unknown", new JsonArray().add("kept"));
      frame.put("requestId", "req_1");

      JsonObject sent = ann.ask(frame);
      JsonObject came = bob.read();
      assertThat(sent.getString("type")).isEqualTo("message_sent");
      assertThat(sent.getString("requestId")).isEqualTo("req_1");
      assertThat(sent.getJsonObject("payload"))
          .isEqualTo(new JsonObject().put("messageHash", "h").put("l2psStatus", "submitted"));
      assertThat(came.containsKey("requestId")).isFalse();
      assertThat(came.getJsonObject("payload"))
          .isEqualTo(
              new JsonObject()
                  .put("from", ann.address)
                  .put("encrypted", encrypted)
                  .put("messageHash", "h")
                  .put("offline", false));
    }
  }

  @Test
  void letters_of_one_sender_come_in_order() {
    try (Peer ann = Peer.registered(server, 1);
        Peer bob = Peer.registered(server, 2)) {
      ann.read("peer_joined");
      for (int i = 0; i < 500; i++) {
        ann.say(Peer.letter(bob.address, "h" + i, "Y3Q="));
      }
      for (int i = 0; i < 500; i++) {
        assertThat(bob.read("message").getString("messageHash")).isEqualTo("h" + i);
        assertThat(ann.read("message_sent").getString("messageHash")).isEqualTo("h" + i);
      }
    }
  }

  @Test
  void queued_letters_are_delivered_once_and_in_order_even_after_a_restart() {
    try (Peer ann = Peer.registered(server, 1)) {
      for (int i = 0; i < 150; i++) {
        assertThat(ann.send("02".repeat(32), "x" + i).getString("type"))
            .isEqualTo("message_queued");
      }
      Peer absent = Peer.connect(server, 2);
      for (int i = 0; i < 20; i++) {
        assertThat(ann.send(absent.address, "h" + i).getString("type")).isEqualTo("message_queued");
      }
      absent.close();
    }
    server.restart();
    try (Peer bob = Peer.registered(server, 2)) {
      for (int i = 0; i < 20; i++) {
        JsonObject came = bob.read("message");
        assertThat(came.getString("messageHash")).isEqualTo("h" + i);
        assertThat(came.getBoolean("offline")).isTrue();
      }
      // It has them a moment before the disk knows it.
      await().untilAsserted(() -> assertStatuses(bob, 1, "sent", 20));
    }
    server.restart();
    try (Peer bob = Peer.registered(server, 2)) {
      bob.hasHeardAll();
    }
  }

  @Test
  void every_socket_of_an_address_gets_its_letters() {
    try (Peer ann = Peer.registered(server, 1);
        Peer bob = Peer.registered(server, 2)) {
      ann.read("peer_joined");
      try (Peer again = Peer.registered(server, 2)) {
        ann.send(bob.address, "h1");
        assertThat(bob.read("message").getString("messageHash")).isEqualTo("h1");
        assertThat(again.read("message").getString("messageHash")).isEqualTo("h1");
      }
      ann.send(bob.address, "h2");
      assertThat(bob.read("message").getString("messageHash")).isEqualTo("h2");
      ann.hasHeardAll();
    }
  }

  @Test
  void the_newest_socket_wins_if_so_configured() {
    server.close();
    server =
        RunningServer.start(data, OptionsEditor.with(RunningServer.options(), "newestWins", true));
    try (Peer old = Peer.registered(server, 2);
        Peer young = Peer.registered(server, 2)) {
      assertThat(old.isHungUp()).isTrue();
      try (Peer ann = Peer.registered(server, 1)) {
        young.read("peer_joined");
        assertThat(ann.send(young.address, "h").getString("type")).isEqualTo("message_sent");
        young.read("message");
      }
    }
  }

  @Test
  void a_socket_that_registers_again_stays_open_and_loses_its_old_address() {
    try (Peer ann = Peer.registered(server, 1);
        Peer bob = Peer.registered(server, 2)) {
      ann.read("peer_joined");
      bob.register();
      ann.hasHeardAll();
      assertThat(bob.ask(bob.registration("other")).getString("type")).isEqualTo("registered");
      assertThat(ann.read("peer_left")).isEqualTo(key(bob));
      assertThat(peers(ann)).containsExactly(ann.address);
      assertThat(peers(bob)).containsExactly(bob.address);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0x", "0X", ""})
  void a_key_is_accepted_in_every_spelling_and_normalized_in_answers(String prefix) {
    try (Peer ann = Peer.connect(server, 1);
        Peer bob = Peer.registered(server, 2)) {
      String spelled = prefix + ann.address.toUpperCase(Locale.ROOT);
      JsonObject registration =
          ann.registration(RunningServer.NETWORK, spelled, server.now.incrementAndGet());
      JsonObject payload = registration.getJsonObject("payload");
      payload.put("proof", prefix + payload.getString("proof").toUpperCase(Locale.ROOT));

      assertThat(ann.ask(registration).getJsonObject("payload").getString("publicKey"))
          .isEqualTo(ann.address);
      assertThat(bob.read("peer_joined")).isEqualTo(key(ann));
      assertThat(bob.send(spelled, "h").getString("type")).isEqualTo("message_sent");
      assertThat(ann.read("message").getString("from")).isEqualTo(bob.address);
      JsonObject asked = new JsonObject().put("targetId", spelled);
      assertThat(bob.ask(Peer.frame("request_public_key", asked, 0)).getJsonObject("payload"))
          .isEqualTo(new JsonObject().put("targetId", ann.address).put("publicKey", ann.address));
    }
  }

  @Test
  void with_acks_unacknowledged_letters_stay_on_the_server() {
    try (Peer ann = Peer.registered(server, 1)) {
      Peer bob = Peer.connect(server, 2);
      for (int i = 0; i < 3; i++) {
        ann.send(bob.address, "h" + i);
      }
      JsonObject registration = bob.registration(RunningServer.NETWORK);
      registration.getJsonObject("payload").put("acks", true);
      assertThat(bob.ask(registration).getString("type")).isEqualTo("registered");
      ann.read("peer_joined");
      JsonObject first = bob.read("message");
      assertThat(first.getString("messageHash")).isEqualTo("h0");
      bob.say(Peer.frame("ack", new JsonObject().put("ackId", first.getString("ackId")), 0));
      assertThat(bob.read("message").getString("messageHash")).isEqualTo("h1");
      assertThat(bob.read("message").getString("messageHash")).isEqualTo("h2");
      bob.hasHeardAll();
      bob.close();
      ann.read("peer_left");
      try (Peer again = Peer.registered(server, 2)) {
        assertThat(again.read("message").getString("messageHash")).isEqualTo("h1");
        assertThat(again.read("message").getString("messageHash")).isEqualTo("h2");
      }
    }
  }

  @Test
  void a_proof_may_name_the_network() {
    try (Peer ann = Peer.connect(server, 1)) {
      long now = server.now.incrementAndGet();
      JsonObject registration = ann.registration(RunningServer.NETWORK, ann.address, now);
      String text = "register:" + RunningServer.NETWORK + ":" + ann.address + ":" + now;
      registration.getJsonObject("payload").put("proof", ann.sign(text));

      assertThat(ann.ask(registration).getString("type")).isEqualTo("registered");
    }
  }

  @Test
  void one_older_proof_registers_a_key_on_several_networks() {
    try (Peer here = Peer.connect(server, 1);
        Peer there = Peer.connect(server, 1)) {
      JsonObject registration = here.registration(RunningServer.NETWORK);
      assertThat(here.ask(registration).getString("type")).isEqualTo("registered");
      registration.getJsonObject("payload").put("l2psUid", "other");
      assertThat(there.ask(registration).getString("type")).isEqualTo("registered");
      assertThat(peers(here)).containsExactly(here.address);
    }
  }

  @Test
  void a_repeat_gets_the_first_answer_again_and_is_delivered_once() {
    try (Peer ann = Peer.registered(server, 1)) {
      Peer absent = Peer.connect(server, 2);
      assertThat(ann.send(absent.address, "h").getJsonObject("payload"))
          .isEqualTo(new JsonObject().put("messageHash", "h").put("status", "queued"));
      JsonObject again =
          new JsonObject().put("messageHash", "h").put("status", "queued").put("duplicate", true);
      assertThat(ann.send(absent.address, "h").getJsonObject("payload")).isEqualTo(again);
      absent.register().read("message");
      ann.read("peer_joined");
      absent.hasHeardAll();
      assertThat(ann.ask(Peer.letter(absent.address, "h", "YW5ldw==")).getJsonObject("payload"))
          .isEqualTo(again);
      assertThat(ann.send(absent.address, "live").getString("type")).isEqualTo("message_sent");
      absent.read("message");
      assertThat(ann.send(absent.address, "live").getJsonObject("payload"))
          .isEqualTo(
              new JsonObject()
                  .put("messageHash", "live")
                  .put("l2psStatus", "submitted")
                  .put("duplicate", true));
      absent.hasHeardAll();
      absent.close();
    }
  }

  @Test
  void paging_history_by_time_returns_every_letter_once() {
    try (Peer ann = Peer.registered(server, 1)) {
      String bob = "b".repeat(64);
      for (int i = 0; i < 10; i++) {
        ann.send(bob, "h" + i);
      }
      List<String> seen = new ArrayList<>();
      JsonObject more = new JsonObject().put("limit", 3);
      JsonObject page;
      do {
        page = ann.ask(ann.history(bob, more)).getJsonObject("payload");
        JsonArray letters = page.getJsonArray("messages");
        letters.forEach(letter -> seen.add(((JsonObject) letter).getString("messageHash")));
        // A number or its digits.
        Long last = letters.getJsonObject(letters.size() - 1).getLong("timestamp");
        more.put("before", seen.size() % 2 == 0 ? last : last.toString());
      } while (page.getBoolean("hasMore"));
      assertThat(seen).containsExactly("h9", "h8", "h7", "h6", "h5", "h4", "h3", "h2", "h1", "h0");
    }
  }

  @Test
  void letters_of_equal_time_are_paged_by_id() {
    try (Peer ann = Peer.registered(server, 1)) {
      String bob = "b".repeat(64);
      ann.send(bob, "first");
      // Until the clock has caught up, all letters have the time of the first one.
      server.now.addAndGet(-60_000);
      for (int i = 0; i < 6; i++) {
        ann.send(bob, "h" + i);
      }
      List<String> seen = new ArrayList<>();
      JsonObject more = new JsonObject().put("limit", 2);
      JsonObject page;
      do {
        page = ann.ask(ann.history(bob, more)).getJsonObject("payload");
        JsonArray letters = page.getJsonArray("messages");
        letters.forEach(letter -> seen.add(((JsonObject) letter).getString("messageHash")));
        JsonObject last = letters.getJsonObject(letters.size() - 1);
        more.put("before", last.getLong("timestamp")).put("beforeId", last.getString("id"));
      } while (page.getBoolean("hasMore"));
      assertThat(seen).hasSize(7).doesNotHaveDuplicates();
    }
  }

  @Test
  void a_page_of_history_has_a_size_limit() {
    try (Peer ann = Peer.registered(server, 1)) {
      String bob = "b".repeat(64);
      ann.send(bob, "h");
      ann.send(bob, "h2");
      for (Object limit : new Object[] {0, -5, 1.5}) {
        JsonObject one = ann.ask(ann.history(bob, new JsonObject().put("limit", limit)));
        assertThat(one.getJsonObject("payload").getJsonArray("messages")).hasSize(1);
        assertThat(one.getJsonObject("payload").getBoolean("hasMore")).isTrue();
      }
      JsonObject all = ann.ask(ann.history(bob, new JsonObject().put("limit", 1e9)));
      assertThat(all.getJsonObject("payload").getJsonArray("messages")).hasSize(2);
      JsonObject nothing = ann.ask(ann.history("c".repeat(64), new JsonObject()));
      assertThat(nothing.getJsonObject("payload").getBoolean("hasMore")).isFalse();
    }
  }

  @Test
  void a_request_is_answered_after_the_letters_before_it() {
    try (Peer ann = Peer.registered(server, 1)) {
      for (int i = 0; i < 50; i++) {
        ann.say(Peer.letter("b".repeat(64), "h" + i, "Y3Q="));
      }
      ann.say(Peer.frame("discover", new JsonObject(), 0));
      for (int i = 0; i < 50; i++) {
        ann.read("message_queued");
      }
      ann.read("discover_response");
    }
  }

  @Test
  void letters_missed_during_a_disconnect_are_delivered_later() {
    try (Peer ann = Peer.registered(server, 1)) {
      Peer bob = Peer.registered(server, 2);
      ann.read("peer_joined");
      for (int i = 0; i < 100; i++) {
        ann.say(Peer.letter(bob.address, "h" + i, "Y3Q="));
        if (i == 50) {
          bob.read("message");
          bob.close();
        }
      }
      for (int heard = 0; heard < 101; heard++) {
        // The answers, and that bob has left.
        ann.read();
      }
      assertThat(ann.send(bob.address, "last").getString("type")).isEqualTo("message_queued");
      Set<String> waiting = waiting(ann, bob.address);
      assertThat(waiting).contains("last");
      for (int i = 1; i < 100; i++) {
        assertThat(waiting).contains("h" + i);
      }
      try (Peer back = Peer.registered(server, 2)) {
        while (!waiting.isEmpty()) {
          waiting.remove(back.read("message").getString("messageHash"));
        }
      }
    }
  }

  private static Set<String> waiting(Peer asking, String other) {
    JsonObject page = asking.ask(asking.history(other, new JsonObject().put("limit", 200)));
    Set<String> hashes = new HashSet<>();
    for (Object one : page.getJsonObject("payload").getJsonArray("messages")) {
      JsonObject letter = (JsonObject) one;
      if (letter.getString("status").equals("queued")) {
        hashes.add(letter.getString("messageHash"));
      }
    }
    return hashes;
  }

  @Test
  void a_request_without_a_websocket_upgrade_gets_an_explanation()
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/x"))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(426);
    assertThat(answer.body()).isEqualTo("WebSocket upgrade required");
  }

  private void assertStatuses(Peer asking, int other, String status, int count) {
    try (Peer peer = Peer.connect(server, other)) {
      JsonObject page = asking.ask(asking.history(peer.address, new JsonObject()));
      List<String> statuses = new ArrayList<>();
      page.getJsonObject("payload")
          .getJsonArray("messages")
          .forEach(letter -> statuses.add(((JsonObject) letter).getString("status")));
      assertThat(statuses).hasSize(count).containsOnly(status);
    }
  }

  private static JsonObject key(Peer peer) {
    return new JsonObject().put("publicKey", peer.address);
  }

  private static List<Object> peers(Peer asking) {
    return asking
        .ask(Peer.frame("discover", new JsonObject(), 0))
        .getJsonObject("payload")
        .getJsonArray("peers")
        .stream()
        .toList();
  }
}

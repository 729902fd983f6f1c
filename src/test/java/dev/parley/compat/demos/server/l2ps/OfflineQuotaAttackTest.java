package dev.parley.compat.demos.server.l2ps;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One sender wants to fill the store with letters to people who never come.
@Tag("slow")
class OfflineQuotaAttackTest {

  private static final int LIMIT = 200;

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
  void the_queue_quota_of_a_sender_holds_across_recipients_sockets_and_restarts() {
    try (Peer eve = Peer.registered(server, 3);
        Peer again = Peer.registered(server, 3)) {
      for (int i = 0; i < LIMIT; i++) {
        Peer socket = i % 2 == 0 ? eve : again;
        assertThat(socket.send(Peer.nobody(i), "h").getString("type")).isEqualTo("message_queued");
      }
      assertRefused(eve.send(Peer.nobody(-1), "h"));
      assertRefused(again.send(Peer.nobody(-1), "h"));
    }
    server.restart();
    try (Peer eve = Peer.registered(server, 3)) {
      assertRefused(eve.send(Peer.nobody(-1), "h"));
    }
  }

  @Test
  void a_full_quota_blocks_neither_other_senders_nor_live_delivery() {
    try (Peer eve = Peer.registered(server, 3);
        Peer ann = Peer.registered(server, 1)) {
      eve.read("peer_joined");
      for (int i = 0; i < LIMIT; i++) {
        eve.send(Peer.nobody(i), "h");
      }
      assertThat(ann.send(Peer.nobody(-3), "h").getString("type")).isEqualTo("message_queued");
      assertThat(eve.send(ann.address, "h").getString("type")).isEqualTo("message_sent");
    }
  }

  @Test
  void a_fetched_letter_frees_exactly_one_slot_of_the_quota() {
    try (Peer eve = Peer.registered(server, 3)) {
      try (Peer bob = Peer.connect(server, 2)) {
        eve.send(bob.address, "fetched");
        for (int i = 1; i < LIMIT; i++) {
          eve.send(Peer.nobody(i), "h");
        }
        assertRefused(eve.send(Peer.nobody(-1), "h"));
        bob.register().read("message");
        bob.hasHeardAll();
        eve.read("peer_joined");
      }
      eve.read("peer_left");
      assertThat(eve.send(Peer.nobody(-1), "h").getString("type")).isEqualTo("message_queued");
      assertRefused(eve.send(Peer.nobody(-2), "h"));
    }
  }

  private static void assertRefused(JsonObject answer) {
    assertThat(answer.getJsonObject("payload"))
        .isEqualTo(
            new JsonObject()
                .put("code", "L2PS_SUBMIT_FAILED")
                .put("message", "Offline message limit reached"));
  }
}

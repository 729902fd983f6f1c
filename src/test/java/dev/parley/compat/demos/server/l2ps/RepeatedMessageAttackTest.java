package dev.parley.compat.demos.server.l2ps;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody sends one message again and again, to have it delivered or kept as often.
class RepeatedMessageAttackTest {

  private static final int TIMES = 1_000;

  @TempDir private Path data;

  @Test
  void a_repeated_message_is_delivered_and_stored_once_whatever_its_content() {
    try (RunningServer server = RunningServer.start(data);
        Peer eve = Peer.registered(server, 3);
        Peer ann = Peer.registered(server, 1)) {
      eve.read("peer_joined");
      for (String to : new String[] {ann.address, Peer.nobody(1)}) {
        for (int i = 0; i < TIMES; i++) {
          eve.say(Peer.letter(to, "h", "x" + i));
        }
        for (int i = 0; i < TIMES; i++) {
          JsonObject answer = eve.read().getJsonObject("payload");
          assertThat(answer.getBoolean("duplicate", false)).isEqualTo(i > 0);
        }
        JsonObject page = eve.ask(eve.history(to, new JsonObject())).getJsonObject("payload");
        assertThat(page.getJsonArray("messages")).hasSize(1);
      }
      ann.read("message");
      ann.hasHeardAll();
    }
  }

  @Test
  void repeats_do_not_use_up_the_queue_quota() {
    try (RunningServer server = RunningServer.start(data);
        Peer ann = Peer.registered(server, 1)) {
      for (int i = 0; i < 400; i++) {
        assertThat(ann.send(Peer.nobody(1), "h").getString("type")).isEqualTo("message_queued");
      }
      assertThat(ann.send(Peer.nobody(2), "h").getString("type")).isEqualTo("message_queued");
    }
  }
}

package dev.parley.compat.demos.server.l2ps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody registers again and again: each time there is a signature to verify.
class RegistrationFloodAttackTest {

  @TempDir private Path data;

  private static JsonObject wrong(Peer peer) {
    JsonObject frame = peer.registration(RunningServer.NETWORK);
    frame.getJsonObject("payload").put("proof", "ab".repeat(64));
    return frame;
  }

  private static void requireLimited(JsonObject answer, long longest) {
    JsonObject payload = answer.getJsonObject("payload");
    assertThat(payload.getString("code")).as(answer.encode()).isEqualTo("RATE_LIMITED");
    assertThat(payload.getLong("retryAfterMs")).isBetween(1L, longest);
  }

  @Test
  void registration_attempts_are_limited_per_connection() {
    try (RunningServer server = RunningServer.start(data);
        Peer eve = Peer.connect(server, 3);
        Peer ann = Peer.connect(server, 1)) {
      for (int i = 0; i < 5; i++) {
        assertThat(eve.ask(wrong(eve)).getJsonObject("payload").getString("code"))
            .isEqualTo("INVALID_PROOF");
      }
      requireLimited(eve.ask(eve.registration(RunningServer.NETWORK)), 10_000);
      ann.register();
    }
  }

  @Test
  void registration_attempts_are_limited_per_address_and_minute() {
    L2psServerOptions options =
        OptionsEditor.with(RunningServer.options(), "registrationsPerMinute", 30);
    try (RunningServer server = RunningServer.start(data, options)) {
      for (int i = 0; i < 30; i++) {
        try (Peer eve = Peer.connect(server, 3)) {
          eve.ask(i % 2 == 0 ? wrong(eve) : eve.registration(RunningServer.NETWORK));
        }
      }
      try (Peer eve = Peer.connect(server, 3)) {
        requireLimited(eve.ask(eve.registration(RunningServer.NETWORK)), 60_000);
      }
    }
  }
}

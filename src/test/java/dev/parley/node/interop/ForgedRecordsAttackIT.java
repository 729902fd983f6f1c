package dev.parley.node.interop;

import static dev.parley.node.interop.InteropNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.parley.libp2p.interop.JsStack;
import dev.parley.protocol.records.Domain;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A foreigner that sends what nobody signed.
@Tag("slow")
class ForgedRecordsAttackIT {

  private static final long HOUR = 3_600_000;

  private final Users users = new Users();

  @TempDir private Path directory;

  private InteropNode node;

  @BeforeEach
  void start() {
    node = InteropNode.start(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"signature", "highS", "restamped", "author"})
  void forged_records_are_neither_stored_nor_forwarded_and_the_sender_is_penalized(String damage) {
    try (JsNode forger = JsNode.join(JsStack.JS3);
        JsNode other = JsNode.join(JsStack.JS2)) {
      forger.meet(node);
      other.meet(node);
      String key = forger.write(users.ann, Domain.MESSAGES, users.message("good"), 0);
      forger.announceDamaged(Domain.MESSAGES, key, damage);
      eventually(() -> assertThat(node.network().gossip().rejected()).isEqualTo(1));
      assertThat(node.scoreOf(forger)).isNegative();

      forger.announce(Domain.MESSAGES, key);
      assertThat(other.records(Domain.MESSAGES, 1)).isEqualTo(forger.records(Domain.MESSAGES, 1));
      assertThat(other.heard()).isEqualTo(Map.of("PutMessage", 1));
      eventually(() -> assertThat(node.records(Domain.MESSAGES)).hasSize(1));
      assertThat(node.records(Domain.MESSAGES)).isEqualTo(forger.records(Domain.MESSAGES, 1));
      assertThat(node.network().gossip().rejected()).isEqualTo(1);
    }
  }

  @Test
  void the_sender_of_unreadable_data_is_penalized() {
    try (JsNode forger = JsNode.join(JsStack.JS2)) {
      forger.meet(node);
      forger.say("not cbor".getBytes(StandardCharsets.UTF_8));
      eventually(() -> assertThat(node.network().gossip().rejected()).isEqualTo(1));
      assertThat(node.scoreOf(forger)).isNegative();
    }
  }

  @ParameterizedTest
  @EnumSource(JsStack.class)
  void a_peer_that_pushes_forged_records_gets_errors_and_then_a_ban(JsStack stack) {
    try (JsNode forger = JsNode.join(stack)) {
      String key = forger.write(users.ann, Domain.MESSAGES, users.message("good"), HOUR);
      forger.meet(node);
      for (int i = 0; i < 2; i++) {
        assertThat(forger.pushDamaged(node, List.of(key), "signature"))
            .isEqualTo(new JsonObject().put("stored", 0).put("known", 0).put("refused", 1));
      }
      eventually(() -> assertThat(node.scoreOf(forger)).isNegative());

      // The answer may still come before the connection ends.
      catchThrowable(() -> forger.pushDamaged(node, List.of(key), "signature"));
      eventually(() -> assertThat(node.network().peers()).isEmpty());
      assertThat(node.network().sync().refused()).isEqualTo(3);
      assertThat(node.records(Domain.MESSAGES)).isEmpty();
    }
  }
}

package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.SignedMessage;
import dev.parley.system.fixtures.DataDirectoryChecks;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A machine whose clock is a month ahead when it starts, and right the next time.
@Tag("slow")
class ClockIT {

  private static final Duration AHEAD = Duration.ofDays(32);

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final SigningKey alice = SigningKey.random();
  private final Recipient bob = new Recipient.Peer(SigningKey.random().address());

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void a_node_with_its_clock_ahead_keeps_its_messages_warns_and_writes_again_after_the_fix()
      throws Exception {
    Path data = directory.resolve("data");
    try (JarNode node = JarNode.start(data, Map.of())) {
      send(node, "before", Duration.ZERO);
      assertThat(node.terminate()).isZero();
    }
    try (JarNode node = JarNode.ahead(directory, Map.of(), AHEAD.toSeconds(), data)) {
      send(node, "while ahead", AHEAD);
      assertThat(warnings(node).encode()).contains("clock_unconfirmed", "32 days later");
      assertThat(node.terminate()).isZero();
    }
    try (JarNode node = JarNode.start(data, Map.of())) {
      send(node, "after", Duration.ZERO);
      assertThat(texts(node)).containsExactlyInAnyOrder("before", "while ahead", "after");
      assertThat(warnings(node)).isEmpty();
      assertThat(node.terminate()).isZero();
    }
    DataDirectoryChecks.assertSound(data);
  }

  private void send(JarNode node, String text, Duration ahead) throws Exception {
    await(client(node, ahead).send(bob, Draft.text(text), WriteConcern.COMMITTED));
  }

  private List<String> texts(JarNode node) throws Exception {
    return await(client(node, Duration.ZERO).messages(bob, MessageFilter.latest(10)))
        .messages()
        .stream()
        .map(SignedMessage::text)
        .toList();
  }

  private JsonArray warnings(JarNode node) throws Exception {
    return await(client(node, Duration.ZERO).status()).getJsonArray("warnings");
  }

  private ParleyClient client(JarNode node, Duration ahead) throws Exception {
    InstantSource clock = () -> InstantSource.system().instant().plus(ahead);
    return ParleyClient.create(vertx, ClientOptions.of(node.url(), alice).withClock(clock));
  }
}

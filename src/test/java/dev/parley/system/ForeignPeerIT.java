package dev.parley.system;

import static dev.parley.Wait.await;

import dev.parley.client.WriteConcern;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.ForeignPeer;
import dev.parley.system.fixtures.ForeignPeer.Language;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The lines with which the page on libp2p lets others take part.
@ExtendWith(VertxExtension.class)
@Tag("release")
class ForeignPeerIT {

  @TempDir private Path directory;

  @Test
  void messages_of_users_reach_a_peer_in_javascript(Vertx vertx) throws Exception {
    try (JarNode node = JarNode.start(directory.resolve("data"), Map.of());
        ForeignPeer peer = ForeignPeer.start(Language.JAVASCRIPT, node.address())) {
      peer.address();
      ContinuousWriter writing =
          new ContinuousWriter(vertx, WriteConcern.COMMITTED, 200, new CountDownLatch(1));
      writing.oneAtATime();
      writing.pauses(Duration.ofMillis(200));
      writing.until(node.url());

      await().until(() -> !peer.heard().isEmpty());

      writing.enough();
    }
  }
}

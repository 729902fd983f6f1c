package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.TestSize;
import dev.parley.Wait;
import dev.parley.client.WriteConcern;
import dev.parley.node.store.db.OpenFiles;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.EventListeners;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Future;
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

/// A thundering herd: all clients resume their streams at once after their node was killed.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class ReturningStreamsAttackIT {

  private static final int CLIENTS = TestSize.of(1_000, 10_000);

  @Test
  void all_streams_resume_while_sends_continue(@TempDir Path directory, Vertx vertx)
      throws Exception {
    assumeTrue(OpenFiles.limit() > CLIENTS * 3 / 2 + 2_000, "ulimit -n is too low for this");
    Map<String, String> settings = EventListeners.settingsFor(CLIENTS);
    Path data = directory.resolve("data");
    EventListeners listeners = new EventListeners(CLIENTS);
    try (listeners;
        JarNode node = JarNode.start(data, settings)) {
      listeners.connect(node);
      node.kill();
    }

    try (listeners;
        JarNode node = JarNode.start(data, settings)) {
      ContinuousWriter writing =
          new ContinuousWriter(vertx, WriteConcern.COMMITTED, 200, new CountDownLatch(0));
      writing.oneAtATime();
      writing.pauses(Duration.ofMillis(100));
      Future<Void> written = writing.until(node.url());
      listeners.connect(node);
      writing.enough();
      await(written, Wait.LONG);

      assertThat(writing.ended()).isNull();
      assertThat(writing.count()).isPositive();
      assertThat(node.log()).doesNotContain("OutOfMemoryError");
    }
  }
}

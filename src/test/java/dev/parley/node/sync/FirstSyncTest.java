package dev.parley.node.sync;

import static dev.parley.node.sync.SyncAttack.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Loop;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When a node behind a load balancer begins to serve.
class FirstSyncTest {

  private static final int MESSAGES = 50;

  @TempDir Path directory;

  private SyncAttack nodes;

  @BeforeEach
  void start() {
    nodes = new SyncAttack(directory, MESSAGES);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void it_waits_for_the_records_of_a_peer_that_keeps_getting_new_ones() {
    Future<Void> done = nodes.victim.peers().sync().firstSync();
    nodes.meetHonest();

    for (int i = 0; !done.isComplete(); i++) {
      assertThat(i * 200L).isLessThan(FirstSync.QUIET_AFTER_SESSION_MILLIS);
      nodes.honest.hold(List.of(nodes.message("new " + i, nodes.network.nowMs())));
      nodes.network.run(200);
    }

    assertThat(nodes.held()).isGreaterThanOrEqualTo(MESSAGES);
  }

  @Test
  void it_waits_for_a_record_from_just_before_the_node_was_connected() {
    nodes.honest.hold(List.of(nodes.message("a moment ago", nodes.network.nowMs())));
    Future<Void> done = nodes.victim.peers().sync().firstSync();
    nodes.meetHonest();

    for (int i = 0; i < 1_000 && !done.isComplete(); i++) {
      nodes.network.run(100);
    }

    assertThat(done.isComplete()).isTrue();
    assertThat(nodes.held()).isEqualTo(MESSAGES + 1);
  }

  @Test
  void it_ends_without_peers() {
    Future<Void> done = nodes.victim.peers().sync().firstSync();

    nodes.network.run(FirstSync.QUIET_MILLIS - SECOND);
    assertThat(done.isComplete()).isFalse();
    nodes.network.run(2 * SECOND);
    assertThat(done.isComplete()).isTrue();
  }

  @Test
  void a_peer_that_brings_records_for_ever_cannot_keep_the_node_out_of_service() {
    Loop loop = nodes.victim.host().loop();
    Future<Void> done = new FirstSync(loop).await(() -> true);

    nodes.network.run(FirstSync.MAX_MILLIS - SECOND);
    assertThat(done.isComplete()).isFalse();
    nodes.network.run(2 * SECOND);
    assertThat(done.isComplete()).isTrue();
  }
}

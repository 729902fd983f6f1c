package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.node.sync.HostileAsker;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.LargeNodes;
import dev.parley.system.fixtures.LargeStore;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Anti-entropy sync between nodes whose stores have grown for years.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class GrowthIT {

  /// More than one sketch may cover.
  private static final int RECORDS = 150_000;

  private static LargeStore large;
  private static LargeNodes nodes;

  @BeforeAll
  static void fill(@TempDir Path directory) throws IOException {
    large = LargeStore.in(directory.resolve("large"), RECORDS);
    nodes = new LargeNodes(large, directory);
  }

  @Test
  void ten_records_in_ten_days_are_found_in_one_session_after_strangers_have_asked_for_everything(
      Vertx vertx) throws Exception {
    Path ahead = nodes.copy("ahead");
    nodes.addTen(ahead);
    HostileAsker strangers = new HostileAsker();
    try (JarNode first = nodes.start(ahead)) {
      await(strangers.attack(vertx, first.address()), Wait.LONG);
      assertThat(strangers.errors()).anyMatch(error -> error.contains("more than 131072 records"));
      try (JarNode second = nodes.start(nodes.copy("behind"), first)) {
        assertThat(LargeNodes.sessions(first, second).getFirst()).contains("differences=10 ");
        // The sender may log the session before the receiver has committed its records.
        await().until(() -> second.messages() == RECORDS + LargeNodes.MISSING);
        assertThat(first.log() + second.log()).doesNotContain("rebuil", "OutOfMemory");
      }
    } finally {
      await(strangers.close());
    }
  }
}

package dev.parley.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.node.store.db.OpenFiles;
import dev.parley.system.benchmarks.EventsBenchmark;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@ExtendWith(VertxExtension.class)
class StreamCapacityIT {

  @Test
  void a_node_with_2_gb_delivers_to_10_000_streams_over_tls(Vertx vertx, @TempDir Path directory)
      throws Exception {
    assumeTrue(OpenFiles.limit() >= 17_000, "ulimit -n is too low for this");
    new EventsBenchmark(vertx, directory).streams(10_000);
  }
}

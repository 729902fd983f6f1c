package dev.parley.node.http.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Heap;
import dev.parley.OwnJvm;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.server.HttpLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stranger sends HTTP/2 settings that mean nothing. Kept, they take 110 KB a connection.
@OwnJvm("it measures the heap")
class UnknownSettingsAttackTest {

  private static final int CONNECTIONS = 40;

  @Test
  void unknown_settings_take_no_memory(@TempDir Path directory) throws IOException {
    Duration never = Duration.ofHours(1);
    HttpLimits patient = HttpLimits.defaults().withTimes(never, never);
    try (HttpTestNode node = TestTls.node(directory, TestTls.options().withLimits(patient));
        HeavyConnections stranger = new HeavyConnections()) {
      bytesOfEach(node, stranger, 0); // The first ones load classes.
      long plain = bytesOfEach(node, stranger, 0);

      long heavy = bytesOfEach(node, stranger, HeavyConnections.MOST_SETTINGS);

      assertThat(node.meters.get("parley.http.connections").gauge().value())
          .isEqualTo(3 * CONNECTIONS);
      assertThat(heavy - plain).isLessThan(15_000);
    }
  }

  private static long bytesOfEach(HttpTestNode node, HeavyConnections stranger, int settings)
      throws IOException {
    long before = Heap.used();
    for (int i = 0; i < CONNECTIONS; i++) {
      stranger.add(node.httpsPort(), "127.0.0.1", settings);
    }
    return (Heap.used() - before) / CONNECTIONS;
  }
}

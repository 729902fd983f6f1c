package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.protocol.records.Domain;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class ConvergenceTest {

  @Test
  void nodes_with_equal_counts_differ_until_they_meet(Vertx vertx, @TempDir Path directory) {
    try (TestNetwork network = TestNetwork.empty(vertx, directory)) {
      network.write(network.start("east"));
      network.write(network.start("west"));
      List<Path> data = List.of(network.data("east"), network.data("west"));

      assertThatThrownBy(() -> network.assertSameRecords(List.of("east", "west")))
          .hasMessageContainingAll("differ in " + Domain.MESSAGES, "east", "west");
      assertThatThrownBy(() -> Convergence.assertSame(data, Convergence::digests))
          .hasMessageContainingAll("differ in " + Domain.MESSAGES, "east", "west");

      network.addNode("between");
      network.converged();
      Convergence.assertSame(data, Convergence::digests);
    }
  }
}

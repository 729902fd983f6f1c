package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.system.fixtures.GuideShell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The README's tour of replication works as it is printed, except for its ports.
@Tag("slow")
class ReadmeReplicationIT {

  @Test
  void a_message_crosses_three_nodes_and_a_killed_one_catches_up(@TempDir Path home)
      throws Exception {
    try (GuideShell shell = new GuideShell("../../../../README.md", home)) {
      List.of(3001, 3002, 3003).forEach(shell::movePort);
      shell.set("TMPDIR", home.toString());
      String cleanup = "trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait' EXIT\n";

      String output =
          shell.run(
              cleanup + shell.block("start()") + shell.block("ada()") + shell.block("kill -9"));

      assertThat(output).containsSubsequence("hello", "lost peer", "you missed this");
    }
  }
}

package dev.parley.cli.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpawnedNodeTest {

  @TempDir private Path directory;

  private Path executable(String name, String content) throws IOException {
    Path file = Files.writeString(directory.resolve(name), content);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  @Test
  void the_launcher_is_the_running_file_or_beside_the_jar() throws IOException {
    Path launcher = executable("parley", "#!/bin/sh");
    Path renamed = executable("parley-old", "#!/bin/sh");
    assertThat(SpawnedNode.findLauncher(renamed)).isEqualTo(renamed);
    assertThat(SpawnedNode.findLauncher(executable("parley.jar", "PK"))).isEqualTo(launcher);
  }

  @Test
  void a_missing_launcher_is_named() {
    assertThatThrownBy(() -> SpawnedNode.findLauncher(executable("parley.jar", "PK")))
        .hasMessageContainingAll(directory.resolve("parley").toString(), "--node");
  }
}

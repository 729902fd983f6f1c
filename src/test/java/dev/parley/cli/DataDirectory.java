package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** Checks what a node has left on the disk. */
final class DataDirectory {

  private DataDirectory() {}

  /** Asserts that {@code parley verify} finds nothing wrong. */
  static void assertSound(Path data) {
    Shell.Result verified = new Shell().run("verify", "--data", data.toString());
    assertThat(verified.out()).endsWith("disagreements=0\n");
    assertThat(verified.code()).isZero();
  }
}

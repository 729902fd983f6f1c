package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LauncherTest {

  private static final int JAVA_8 = 52;

  @Test
  void an_old_java_can_run_the_version_check() throws IOException {
    try (DataInputStream in =
        new DataInputStream(Launcher.class.getResourceAsStream("Launcher.class"))) {
      in.readInt();
      in.readUnsignedShort();
      assertThat(in.readUnsignedShort()).isEqualTo(JAVA_8);
    }
    assertThat(Launcher.isEnough("1.8")).isFalse();
    assertThat(Launcher.isEnough("21")).isFalse();
    assertThat(Launcher.isEnough("25")).isTrue();
    assertThat(Launcher.isEnough("26")).isTrue();
  }
}

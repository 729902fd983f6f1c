package dev.parley.client.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedNameTest {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"CON", "nul.tar.gz", "Com1 .txt", "LPT9", "CONOUT$", "-rf"})
  void a_device_or_an_option_gets_an_underscore(String name) {
    assertThat(SavedName.in(directory, name)).isEqualTo('_' + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"contract.pdf", "a.con", "COM10", "a-b"})
  void other_names_stay(String name) {
    assertThat(SavedName.in(directory, name)).isEqualTo(name);
  }

  @Test
  void a_name_in_ascii_keeps_its_letters_and_is_neither_hidden_nor_forbidden() {
    assertThat(SavedName.ascii("café 写真.txt")).isEqualTo("cafe __.txt");
    assertThat(SavedName.ascii("\u0301.bashrc")).isEqualTo("_.bashrc");
    assertThat(SavedName.ascii("a\u226eb")).isEqualTo("a _b");
  }

  @Test
  void a_name_with_an_accent_can_be_created_in_the_c_locale() throws Exception {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Creator.class.getName(),
            directory.toString());
    java.environment().put("LC_ALL", "C");
    Process process = java.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), "UTF-8");

    assertThat(process.waitFor()).as(output).isZero();
    assertThat(directory).isNotEmptyDirectory();
  }

  /// A JVM reads its locale when it starts.
  static final class Creator {

    public static void main(String[] arguments) throws IOException {
      Path directory = Path.of(arguments[0]);
      Files.createFile(directory.resolve(SavedName.in(directory, "é.txt")));
    }
  }
}

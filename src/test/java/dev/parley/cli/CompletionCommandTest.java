package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionCommandTest {

  @TempDir private Path directory;

  @Test
  void bash_completes_a_command_and_its_options() throws Exception {
    Path script = directory.resolve("parley.bash");
    Files.writeString(script, new InProcessCli().run("completion", "bash").out());

    assertThat(bash(script, "chat", "se")).contains("send");
    assertThat(bash(script, "chat", "send", "--com")).contains("--committed");
  }

  private static String bash(Path script, String... words) throws IOException {
    String typed = "COMP_WORDS=(parley " + String.join(" ", words) + ")";
    String line =
        String.format(
            Locale.ROOT,
            "source %s; %s; COMP_CWORD=%d; _complete_parley; echo ${COMPREPLY[*]}",
            script,
            typed,
            words.length);
    Process bash = new ProcessBuilder("bash", "-c", line).redirectErrorStream(true).start();
    return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void fish_completes_each_word_in_its_context() {
    String script = new InProcessCli().run("completion", "fish").out();

    assertThat(script.lines())
        .allMatch(line -> line.startsWith("complete -c parley "))
        .anyMatch(line -> line.contains("_from chat; and not ") && line.contains(" -a 'send'"))
        .anyMatch(
            line -> line.contains("_from chat; and __fish_seen") && line.contains("-l committed"))
        .noneMatch(line -> line.contains("${"));
  }

  @Test
  void another_shell_is_a_usage_error() {
    assertThat(new InProcessCli().run("completion", "cmd").code()).isEqualTo(2);
  }
}

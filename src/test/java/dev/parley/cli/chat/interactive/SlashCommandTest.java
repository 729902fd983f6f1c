package dev.parley.cli.chat.interactive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("check")
class SlashCommandTest {

  @Test
  void the_guide_has_the_table_of_commands() {
    String rows =
        Stream.of(SlashCommand.values())
            .map(one -> "| `%s` | %s |\n".formatted(one.usage().replace("|", "\\|"), one.help()))
            .collect(Collectors.joining());

    assertThat(Path.of("src/main/resources/docs/start/terminal.md"))
        .content(StandardCharsets.UTF_8)
        .contains("| you type | to |\n|---|---|\n" + rows + "\n");
  }
}

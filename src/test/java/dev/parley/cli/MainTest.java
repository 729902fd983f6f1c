package dev.parley.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.cli.shell.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MainTest {

  static List<List<String>> every_command() {
    List<List<String>> found = new ArrayList<>();
    collect(List.of(), found);
    return found;
  }

  private static void collect(List<String> words, List<List<String>> found) {
    found.add(words);
    CommandLine line = RootCommand.commandLine(Terminal.system(), words);
    for (String word : words) {
      line = line.getSubcommands().get(word);
    }
    for (String name : line.getSubcommands().keySet()) {
      List<String> deeper = new ArrayList<>(words);
      deeper.add(name);
      collect(deeper, found);
    }
  }

  @ParameterizedTest
  @MethodSource("every_command")
  void every_command_has_help(List<String> words) {
    List<String> asking = new ArrayList<>(words);
    asking.add("--help");
    Result help = new InProcessCli().run(asking.toArray(String[]::new));
    assertThat(help.code()).isZero();
    assertThat(help.out()).startsWith("Usage: parley").contains("--help");
    assertThat(help.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "key show", "chat inbox", "verify", "stats", "bench http"})
  void an_unknown_flag_is_a_usage_error(String words) {
    Result wrong = new InProcessCli().run((words + " --no-such-flag").split(" "));
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.out()).isEmpty();
    assertThat(wrong.err()).hasLineCount(1).contains("--no-such-flag", "--help");
  }

  @Test
  void the_help_lists_each_command_once_in_groups_on_one_screen() {
    Result help = new InProcessCli().run("--help");
    List<String> listed =
        help.lines().stream()
            .filter(line -> line.startsWith("  "))
            .flatMap(line -> Stream.of(line.strip().split("  ")[0].split(", ")))
            .toList();

    assertThat(listed)
        .containsExactlyInAnyOrderElementsOf(
            RootCommand.commandLine(Terminal.system()).getSubcommands().keySet());
    assertThat(help.lines())
        .containsSubsequence("Chat:", "Run:", "Advanced:")
        .hasSizeLessThanOrEqualTo(24)
        .allMatch(line -> line.length() < 80);
  }

  @Test
  void a_command_has_its_own_help() {
    assertThat(new InProcessCli().run("backup", "--help").out())
        .startsWith("Usage: parley backup")
        .contains("--keep");
  }

  @Test
  void an_unknown_command_is_a_usage_error() {
    Result wrong = new InProcessCli().run("bakup");
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.out()).isEmpty();
    assertThat(wrong.err()).hasLineCount(1).contains("did you mean backup?");
  }

  @Test
  void a_word_of_other_programs_leads_to_the_right_one() {
    assertThat(new InProcessCli().run("status").err()).contains("did you mean doctor?");
    assertThat(new InProcessCli().run("node", "--port=80").err()).contains("did you mean --http?");
  }

  @Test
  void the_version_is_one_line() {
    Result version = new InProcessCli().run("--version");
    assertThat(version.code()).isZero();
    assertThat(version.out()).startsWith("parley ").hasLineCount(1);
  }

  @Test
  void wrong_usage_is_one_line_and_exit_code_2() {
    Result wrong = new InProcessCli().run("chat", "send", "Ada");
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.err())
        .hasLineCount(1)
        .contains("Missing required parameter")
        .contains("parley chat send --help");
  }

  @Test
  void a_missing_command_is_a_usage_error() {
    assertThat(new InProcessCli().run("key").code()).isEqualTo(2);
  }

  @Test
  void stack_traces_are_shown_only_on_request() {
    Result brief = new InProcessCli().run("key", "show", "--key", "/nonexistent/key.json");
    assertThat(brief.code()).isEqualTo(1);
    assertThat(brief.err()).hasLineCount(1).contains("parley key new");
    Result verbose = new InProcessCli().run("key", "show", "-v", "--key", "/nonexistent/key.json");
    assertThat(verbose.err()).contains("\tat dev.parley.cli");
  }
}

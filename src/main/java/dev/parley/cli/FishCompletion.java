package dev.parley.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the completion script for the fish shell.
final class FishCompletion {

  private final String program;
  private final StringBuilder script = new StringBuilder();

  private FishCompletion(String program) {
    this.program = program;
  }

  static String of(String program, CommandSpec root) {
    FishCompletion completion = new FishCompletion(program);
    completion.script.append("complete -c ").append(program).append(" -f\n");
    completion.add(root, List.of());
    return completion.script.toString();
  }

  /// Adds the completions of a command.
  ///
  /// @param path the subcommand names that lead to the command
  private void add(CommandSpec command, List<String> path) {
    String here =
        path.stream()
            .map(word -> "__fish_seen_subcommand_from " + word)
            .collect(Collectors.joining("; and "));
    command.options().stream().filter(option -> !option.hidden()).forEach(it -> add(it, here));
    if (command.subcommands().isEmpty()) {
      return;
    }
    String deeper =
        "not __fish_seen_subcommand_from " + String.join(" ", command.subcommands().keySet());
    for (CommandLine next : command.subcommands().values()) {
      CommandSpec spec = next.getCommandSpec();
      begin(here.isEmpty() ? deeper : here + "; and " + deeper);
      script.append(" -a ").append(quoted(spec.name()));
      describe(spec.usageMessage().description());
      List<String> longer = new ArrayList<>(path);
      longer.add(spec.name());
      add(spec, longer);
    }
  }

  private void add(OptionSpec option, String condition) {
    begin(condition);
    for (String name : option.names()) {
      script.append(name.startsWith("--") ? " -l " : " -s ").append(name.replaceFirst("^-+", ""));
    }
    if (option.arity().max() > 0) {
      boolean isFile = Path.class.isAssignableFrom(option.type());
      script.append(isFile ? " -r -F" : " -x");
    }
    describe(option.description());
  }

  private void begin(String condition) {
    script.append("complete -c ").append(program);
    if (!condition.isEmpty()) {
      script.append(" -n ").append(quoted(condition));
    }
  }

  /// Ends a line with the first line of the description, without picocli's variables.
  private void describe(String... text) {
    if (text.length > 0) {
      String first = text[0].replaceFirst(",? [^,]*\\$\\{.*", "");
      script.append(" -d ").append(quoted(first));
    }
    script.append('\n');
  }

  private static String quoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}

package dev.parley.cli;

import dev.parley.cli.shell.Terminal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The reference of all commands and their options, with the texts of `--help`.
final class CommandReference {

  private CommandReference() {}

  static String markdown() {
    StringBuilder markdown = new StringBuilder();
    RootCommand.commandLine(Terminal.system())
        .getSubcommands()
        .values()
        .forEach(command -> add(command, "##", markdown));
    return markdown.toString();
  }

  private static void add(CommandLine command, String level, StringBuilder markdown) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.usageMessage().hidden()) {
      return;
    }
    CommandLine.Help help = command.getHelp();
    markdown
        .append(String.format(Locale.ROOT, "%s %s\n\n", level, spec.qualifiedName()))
        .append(text(spec.usageMessage().description()))
        .append("\n\n```\n")
        .append(help.synopsis(0).strip())
        .append("\n```\n\n");
    arguments(spec, markdown);
    String footer = text(spec.usageMessage().footer());
    markdown.append(footer).append(footer.isEmpty() ? "" : "\n\n");
    command.getSubcommands().values().forEach(one -> add(one, "###", markdown));
  }

  private static void arguments(CommandSpec spec, StringBuilder markdown) {
    List<ArgSpec> shown =
        spec.args().stream().filter(arg -> !arg.hidden() && !arg.inherited()).toList();
    if (shown.isEmpty()) {
      return;
    }
    markdown.append("| option | does |\n|---|---|\n");
    for (ArgSpec arg : shown) {
      String names =
          arg instanceof OptionSpec option
              ? Arrays.stream(option.names()).collect(Collectors.joining("`, `", "`", "`"))
              : "";
      String value = arg.arity().max() == 0 ? "" : "`" + arg.paramLabel() + "`";
      markdown.append(
          String.format(
              Locale.ROOT,
              "| %s | %s |\n",
              (names + ' ' + value).strip(),
              text(arg.description()).replace("|", "\\|")));
    }
    markdown.append('\n');
  }

  /// Converts picocli's format strings to text: `%n` is a line end, `%%` a percent.
  private static String text(String... lines) {
    String text = String.join(" ", lines).replace("%n", " ").replace("%%", "%");
    return Ansi.OFF.string(text).strip();
  }
}

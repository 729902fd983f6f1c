package dev.parley.cli;

import java.io.PrintWriter;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code parley completion}: prints a shell completion script. */
@Command(
    name = "completion",
    description = {
      "Print a script with which a shell completes commands and options.",
      "In ~/.bashrc or ~/.zshrc: source <(parley completion bash), or zsh",
      "In fish: parley completion fish > ~/.config/fish/completions/parley.fish"
    })
final class CompletionCommand implements Runnable {

  private static final String NAME = "parley";

  /** Arguments that make {@link Main#commandLine} load all commands. */
  static final List<String> ALL = List.of("@");

  enum ShellName {
    BASH,
    ZSH,
    FISH
  }

  @Spec private CommandSpec command;

  @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
  private ShellName shell;

  @Override
  public void run() {
    CommandLine all = Main.commandLine(Main.terminal(command), ALL);
    PrintWriter out = command.commandLine().getOut();
    out.print(
        shell == ShellName.FISH
            ? FishCompletion.of(NAME, all.getCommandSpec())
            : AutoComplete.bash(NAME, all));
    out.flush();
  }
}

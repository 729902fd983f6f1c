package dev.parley.cli;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import java.util.regex.Pattern;
import picocli.AutoComplete;
import picocli.CommandLine;

/// `parley completion`: prints a shell completion script.
final class CompletionCommand extends Command implements Runnable {

  private static final String NAME = "parley";

  enum ShellName {
    BASH,
    ZSH,
    FISH
  }

  private final Argument<ShellName> shell =
      parameter("SHELL", ShellName.class, "bash, zsh or fish.");

  CompletionCommand() {
    super(
        "Print a script with which a shell completes commands and options.",
        "In ~/.bashrc or ~/.zshrc: source <(parley completion bash), or zsh",
        "In fish: parley completion fish > ~/.config/fish/completions/parley.fish");
  }

  @Override
  public void run() {
    CommandLine all = RootCommand.commandLine(terminal());
    out()
        .print(
            shell.get() == ShellName.FISH
                ? FishCompletion.of(NAME, all.getCommandSpec())
                : withAsciiDigits(AutoComplete.bash(NAME, all)));
    out().flush();
  }

  /// Picocli numbers its shell variables with the digits of the default locale.
  private static String withAsciiDigits(String script) {
    return Pattern.compile("\\p{Nd}")
        .matcher(script)
        .replaceAll(digit -> String.valueOf(Character.digit(digit.group().codePointAt(0), 10)));
  }
}

package dev.parley.cli.shell;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/// A command of the command line. A subclass declares its options and parameters in fields, and its
/// subcommands in its constructor. If it does something itself, it implements [Runnable] or
/// [java.util.concurrent.Callable]; a result of type [Integer] is the exit code.
///
/// Commands use picocli's programmatic API, because reading its annotations is slow: Java generates
/// a proxy class for each annotation type at every start.
@SuppressWarnings("this-escape") // The spec only stores the reference.
public abstract class Command {

  /// The help for a parameter that is read with [#textOrInput].
  public static final String TEXT_HELP =
      "`-` reads it from standard input. After `--`, no text is taken for an option.";

  private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);
  private final List<Argument<?>> arguments = new ArrayList<>();
  private final Map<String, Supplier<Command>> subcommands = new LinkedHashMap<>();
  private int parameterCount;
  @LateInit private Terminal terminal;

  /// @param description lines of the help; the list of commands shows the first one
  public Command(String... description) {
    spec.usageMessage().description(description);
  }

  public final Argument<Boolean> flag(String name, String... help) {
    return flag(OptionSpec.builder(name).description(help));
  }

  /// Declares a flag that has a short name too, or a special meaning for picocli.
  public final Argument<Boolean> flag(OptionSpec.Builder option) {
    return add(new Argument<>(option.type(boolean.class), false));
  }

  /// Declares a flag that `--no-…` turns off. Its value is null if neither form is given.
  public final Argument<@Nullable Boolean> negatableFlag(String name, String... help) {
    OptionSpec.Builder option = OptionSpec.builder(name).description(help).negatable(true);
    return add(new Argument<>(option.type(Boolean.class), null));
  }

  /// Declares `--json` for a command that prints a list.
  public final Argument<Boolean> jsonLinesFlag() {
    return flag("--json", "Print JSON, one object per line.");
  }

  /// Declares an option with a value, which the help calls `label`.
  public final <T> Argument<T> option(String name, String label, Class<T> type, String... help) {
    OptionSpec.Builder option = OptionSpec.builder(name).paramLabel(label).description(help);
    return add(new Argument<>(option.type(type), null));
  }

  public final <T> Argument<List<T>> repeatableOption(
      String name, String label, Class<T> type, String... help) {
    OptionSpec.Builder option = OptionSpec.builder(name).paramLabel(label).description(help);
    return add(new Argument<>(option.type(List.class).auxiliaryTypes(type), List.of()));
  }

  /// Declares the next positional parameter.
  public final <T> Argument<T> parameter(String label, Class<T> type, String... help) {
    PositionalParamSpec.Builder parameter = positional(String.valueOf(parameterCount), label, help);
    parameterCount++;
    return add(new Argument<>(parameter.arity("1").type(type), null));
  }

  /// Declares all remaining positional parameters.
  public final <T> Argument<List<T>> parameters(String label, Class<T> type, String... help) {
    PositionalParamSpec.Builder rest = positional(parameterCount + "..*", label, help);
    return add(new Argument<>(rest.arity("1..*").type(List.class).auxiliaryTypes(type), List.of()));
  }

  private static PositionalParamSpec.Builder positional(String index, String label, String[] help) {
    return PositionalParamSpec.builder()
        .index(index)
        .paramLabel(label)
        .description(help)
        .required(true);
  }

  private <T> Argument<T> add(Argument<T> argument) {
    arguments.add(argument);
    return argument;
  }

  public final void exactlyOneOf(Argument<?>... choices) {
    exclusive("1", choices);
  }

  public final void atMostOneOf(Argument<?>... choices) {
    exclusive("0..1", choices);
  }

  private void exclusive(String multiplicity, Argument<?>... choices) {
    ArgGroupSpec.Builder group = ArgGroupSpec.builder().multiplicity(multiplicity);
    for (Argument<?> choice : choices) {
      arguments.remove(choice);
      group.addArg(choice.build());
    }
    spec.addArgGroup(group.build());
  }

  /// Declares a subcommand, which is created only if it is needed.
  public final void subcommand(String name, Supplier<Command> command) {
    subcommands.put(name, command);
  }

  /// Completes picocli's model with the arguments, and with the subcommands that are needed. If
  /// none is, all are added with a description only, for the help.
  public final void build(Terminal terminal, Predicate<String> isNeeded) {
    this.terminal = terminal;
    for (Argument<?> argument : arguments) {
      spec.add(argument.build());
    }
    List<String> named = new ArrayList<>(subcommands.keySet());
    named.removeIf(isNeeded.negate());
    if (named.isEmpty()) {
      for (String name : subcommands.keySet()) {
        spec.addSubcommand(name, subcommands.get(name).get().spec);
      }
    }
    for (String name : named) {
      Command command = requireNonNull(subcommands.get(name)).get();
      command.build(terminal, isNeeded);
      spec.addSubcommand(name, command.spec);
    }
  }

  /// The text of a message: standard input for `-`, otherwise the word itself. After `--` the dash
  /// is a text too, so that a script can pass on whatever somebody else wrote.
  public final String textOrInput(String word) {
    boolean isLiteral = spec.commandLine().getParseResult().originalArgs().contains("--");
    return word.equals("-") && !isLiteral ? terminal.readAll() : word;
  }

  /// Asks the user to confirm; throws unless the answer is yes.
  public final void confirm(String question) {
    err().print(question + " [y/N] ");
    err().flush();
    String answer = terminal.readLine();
    if (answer == null || !answer.strip().equalsIgnoreCase("y")) {
      throw new Failure("nothing was changed");
    }
  }

  public final CommandSpec spec() {
    return spec;
  }

  public final Terminal terminal() {
    return terminal;
  }

  public final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  public final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /// An exception that is reported with a hint at the help, and with exit code 2.
  public final RuntimeException wrongUsage(String message) {
    return wrongUsage(message, null);
  }

  public final RuntimeException wrongUsage(@Nullable String message, @Nullable Throwable cause) {
    return new ParameterException(spec.commandLine(), message, cause);
  }
}
